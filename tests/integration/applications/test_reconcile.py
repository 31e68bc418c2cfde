"""An empty home beside a real Nomad. The run and Consul are fakes, and a local shell plays SSH."""

import json
import logging
import shutil
import sys
from contextlib import nullcontext
from functools import partial
from types import SimpleNamespace as Fake

import pytest

from catalogue.entries import operations
from catalogue.requests import examine
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.ssh import client, compose
from fleet.applications import job_secrets, records
from fleet.applications.basis import lock_path
from fleet.applications.compose.application import Application
from fleet.applications.job import job_of
from fleet.applications.job_files import JobFile
from fleet.cluster import credentials, volumes
from fleet.home import todo
from fleet.home.settings import Settings
from flows.runtime.runs import Run
from flows.steps.applications import reconcile
from standalone.base import locks
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.cluster import ready_machine
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for

LOG = logging.getLogger(__name__)
MEMBERS = [ready_machine("lab-1", "127.0.0.1", ["ssh-ed25519 AAAA"])]
SHOP = Application(
    name="shop", config={"services": {"web": {"image": "shop"}}}, files={"a": b"\xff"}
)
FILE = JobFile(text="", variables='DB_PASSWORD = "generated"\n', application=SHOP)
RECORD = records.Record(present=records.Version(file=FILE, revision=7))


@pytest.fixture(scope="module")
def folder(tmp_path_factory):
    return tmp_path_factory.mktemp("volumes") / "shop"


@pytest.fixture(scope="module")
def agent(tmp_path_factory, folder):
    folder.mkdir()
    with dev_nomad(tmp_path_factory.mktemp("nomad"), volumes=[folder]) as running:
        # Without Consul, Nomad never places it.
        running.api("POST", "jobs", json.loads(job_of(SHOP, 7).text))
        yield running


@pytest.fixture
def run(agent, folder, tmp_path, monkeypatch):
    fake = Fake(settings=Settings(home=tmp_path, nomad_url=agent.url), moves="")
    fake.records = Fake(fleet=lambda: MEMBERS)
    credentials.folder_of(fake.settings).mkdir()
    folder.mkdir(exist_ok=True)
    (folder / "record.json").write_text(RECORD.model_dump_json())

    async def fake_consul(*_):
        return fake.moves

    def fake_shell(settings, machine):
        test = Fake(exit_code=int(not folder.is_dir()))
        return Fake(settings=settings, machine=machine, user="root", run=lambda _: test)

    monkeypatch.setattr(reconcile, "_published_moves", fake_consul)
    monkeypatch.setattr(reconcile, "machines_held", lambda *_: nullcontext())
    monkeypatch.setattr(reconcile, "Shell", fake_shell)
    monkeypatch.setattr(client, "login", lambda *_: Fake(user="root"))
    for module in (client, compose):
        monkeypatch.setattr(module, "ssh_command", lambda *_: ["/bin/sh", "-c"])
    runner = (sys.executable, "-Bu", str(PRODUCT / "roles/compose/files/muster-compose"))
    monkeypatch.setattr(compose, "RUNNER", runner)
    monkeypatch.setattr(volumes, "_SYSTEM", ("/etc",))  # temporary folders may be in /var or /home
    return fake


@pytest.mark.parametrize(("moves", "identity"), [("", "lab-1/shop"), ("old shop\n", "old/shop")])
def test_an_application_is_adopted_with_its_volume_and_secrets(run, folder, moves, identity):
    run.moves = moves
    for _ in range(2):
        assert [] == reconcile.adopt(run, MEMBERS, LOG)
    placement = volumes.read(run.settings)
    assert [(identity, str(folder), True)] == [(x.id, x.path, x.backup) for x in placement.volumes]
    assert placement.is_applied("lab-1")
    assert "shop" in placement.variables(MEMBERS)["lab-1"]["arrived" if moves else "added"]
    assert RECORD == records.read(run.settings.home, "shop")
    assert {"DB_PASSWORD": '"generated"'} == job_secrets.read(run.settings.home, "shop").values


def test_a_missing_copy_is_reported_or_written(run, folder):
    (folder / "record.json").unlink()
    assert ["no-record:shop"] == [each.topic for each in reconcile.adopt(run, MEMBERS, LOG)]
    assert volumes.read(run.settings).choose("shop").backup
    records.write(run.settings.home, RECORD)
    assert [] == reconcile.adopt(run, MEMBERS, LOG)
    assert RECORD.model_dump_json() == (folder / "record.json").read_text()


def test_a_revision_that_nomad_runs_is_adopted_over_an_unfinished_first_copy(run):
    waiting = FILE.model_copy(update={"awaits_data": True})
    records.write(run.settings.home, records.Record(present=records.Version(file=waiting)))
    assert [] == reconcile.adopt(run, MEMBERS, LOG)
    assert RECORD == records.read(run.settings.home, "shop")


def test_an_application_that_another_run_holds_is_left_alone(run):
    with locks.exclusively(lock_path(run.settings, "shop"), what="shop", timeout=0):
        assert [] == reconcile.adopt(run, MEMBERS, LOG)
    assert None is records.read(run.settings.home, "shop")


def test_a_deleted_volume_is_not_adopted(run, folder):
    shutil.rmtree(folder)
    assert [] == reconcile.adopt(run, MEMBERS, LOG)
    assert [] == volumes.read(run.settings).volumes


@pytest.mark.parametrize("name", ["repaired", "started"])
def test_a_job_that_is_down_runs_again_unless_it_is_stopped(run, agent, tmp_path, name):
    jobs, marker = Jobs(Nomad(agent.url, machine="lab-1")), tmp_path / "works"
    config = {"command": "/bin/sh", "args": ["-c", f"test -e {marker} && exec sleep 600"]}
    late, never = {"Delay": 3600 * 10**9}, {"Attempts": 0, "Unlimited": False}
    group = {
        "Name": "main",
        "RestartPolicy": {"Attempts": 0, "Mode": "fail"},
        "ReschedulePolicy": late if name == "repaired" else never,
        "Tasks": [{"Name": "main", "Driver": "raw_exec", "Config": config}],
    }
    job = {"ID": name, "Update": {"MaxParallel": 0}, "TaskGroups": [group]}
    agent.api("POST", "jobs", {"Job": job})

    def statuses():
        return [each.status for each in jobs.allocations(name)]

    def start():
        return reconcile.reschedule(run, LOG) if name == "repaired" else jobs.start_again(name)

    wait_for("the job to fail", lambda: ["failed"] == statuses())
    preview = examine(run.settings, [], operations()["start-job"], {"name": name}).preview()
    assert "schedules it again" in preview
    marker.touch()
    start()
    wait_for("a new instance", lambda: ["failed", "running"] == statuses())
    jobs.stop(name)
    wait_for("its end", lambda: ["failed", "complete"] == statuses())
    start()
    assert ["failed", "complete"] == statuses()


def test_a_comparison_that_failed_is_repeated_and_its_entry_ends(run):
    run.todo_entry = partial(Run.todo_entry, Fake(settings=run.settings, id="r"))
    settings = run.settings
    run.settings = settings.model_copy(update={"nomad_url": f"http://127.0.0.1:{free_port()}"})
    failed = reconcile.compare(run, MEMBERS, LOG)
    assert [True] == [each.open for each in todo.read(settings.todo_file)]
    run.settings = settings
    assert [] == reconcile.repeat_if_failed(run, MEMBERS, LOG, failed)
    assert [False] == [each.open for each in todo.read(settings.todo_file)]
