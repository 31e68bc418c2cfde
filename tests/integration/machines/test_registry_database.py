"""The registry's database: what happens at once in it, how it opens, and what it keeps."""

import sqlite3
import threading
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from pathlib import Path

import pytest
from sqlalchemy import text

from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import Registry, open_registry
from fleet.machines.registry.enrolment import Accepted
from standalone.base.errors import NameTaken, SetupFailed
from tests.support.enrolled import NOW, accepted, add, call, report


def test_twenty_calls_at_once_make_one_provisioning(registry: Registry) -> None:
    """However many calls of one boot arrive together, they share a provisioning."""
    _, token = add(registry)
    with ThreadPoolExecutor(20) as pool:
        ids = set(pool.map(lambda _: accepted(registry, token), range(20)))
    assert 1 == len(ids)
    with registry.read() as session:
        assert 1 == len(provisionings.listing(session))


def test_two_first_calls_bind_one_set_of_keys(registry: Registry) -> None:
    """Of two machines that hold one token, exactly one is believed."""
    _, token = add(registry)
    barrier = threading.Barrier(2)

    def race(seed: str) -> bool:
        barrier.wait(60)
        return isinstance(call(registry, token, report(seed=seed)), Accepted)

    with ThreadPoolExecutor(2) as pool:
        assert [False, True] == sorted(pool.map(race, ["a", "b"]))


def test_two_machines_of_one_name_at_once(registry: Registry) -> None:
    """A name is given once, also to two operators at the same moment."""

    def attempt(_: int) -> bool:
        try:
            add(registry)
        except NameTaken:
            return False
        return True

    with ThreadPoolExecutor(4) as pool:
        assert 1 == sum(pool.map(attempt, range(4)))


def test_what_failed_is_rolled_back(registry: Registry) -> None:
    """A transaction is whole or nothing."""

    def break_off() -> None:
        with registry.write() as session:
            machines.add(session, "node-1", now=NOW)
            raise RuntimeError("in the middle")

    with pytest.raises(RuntimeError):
        break_off()
    with registry.read() as session:
        assert [] == machines.listing(session)


def test_many_writers_and_readers(registry: Registry) -> None:
    """Sixteen threads that enrol machines lose none of them."""

    def enrol(number: int) -> None:
        _, token = add(registry, f"node-{number}")
        accepted(registry, token, report(hostname=f"node-{number}"))
        with registry.read() as session:
            provisionings.listing(session, machine=f"node-{number}")

    with ThreadPoolExecutor(16) as pool:
        list(pool.map(enrol, range(64)))
    with registry.read() as session:
        assert 64 == provisionings.counts(session)["queued"]


def test_opening_twice_changes_nothing(
    sqlite_url: str, make_registry: Callable[[str], Registry]
) -> None:
    """An existing registry opens with its content, also by several programs at once."""
    add(make_registry(sqlite_url))
    with ThreadPoolExecutor(4) as pool:
        opened = list(pool.map(make_registry, [sqlite_url] * 4))
    with opened[-1].read() as session:
        assert ["node-1"] == [machine.name for machine in machines.listing(session)]


def test_two_programs_make_one_registry(
    postgresql_url: str, make_registry: Callable[[str], Registry]
) -> None:
    """Migrations from nothing by several programs at once do not collide."""
    with ThreadPoolExecutor(4) as pool:
        opened = list(pool.map(make_registry, [postgresql_url] * 4))
    add(opened[0])


def test_a_newer_registry_is_refused(sqlite_url: str, tmp_path: Path) -> None:
    """A database of a later Muster is left alone, with a word on what to do."""
    open_registry(sqlite_url).close()
    with closing(sqlite3.connect(tmp_path / "registry.db")) as connection, connection:
        connection.execute("UPDATE alembic_version SET version_num = '9999'")
    connection.close()
    with pytest.raises(SetupFailed, match="newer Muster"):
        open_registry(sqlite_url)


def test_a_database_that_is_away_is_named_without_its_password() -> None:
    """The error shows where the registry should be and no secret."""
    with pytest.raises(SetupFailed) as caught:
        open_registry("postgresql+psycopg://muster:hunter2@127.0.0.1:1/none")
    assert "127.0.0.1:1" in str(caught.value)
    assert "hunter2" not in str(caught.value)


def test_a_committed_call_survives_kill(sqlite_url: str, tmp_path: Path) -> None:
    """SQLite is told to reach the disk before a commit returns."""
    registry = open_registry(sqlite_url)
    with registry.engine.connect() as connection:
        full = 2
        assert full == connection.execute(text("PRAGMA synchronous")).scalar()
        assert "wal" == connection.execute(text("PRAGMA journal_mode")).scalar()
    registry.close()
