"""A pool's job on a real Nomad gives way, pauses and comes back. Its parts are `sleep` commands."""

import logging
from types import SimpleNamespace

import pytest

from catalogue.models.previews import pool_room
from catalogue.operation import Cluster
from clients.cluster import pools, workload
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.applications import records
from fleet.applications.compose.application import Application
from fleet.applications.job_files import JobFile
from fleet.cluster import credentials
from fleet.cluster.status import ClusterStatus
from fleet.home.settings import Settings
from fleet.models import choices, pool_pauses
from flows.steps.cluster import maintenance
from flows.steps.cluster.pool_pauses import make_room, pause_on, pools_of
from flows.steps.models import moves as expert_moves
from flows.steps.models.repair import repair_pools
from flows.steps.target import Target
from monitor import power_manager
from monitor.power_manager import PowerManager
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, InvalidRequest
from tests.integration.cluster.test_rejoining import FakePrefect
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for
from tests.unit.cluster.test_cluster import pc

POOL, SMALL, HERE = "expert-big-shared", "expert-small", "lab-1"
LOG = logging.getLogger("test")
WISH = {"model": "big", "over": 2}


@pytest.fixture(scope="module")
def agent(tmp_path_factory):
    with dev_nomad(tmp_path_factory.mktemp("nomad"), HERE) as found:
        yield found


def start(agent, name, memory, machines=(HERE,), model=""):
    """Register a job with a group on each machine, and wait until those on this one run."""
    service = {"Name": "expert", "Provider": "nomad", "Meta": {"model": model}}
    task = {"Name": "main", "Driver": "raw_exec", "Config": {"command": "sleep", "args": ["600"]}}
    groups = [
        {
            "Name": f"part-{number}",
            "Constraints": [{"LTarget": "${node.unique.name}", "Operand": "=", "RTarget": machine}],
            "Services": [service] * bool(model),
            "EphemeralDisk": {"SizeMB": 20},
            "Tasks": [task | {"Resources": {"MemoryMB": memory}, "LogConfig": {"MaxFiles": 1}}],
        }
        for number, machine in enumerate(machines)
    ]
    agent.api("POST", "jobs", {"Job": {"ID": name, "TaskGroups": groups}})
    wait_for(f"{name} to run", lambda: name in running(agent))


def running(agent):
    return {x["JobID"] for x in agent.api("GET", "allocations") if x["ClientStatus"] == "running"}


@pytest.fixture
def run(agent, tmp_path):
    settings = Settings(home=tmp_path, nomad_url=agent.url)
    credentials.folder_of(settings).mkdir()
    settings.locks_dir.mkdir()
    pool_pauses.update(settings, {"wish": WISH, "machines": {HERE: {"shares": True}}})
    fleet = [pc(HERE).model_copy(update={"labels": {"cluster": "server"}})]
    yield SimpleNamespace(id="r", settings=settings, records=SimpleNamespace(fleet=lambda: fleet))
    for job in agent.api("GET", "jobs"):
        agent.api("DELETE", f"job/{job['ID']}")
    wait_for("all jobs to end", lambda: not running(agent))


def poll(run, prefect):
    PowerManager(run.settings, None, prefect)._resume_pools(run.records.fleet())


def alive(run):
    return locks.hold(locks.run_lock_path(run.settings.locks_dir, run.id), what="run", timeout=0)


def test_an_application_takes_the_pools_memory_only_if_that_helps(agent, run):
    start(agent, SMALL, 100, model="small")
    start(agent, POOL, 1500, model="big")
    cluster, prefect = Cluster(run.settings, run.records.fleet()), FakePrefect()
    for name, memory in {"light": 200, "huge": 4000, "photos": 1000}.items():
        made = Application(name=name, config={"services": {}}, memory=memory)
        version = records.Version(file=JobFile(text="", application=made))
        records.write(run.settings.home, records.Record(present=version))
    for name in ("light", "huge"):
        assert [] == list(pool_room.notes(cluster, [name], HERE))
        make_room(run, [name], HERE, LOG)
    assert ({SMALL, POOL}, None) == (running(agent), pool_pauses.read(run.settings))

    (note,) = (each.to("en") for each in pool_room.notes(cluster, ["photos"], HERE))
    assert note.startswith("On lab-1, the pooled model big has the memory for photos. That model")
    assert note.endswith("small answers meanwhile.")
    with alive(run):
        make_room(run, ["photos"], HERE, LOG)
        start(agent, "photos", 1064)
        poll(run, prefect)
        assert ({SMALL, "photos"}, {}) == (running(agent), prefect.created)
    poll(run, prefect)
    poll(run, prefect)
    assert ["check-cluster/check-cluster"] == list(prefect.created.values())


