"""One approval for the cluster, the backups and an application. SSH and PATH are fakes."""

import inspect
from pathlib import Path
from unittest.mock import Mock, create_autospec

import pytest
from typer.testing import CliRunner

from catalogue.applications.deploy import deploy_expert
from catalogue.applications.previews.first_application import offer
from catalogue.operation import Cluster
from catalogue.requests import examine, flow_parameters
from cli.commands import job_deploy as command
from cli.main import app
from clients.ssh.compose import Runner
from fleet.applications import job_files
from fleet.applications.fit import Host
from fleet.home.settings import Settings
from flows import first_application as steps
from flows.deploy_job import deploy_job
from standalone.base.errors import InvalidRequest
from tests.support.applications import file_of, online, record

FLEET = [online("a", "192.0.2.1"), online("b", "192.0.2.2")]
ALL = {"create_cluster": True, "backup_on": "a", "copy_on": "b"}


@pytest.fixture
def settings(tmp_path, monkeypatch):
    monkeypatch.setattr(Runner, "survey", lambda self, *_, **__: Host(self.shell.machine.name))
    monkeypatch.setattr("shutil.which", lambda name: f"/fake/{name}")
    return Settings(home=tmp_path / "home", site=tmp_path)


def request(settings, **given):
    draft = job_files.keep_draft(settings.home, file_of("films"))
    return examine(settings, FLEET, deploy_expert, {"name": "films", "draft": draft} | given)


def test_the_approval_shows_all_that_the_flow_gets(settings):
    assert ALL == offer(Cluster(settings, FLEET)).arguments
    asked = request(settings, **ALL)
    for text in "makes a cluster", "sets up backups on a", "b gets an account":
        assert text in asked.preview()
    assert "Warning" not in asked.preview()
    assert asked.exact == examine(settings, FLEET, deploy_expert, asked.exact).exact
    parameters = flow_parameters(deploy_expert, asked.exact, "anna")
    assert ALL.items() <= inspect.signature(deploy_job.fn).bind(**parameters).arguments.items()
    # This computer's own repository gets the copy.
    assert "Warning" not in request(settings, create_cluster=True, backup_on="a").preview()
    with pytest.raises(InvalidRequest, match="does not need"):
        request(settings, create_cluster=True, copy_on="b")
    record(settings, "other", "a")
    assert ALL == offer(Cluster(settings, FLEET)).arguments
    declining = settings.model_copy(update={"backup_reminder": False})
    assert "" == offer(Cluster(declining, FLEET)).backup_on


@pytest.mark.parametrize(
    ("disk", "promise"), [(None, "this computer's own disk"), ("USB1", "sets up backups on a")]
)
def test_the_only_pc_gets_backups_too(settings, monkeypatch, disk, promise):
    monkeypatch.setattr(
        "catalogue.applications.previews.first_application.own_addresses", lambda: {"192.0.2.1"}
    )
    fleet = [FLEET[0].model_copy(update={"data_disk": disk})]
    wanted = offer(Cluster(settings, fleet)).arguments
    assert {"create_cluster": True, "backup_on": "a"} == wanted
    given = {"name": "films", "draft": job_files.keep_draft(settings.home, file_of("films"))}
    assert promise in examine(settings, fleet, deploy_expert, given | wanted).preview()


def test_a_computer_without_restic_gets_backups_too(settings, monkeypatch):
    monkeypatch.setattr("shutil.which", lambda _: None)
    assert ALL == offer(Cluster(settings, FLEET)).arguments


def test_a_call_that_says_nothing_about_backups_gets_them(settings):
    asked = request(settings, create_cluster=True)
    assert ALL.items() <= asked.exact.items()
    assert "sets up backups on a" in asked.preview()
    assert asked.exact == examine(settings, FLEET, deploy_expert, asked.exact).exact


def test_a_call_can_decline_backups(settings):
    asked = request(settings, create_cluster=True, no_backup=True)
    assert "Backups are not set up" in asked.preview()
    assert "backup_on" not in examine(settings, FLEET, deploy_expert, asked.exact).exact


@pytest.mark.parametrize(
    ("options", "expected"),
    [
        ("", ALL),
        ("--no-backup", {"create_cluster": True}),
        ("--yes", None),
        ("--yes --create-cluster", ALL),
        ("--yes --create-cluster --no-backup", {"create_cluster": True}),
        ("--yes --create-cluster --backup", ALL),
    ],
)
def test_a_script_gets_backups_but_no_cluster_without_a_flag(
    settings, monkeypatch, options, expected
):
    exact = {}
    terminal = Mock(isatty=lambda: True)
    monkeypatch.setattr(command, "sys", Mock(stdin=terminal, stderr=terminal))
    monkeypatch.setattr(command, "settings_for_machines", lambda: settings)
    monkeypatch.setattr(command, "known_machines", lambda _: FLEET)
    monkeypatch.setattr(command, "_read", lambda *_, **__: (file_of("films"), Path()))
    monkeypatch.setattr(
        "cli.existing_data.submit",
        lambda *given, **_: exact.update(examine(settings, FLEET, *given).exact),
    )
    done = CliRunner().invoke(app, ["job", "deploy", "compose.yaml", *options.split()])
    said = f"{done.output} {done.exception}"
    assert (expected or {}) == {key: exact[key] for key in ALL.keys() & exact.keys()}, said
    assert (expected is None) == ("needs a cluster" in said)


@pytest.mark.parametrize(("address", "runs"), [(None, 1), ("sftp:a:/x", 1), ("sftp:b:/x", 0)])
def test_a_retry_goes_on_unless_the_owner_chose_another_place(tmp_path, monkeypatch, address, runs):
    settings = Settings(home=tmp_path, backup_repository=address, backup_password="x" * 20)
    monkeypatch.setattr(steps.setup_backup, "fn", flow := create_autospec(steps.setup_backup.fn))
    monkeypatch.setattr(steps, "get_run_logger", Mock())
    monkeypatch.setattr(steps, "run_step", Mock())
    steps.set_up_backups(Mock(settings=settings, records=Mock(fleet=lambda: FLEET)), "a", "b")
    assert runs == flow.call_count
