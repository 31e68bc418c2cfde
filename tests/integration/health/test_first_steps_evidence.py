"""A first step that has only begun stays open, and says what is left."""

import asyncio
from contextlib import asynccontextmanager
from datetime import UTC, datetime, timedelta

import pytest

from clients.cluster import agents
from fleet.applications import records
from fleet.base.finding import Finding
from fleet.cluster import credentials
from fleet.health.first_steps import Progress, checklist
from fleet.health.stored import watches
from standalone.base import locks
from tests.conftest import free_port
from tests.support.cluster_watch import watching
from tests.support.health import add_ready
from tests.support.loopback_member import WIKI
from tests.support.webhook import webhook


def step_of(api, name):
    answer = api.http.get("/api/v1/first-steps", headers=api.as_operator).raise_for_status()
    steps = checklist(Progress.model_validate(answer.json()), has_model=False)
    return next(each for each in steps if each.name == name)


@pytest.fixture
def server(sqlite_api):
    """A machine as a build leaves it in its first second."""
    return add_ready(sqlite_api.registry, "attic", labels={"cluster": "server"})


def test_a_cluster_that_was_not_formed_says_what_its_machines_lack(sqlite_api, server, monkeypatch):
    @asynccontextmanager
    async def fake_tunnel(*_):
        """Consul's port answers. For Nomad's, ssh accepts the connection and closes it."""
        async with await asyncio.start_server(lambda _, to: to.close(), "127.0.0.1") as refusing:
            yield [sqlite_api.settings.api_port, refusing.sockets[0].getsockname()[1]]

    monkeypatch.setattr(agents, "tunnel", fake_tunnel)
    assert "open" == step_of(sqlite_api, "cluster").state
    lock = locks.machine_lock_path(sqlite_api.settings.locks_dir, server.id)
    with watching(sqlite_api.settings, sqlite_api.registry) as watch:
        with locks.hold(lock, what="attic", timeout=0):
            watch.look()
            assert "halfway" not in step_of(sqlite_api, "cluster").left["en"]
        [found] = [each for each in watch.look() if each.kind == "cluster_unfinished"]
    assert ("flow_build_cluster", ()) == (found.fix.tool, found.causes)
    left = step_of(sqlite_api, "cluster").left
    assert left["en"].endswith("halfway. Nomad does not run on attic.")
    assert left["de"].endswith("geblieben. Nomad läuft nicht auf attic.")


@pytest.mark.usefixtures("server")
@pytest.mark.parametrize(
    ("minutes", "kinds", "state"),
    [(1, [], "done"), (-1, [], "unknown"), (1, ["no_leader"], "unknown")],
)
def test_a_formed_cluster_is_done_while_its_servers_say_so(sqlite_api, minutes, kinds, state):
    credentials.folder_of(sqlite_api.settings).mkdir(exist_ok=True)
    credentials.mark_as_formed(sqlite_api.settings)
    until = datetime.now(UTC) + timedelta(minutes=minutes)
    findings = tuple(Finding(kind=kind) for kind in kinds)
    watch = watches.Watch(name="cluster", valid_until=until, findings=findings)
    watches.save(sqlite_api.registry, watch)
    assert state == step_of(sqlite_api, "cluster").state


@pytest.mark.parametrize(("was_healthy", "state"), [(False, "open"), (True, "done")])
def test_an_application_counts_once_it_has_worked(sqlite_api, was_healthy, state):
    version = records.Version(file=WIKI, was_healthy=was_healthy)
    records.write(sqlite_api.settings.home, records.Record(present=version))
    step = step_of(sqlite_api, "application")
    assert state == step.state
    assert was_healthy != ("wiki" in step.left.get("en", ""))


def test_notifications_count_once_a_message_was_delivered(sqlite_api, serve_api):
    with webhook() as service:
        settings = sqlite_api.settings
        api = serve_api(
            sqlite_api.registry, settings, api_port=free_port(), notify_urls=service.address
        )
        service.failures = 1
        for state in "open", "done":
            api.http.post("/api/v1/notifications/test", headers=api.as_operator).raise_for_status()
            assert state == step_of(api, "notifications").state