@pytest.mark.parametrize("is_crowded_out", [False, True])
def test_a_pool_stays_stopped_for_a_whole_run_and_then_returns(agent, run, is_crowded_out):
    start(agent, POOL, 1500, model="big")
    prefect = FakePrefect()
    with alive(run):
        assert not pause_on(run, "other", LOG, needs_plan=False)
        assert all(pause_on(run, HERE, LOG, needs_plan=False) for _ in range(2))
        poll(run, prefect)
        assert ([], set()) == (pools_of(run), running(agent))
        if is_crowded_out:
            start(agent, "photos", 1000)
    poll(run, prefect)
    poll(run, prefect)
    assert is_crowded_out == bool(prefect.created) == (not pools_of(run))
    if not is_crowded_out:
        wait_for("the pool to run", lambda: POOL in running(agent))
        assert pool_pauses.read(run.settings) is None


def test_maintenance_stops_a_pool_and_does_not_wait_for_it(agent, run, monkeypatch):
    start(agent, POOL, 100, model="big")
    monkeypatch.setattr(maintenance, "get_run_logger", lambda: LOG)
    monkeypatch.setattr(maintenance, "wait_until_rejoined", lambda _: None)
    run.step, run.records.note = 0, lambda *_: None
    parts = workload.allocations(Nomad(agent.url, machine=HERE))
    healthy = tuple(each.model_copy(update={"is_healthy": True}) for each in parts)
    cluster = workload.Snapshot(status=ClusterStatus(), leaders=frozenset(), allocations=healthy)
    target = Target(run, run.records.fleet()[0], "a test", False, cluster=cluster)
    with maintenance.out_of_service(target):
        assert set() == running(agent)
    assert ({}, []) == (target.saved["instances"], pools_of(run))
    assert {POOL} == pool_pauses.due(run.settings).jobs


def test_a_pool_waits_for_a_member_that_is_away_and_wakes_only_its_own(agent, run):
    start(agent, POOL, 100, (HERE, "away"), "big")
    run.records.fleet().append(pc("away").model_copy(update={"labels": {"cluster": "client"}}))
    repair_pools(run, LOG)
    assert ([POOL], None) == ([job.name for job in pools_of(run)], pool_pauses.read(run.settings))
    nomad = Nomad(agent.url, machine=HERE)
    assert not pools.is_crowded_out(Jobs(nomad), POOL)
    wait_for("the pool to wait", lambda: power_manager._demand(nomad, {"away"})[1])
    assert frozenset() == power_manager._demand(nomad, {"other"})[1]


@pytest.mark.parametrize("error", [InvalidRequest, DeadlineExceeded])
def test_a_pool_is_planned_anew_without_a_retired_member(agent, run, monkeypatch, error):
    """Only a failure that may pass is tried again."""
    start(agent, SMALL, 100, model="small")
    start(agent, POOL, 100, (HERE, "retired"), "big")
    asked = []

    def fake_place_on(_run, _machines, wish, _log, *, only, may_pool):
        asked.append((wish.model, wish.over, only, may_pool))
        choices.order_path(run.settings).write_text('{"wish": {}, "machines": {}}')
        if wish.model:
            raise error("No room.")

    monkeypatch.setattr(expert_moves, "place_on", fake_place_on)
    monkeypatch.setattr(expert_moves, "at_work", lambda _, members: members)
    repair_pools(run, LOG)
    tried = [("big", 2), ("big", None), ("", None)] if error is InvalidRequest else [("big", 2)]
    assert [(*each, {"big", "small"}, True) for each in tried] == asked
    assert ({SMALL}, WISH) == (running(agent), choices.last_order(run.settings)["wish"])
    assert POOL in pool_pauses.resting(run.settings)
    assert (error is DeadlineExceeded) == bool(pool_pauses.read(run.settings))
    assert [False, True] == [pool_pauses.has_new_room(run.settings, [x]) for x in (HERE, "new")]
    pool_pauses.offer_room(run.settings, run.id)
    assert pool_pauses.due(run.settings).needs_plan
