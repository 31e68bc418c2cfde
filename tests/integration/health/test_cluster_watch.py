"""The cluster's watch on one member, with a real Consul and a real Nomad."""

import signal
import time
import uuid
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta
from urllib.parse import urlsplit

import pytest

from clients.cluster import agents
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.cluster import credentials, drains
from fleet.home import todo
from fleet.home.settings import Settings
from standalone.base import locks
from standalone.base.errors import DeploymentFailed
from tasks.cluster.deployment import wait_until_stable
from tests.support.cluster_watch import watching
from tests.support.consul import Consul
from tests.support.health import add_ready
from tests.support.nomad import dev_nomad
from tests.support.waiting import wait_for

NAME = "test"  # that of the Consul agent


@pytest.fixture(scope="module")
def consul(consul_binary, tmp_path_factory):
    started = Consul(consul_binary, tmp_path_factory.mktemp("consul"))
    yield started
    started.kill()


@pytest.fixture(scope="module")
def nomad(consul, tmp_path_factory):
    with dev_nomad(tmp_path_factory.mktemp("nomad"), NAME, consul=consul.url) as running:
        yield running


@pytest.fixture
def settings(tmp_path):
    return Settings(home=tmp_path, site=tmp_path, health_every=0)


@pytest.fixture
def registry(settings, make_registry):
    return make_registry(settings.registry_url)


@pytest.fixture
def member(settings, registry):
    credentials.prepare(settings, [], datetime.now(UTC))
    credentials.record_version(settings, "nomad", "1.10.0")
    credentials.mark_as_formed(settings)
    return add_ready(registry, NAME, labels={"cluster": "server"})


@pytest.fixture
def ports(consul, nomad, monkeypatch):
    """The agents' ports, to which a fake SSH tunnel leads."""
    found = [urlsplit(consul.url).port, nomad.port]

    @asynccontextmanager
    async def fake_tunnel(*_):
        yield found

    monkeypatch.setattr(agents, "tunnel", fake_tunnel)
    return found


@pytest.fixture
def watch(settings, registry, member, ports):
    with watching(settings, registry) as rounds:
        yield rounds


def run_model(nomad, name, healthy):
    """Register a job whose service `expert` passes its check while the file `healthy` exists."""
    script = f"test -e {healthy} || {{ echo no answer; exit 2; }}"
    check = {"Type": "script", "Command": "/bin/sh", "Args": ["-c", script]}
    task = {
        "Name": "serve",
        "Driver": "raw_exec",
        "Config": {"command": "/bin/sleep", "args": ["3600"]},
        "Resources": {"CPU": 50, "MemoryMB": 64},
        "Services": [
            {"Name": "expert", "Checks": [check | {"Interval": 10**9, "Timeout": 10**10}]}
        ],
    }
    pinned = {"LTarget": "${node.unique.name}", "Operand": "=", "RTarget": NAME}
    group = {
        "Name": "serve",
        "Constraints": [pinned],
        "Update": {"MinHealthyTime": 10**9},
        "Tasks": [task],
    }
    nomad.api("POST", "jobs", {"Job": {"ID": name, "TaskGroups": [group]}})


def test_a_model_is_watched_through_its_check_and_a_drain(watch, nomad, settings, member, tmp_path):
    def first(key):
        return next(iter(nomad.api("GET", "job/helper/allocations")), {}).get(key)

    run_model(nomad, "helper", healthy := tmp_path / "healthy")
    wait_for("the model to load", lambda: "running" == first("ClientStatus"))
    assert () == watch.look()
    healthy.touch()
    wait_for("the deployment", lambda: (first("DeploymentStatus") or {}).get("Healthy"))
    assert () == watch.look()
    healthy.unlink()
    watch.wait_for("helper", "does not answer; its health check fails on test: no answer")
    healthy.touch()
    watch.wait_until_gone("helper")

    [node] = (f"node/{each['ID']}" for each in nomad.api("GET", "nodes"))
    nomad.api("POST", f"{node}/eligibility", {"Eligibility": "ineligible"})
    watch.wait_for("", "though nobody asked Muster")
    drains.request(settings, member)
    assert ["member_away:test"] == [each.id for each in watch.look()]
    nomad.api("POST", f"{node}/drain", {"DrainSpec": {"Deadline": -1}})
    assert ("member_drained:test",) == watch.wait_for("helper", "cannot be placed").causes
    with locks.hold(locks.machine_lock_path(settings.locks_dir, member.id), what=NAME, timeout=0):
        assert ("maintenance_overdue:test",) == watch.wait_for("helper", "placed").causes
    nomad.api("POST", f"{node}/drain", {"DrainSpec": None, "MarkEligible": True})
    watch.wait_until_gone("helper")
    nomad.api("DELETE", "job/helper?purge=true")


