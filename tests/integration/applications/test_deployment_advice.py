"""What the previews of a deployment, an update and a rollback warn of. The machine is a fake."""

from types import SimpleNamespace
from unittest.mock import Mock

import pytest

from catalogue.applications import lifecycle
from catalogue.applications.previews import deploying, placing
from catalogue.operation import Cluster
from clients.ssh.compose import Runner
from fleet.applications import fit, records
from fleet.applications.changes import Comparison
from fleet.applications.compose.application import Application
from fleet.applications.description import Description
from fleet.applications.job_files import JobFile
from fleet.cluster import volumes
from fleet.home.settings import load_settings
from fleet.machines.cluster_label import LABEL
from tests.support.cluster import ready_machine

PC = ready_machine("pc", "127.0.0.1", ()).model_copy(update={"labels": {LABEL: "server"}})


@pytest.fixture(autouse=True)
def fake_machine(tmp_path, monkeypatch):
    monkeypatch.setenv("MUSTER_HOME", str(tmp_path))
    monkeypatch.setattr(placing, "choose", lambda *_: placing.Place(PC, []))
    monkeypatch.setattr(Runner, "survey", lambda *_: fit.Host("pc"))
    monkeypatch.setattr(Runner, "describe", lambda *_: Description(exists=True, has_started=True))


def version(database: str, name: str = "wiki", *, was_healthy: bool = True) -> records.Version:
    services = {n: {"image": x, "environment": {}} for n, x in (("web", "wiki"), ("db", database))}
    application = Application(name=name, config={"services": services})
    file = JobFile(text="", application=application)
    return records.Version(file=file, revision=1, was_healthy=was_healthy)


def record(present: records.Version, before: records.Version | None = None) -> None:
    way = before and records.WayBack(version=before, backup="b1", time="today")
    records.write(load_settings().home, records.Record(present=present, way_back=way))


def warnings(new: records.Version) -> str:
    return " ".join(deploying.review(load_settings(), [PC], new.file)[1].warnings)


def test_a_changed_name_leaves_the_data_with_the_old_one():
    record(version("postgres:15"))
    (load_settings().home / "jobs/applications/damaged.json").write_text("{")
    assert "starts empty: the data stays with wiki" in warnings(version("postgres:16", "notes"))
    assert "stays with" not in warnings(version("postgres:15")) + warnings(version("redis", "a"))


def test_a_deployment_warns_of_a_major_version_but_not_of_undoing_a_failed_one():
    record(old := version("postgres:15"))
    assert "db goes from PostgreSQL 15 to 17" in warnings(version("postgres:17"))
    record(version("postgres:17", was_healthy=False), old)
    assert "PostgreSQL" not in warnings(old)
    assert "15 to 17" in warnings(version("postgres:17"))
    record(version("mariadb:11.4", was_healthy=False), old := version("mariadb:10.6"))
    assert "11.4 to 10.6" in warnings(old)


def test_a_rollback_names_the_major_version():
    record(version("postgres:17"), version("postgres:15"))
    change = next(lifecycle.going_back(Cluster(load_settings(), [PC]), "wiki", ""))
    assert "db goes back from PostgreSQL 17 to 15" in change.preview.to("en")


@pytest.mark.parametrize(("newer", "is_warned"), [("postgres", True), ("wiki", False)])
def test_an_update_warns_if_a_tag_without_a_version_has_moved(monkeypatch, newer, is_warned):
    record(version("postgres"))
    (load_settings().home / "cluster").mkdir()
    volumes.set_given(load_settings(), "pc", {"wiki": volumes.Folder(path="/srv/wiki")})
    pins = {"wiki": "wiki@sha256:1", "postgres": "postgres@sha256:1"}
    monkeypatch.setattr(Runner, "pins", lambda *_: pins)
    monkeypatch.setattr(Runner, "resolve", lambda *_: pins | {newer: f"{newer}@sha256:2"})
    monkeypatch.setattr(Cluster, "job", lambda *_: SimpleNamespace(is_stopped=False))
    monkeypatch.setattr(Cluster, "repository", lambda _: None)
    change = next(lifecycle.update_job.steps(Cluster(load_settings(), [PC]), "wiki"))
    assert is_warned == ("may get another major version" in change.preview.to("en"))


@pytest.mark.parametrize(
    ("closed", "pins", "stays"),
    [("all", {}, "name"), ("name", {"keeps_page": True}, "name"), ("name", {}, "")],
    ids=["first time", "that run again", "second time"],
)
def test_only_a_second_publishing_opens_a_private_page(monkeypatch, closed, pins, stays):
    page = {"published": "8080", "target": 8080, "host_ip": "127.0.0.1"}
    web = {"image": "sync", "ports": [page, {"published": "22000", "target": 22000}]}
    application = Application(name="sync", config={"services": {"web": web}}, closed=closed)
    record(records.Version(file=JobFile(text="", application=application), revision=1))
    (load_settings().home / "cluster").mkdir()
    volumes.set_given(load_settings(), "pc", {"sync": volumes.Folder(path="/srv/sync")})
    monkeypatch.setattr(Runner, "compare", lambda *_: Comparison())
    monkeypatch.setattr(Runner, "databases", lambda *_: ())
    monkeypatch.setattr(Cluster, "job", lambda *_: SimpleNamespace(is_stopped=False))
    monkeypatch.setattr(Cluster, "jobs", lambda *_: 1)
    steps = lifecycle.publish_job.steps(Cluster(load_settings(), [PC]), "sync", **pins)
    change, fake_actor = next(steps), Mock()
    assert bool(stays) == ("still admits only you" in change.preview.to("en"))
    assert bool(stays) == ("keeps_page" in change.pins)
    with pytest.raises(StopIteration):
        steps.send(fake_actor)
    fake_actor.application("sync").publish.assert_called_once_with(stays)
