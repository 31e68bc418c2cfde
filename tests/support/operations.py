"""Start operations on a running Prefect, and read what they leave behind."""

import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime

import pytest

from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.operations.results import MachineResult, read_results
from fleet.machines.records import Event, Machine
from fleet.machines.registry import enrolment, events, machines, provisionings, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.registry.reports import CallHome
from lab import machine as laboratory
from lab.provision import InjectedFile
from lab.proxy_process import ensure_proxy, stop_proxy
from tasks.machines.ssh import ensure_operator_key, pin_host_keys
from tests.support.flows import Stage
from tests.support.laboratory import inside
from tests.support.waiting import wait_for


@dataclass(frozen=True)
class Ended:
    id: str
    state: str
    message: str
    results: list[MachineResult]

    @property
    def outcomes(self) -> list[str]:
        return [result.outcome for result in self.results]


@dataclass(frozen=True)
class Operations:
    settings: Settings
    registry: Registry
    prefect: Prefect

    def start(self, flow: str, *names: str, **parameters: object) -> str:
        given = parameters | ({"machines": names, "requested_by": "the test"} if names else {})
        key = uuid.uuid4().hex
        return _retried(
            lambda: self.prefect.create_run(f"{flow}/{flow}", given, idempotency_key=key, name="")
        ).id

    def run(self, flow: str, *names: str, **parameters: object) -> Ended:
        return self.end_of(self.start(flow, *names, **parameters))

    def retry(self, run_id: str) -> Ended:
        _retried(lambda: self.prefect.retry(run_id))
        return self.end_of(run_id)

    def end_of(self, run_id: str) -> Ended:
        wait_for(
            "the run's end", lambda: _retried(lambda: self.prefect.run(run_id)).has_ended, 1500
        )
        state = _retried(lambda: self.prefect.run(run_id)).state
        assert state is not None
        results = read_results(_retried(lambda: self.prefect.artifacts(run_id)))
        print(state.type, state.message or "", *(each.sentence() for each in results))  # noqa: T201
        return Ended(run_id, state.type, state.message or "", results)

    def machine(self, name: str) -> Machine:
        with self.registry.read() as session:
            return machines.get(session, name)

    def events(self, name: str, run_id: str, kind: str) -> list[Event]:
        with self.registry.read() as session:
            found = events.timeline(session, machines.get(session, name).id)
        return [e for e in found if e.kind == kind and (e.data or {}).get("flow_run_id") == run_id]

    def open_entries(self, run_id: str) -> list[str]:
        """The machines of the run's open entries in TODO.md."""
        entries = todo.read(self.settings.todo_file)
        return [each.machine for each in entries if each.open and each.flow_run_id == run_id]


def _retried[T](request: Callable[[], T]) -> T:
    """Prefect may be restarting, or its SQLite busy."""

    def attempt() -> tuple[T] | None:
        with suppress(ServiceUnreachable):
            return (request(),)
        return None

    return wait_for("Prefect", attempt, 300)[0]


NAMES = ONE, TWO, THREE = ("pc-1", "pc-2", "pc-3")


@pytest.fixture(scope="module")
def fleet(stage: Stage) -> Iterator[Operations]:
    with enrolled(stage, *NAMES) as made:
        yield made


@contextmanager
def enrolled(stage: Stage, *names: str) -> Iterator[Operations]:
    ensure_proxy(stage.settings)
    for name in names:
        _enrol(stage, name)
    yield Operations(stage.settings, stage.registry, stage.orchestrator)
    stop_proxy(stage.settings)
    for name in names:
        laboratory.destroy(stage.settings, name)
        with stage.registry.write() as session:
            machines.retire(session, name, now=datetime.now(UTC))


def _enrol(stage: Stage, name: str) -> None:
    settings, now = stage.settings, datetime.now(UTC)
    key = ensure_operator_key(settings).with_suffix(".pub").read_bytes()
    booted = laboratory.boot(
        settings, name, [InjectedFile("/root/.ssh/authorized_keys", key, 0o600)]
    )
    report = CallHome(
        hostname=name,
        boot_id=str(uuid.uuid4()),
        mac=inside(settings, name, "cat", "/sys/class/net/eth0/address"),
        ssh_host_keys=(inside(settings, name, "cat", "/etc/ssh/ssh_host_ed25519_key.pub"),),
    )
    with stage.registry.write() as session:
        token = tokens.mint(session, machines.add(session, name, now=now), now=now, life=3600)
        accepted = enrolment.call_home(session, token, report, peer=booted.address, now=now)
        assert isinstance(accepted, enrolment.Accepted)
        provisionings.started(session, accepted.provisioning.id, str(uuid.uuid4()), now=now)
        provisionings.succeeded(session, accepted.provisioning.id, now=now)
        pin_host_keys(settings, machines.get(session, name))