def test_an_unplaced_job_replaces_the_entries_of_earlier_releases(watch, nomad, settings):
    entries = [
        todo.Entry(datetime.now(UTC), flow, "cluster", "check", "failed", todo.NO_RUN, 0, "", "")
        for flow in ("nomad-job+big", "check-cluster+leader", "nomad-job+forgotten")
    ]
    todo.update(settings.todo_file, entries)
    task = {"Name": "a", "Driver": "raw_exec", "Config": {"command": "/bin/true"}}
    group = {"Name": "a", "Tasks": [task | {"Resources": {"MemoryMB": 10**6}}]}
    nomad.api("POST", "jobs", {"Job": {"ID": "big", "TaskGroups": [group]}})
    found = watch.wait_for("big", "Job big is down; it cannot be placed: too little free memory")
    assert ((), True) == (found.causes, "Request less in the job" in found.evidence)
    assert ["nomad-job+forgotten"] == [e.flow for e in todo.read(settings.todo_file) if e.open]
    nomad.api("DELETE", "job/big")
    watch.wait_until_gone("big")


def test_a_crash_loop_lasts_through_its_replacement_until_that_stays_up(
    watch, nomad, tmp_path, monkeypatch
):
    script = f"test -e {tmp_path}/repaired && exec sleep 3600; sleep 1; echo malformed; exit 1"
    task = {"Name": "a", "Driver": "raw_exec", "Config": {"command": "sh", "args": ["-c", script]}}
    group = {
        "Name": "a",
        "RestartPolicy": {"Attempts": 1, "Delay": 10**9},
        "Update": {"MaxParallel": 0},
        "Tasks": [task],
    }
    nomad.api("POST", "jobs", {"Job": {"ID": "ledger", "TaskGroups": [group]}})
    jobs = Jobs(Nomad(nomad.url, machine=NAME))
    with pytest.raises(DeploymentFailed, match="Output: malformed"):
        wait_until_stable(jobs, "ledger")
    wait_for("the instance to fail", lambda: not jobs.report("ledger").state.allocations)
    (tmp_path / "repaired").touch()
    jobs.reschedule("ledger")
    watch.wait_for("ledger", "Job ledger is down; it fails on test")
    assert jobs.report("ledger").state.is_failing

    monkeypatch.setattr("clients.cluster.job_status._RECOVERED_AFTER", timedelta(seconds=1))
    wait_until_stable(jobs, "ledger", seconds=1)
    assert "running" == jobs.report("ledger").state.health
    nomad.api("DELETE", "job/ledger?purge=true")


def test_a_server_that_hangs_is_named_and_does_not_stall_the_watch(watch, nomad):
    nomad.signal(signal.SIGSTOP)
    try:
        began, found = time.monotonic(), {each.id: each for each in watch.look()}
        assert time.monotonic() - began < 20
    finally:
        nomad.signal(signal.SIGCONT)
    assert "Nomad hangs" == found["agent_down:test:nomad"].text
    assert ("agent_down:test:nomad",) == found["no_leader:nomad"].causes
    watch.wait_until_gone("nomad")


def test_a_refused_token_is_named(watch, ports, make_consul):
    ports[0] = urlsplit(make_consul(str(uuid.uuid4())).url).port
    watch.wait_for("", "The cluster cannot be checked: Consul on test refused the request")
