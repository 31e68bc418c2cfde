"""Writers of a registry on PostgreSQL take turns, as SQLite makes them."""

import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from datetime import UTC, datetime

import pytest
from sqlalchemy import text
from sqlalchemy.exc import OperationalError

from fleet.base.database_errors import failure_of
from fleet.machines.registry import enrolment, machines, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.registry.enrolment import Accepted, Refused
from fleet.machines.registry.reports import CallHome
from standalone.base.errors import DatabaseBusy, TokenRevoked

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
REPORT = CallHome(
    hostname="node-1",
    boot_id="7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90",
    ssh_host_keys=(
        "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIJ0FQvY6dCkVrGhPn3lVKf3dP1Vv0Yk5nJ2Q5rQ4yq1s",
    ),
)


@pytest.fixture
def registry(postgresql_url: str, make_registry: Callable[[str], Registry]) -> Registry:
    return make_registry(postgresql_url)


def wait_for_a_waiter(registry: Registry) -> None:
    """Return once a transaction of this database waits for a lock."""
    deadline = time.monotonic() + 30
    query = text(
        "SELECT count(*) FROM pg_stat_activity"
        " WHERE datname = current_database() AND wait_event_type = 'Lock'"
    )
    while True:
        with registry.read() as session:
            if session.scalar(query):
                return
        assert time.monotonic() < deadline, "nobody waited for a lock in 30 s"
        time.sleep(0.01)


def test_a_call_home_and_a_retirement_do_not_block_each_other(registry: Registry) -> None:
    """One has the machine and wants its tokens, the other comes the opposite way: the second waits
    for the first and sees what it did.
    """
    with registry.write() as session:
        machine = machines.add(session, "node-1", now=NOW)
        token = tokens.mint(session, machine, now=NOW, life=3600)

    def call_home() -> Accepted | Refused:
        with registry.write() as session:
            return enrolment.call_home(session, token, REPORT, peer="10.0.0.7", now=NOW)

    with ThreadPoolExecutor(1) as pool:
        with registry.write() as session:
            machines.locked(session, machine.id)
            called = pool.submit(call_home)
            wait_for_a_waiter(registry)
            machines.retire(session, machine.id, now=NOW)
        outcome = called.result(60)
    assert isinstance(outcome, Refused)
    assert isinstance(outcome.error, TokenRevoked)


def test_a_machine_that_looks_at_its_job_holds_up_no_writer(registry: Registry) -> None:
    """It looks every few seconds, also while a run notes that it is ready: neither waits, and
    PostgreSQL need not end one of them for the other's sake.
    """
    with registry.write() as session:
        machine = machines.add(session, "node-1", now=NOW)
        token = tokens.mint(session, machine, now=NOW, life=3600)

    def look() -> str:
        with registry.read() as session:
            return tokens.machine_of_token(session, token, now=NOW).id

    with ThreadPoolExecutor(1) as pool, registry.write() as session:
        machines.locked(session, machine.id)
        assert machine.id == pool.submit(look).result(10)
        tokens.spend_tokens(session, machine.id, now=NOW)


def test_nobody_waits_for_ever_for_a_turn(
    registry: Registry, monkeypatch: pytest.MonkeyPatch
) -> None:
    """A writer that hangs makes the others fail after a while, with words for the operator."""
    monkeypatch.setattr("fleet.machines.registry.database.BUSY_TIMEOUT_MS", 50)
    with registry.write(), pytest.raises(OperationalError) as caught, registry.write():
        pass
    assert isinstance(failure_of(caught.value), DatabaseBusy)
