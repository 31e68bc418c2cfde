"""A registry of an earlier Muster is brought up to date, with all that it holds."""

import json
import sqlite3
from collections.abc import Callable
from contextlib import closing
from datetime import UTC, datetime

import pytest
from alembic import command
from alembic.config import Config
from sqlalchemy import Engine, create_engine, event, inspect, text

from fleet.machines.hardware import Hardware
from fleet.machines.records import DiskSelector, GrantKind
from fleet.machines.registry import grants, machines
from fleet.machines.registry.database import MIGRATIONS, Registry, newest_revision
from fleet.machines.registry.discovery import BootFacts
from fleet.machines.registry.tables import Base
from tests.support.discovery import see_pc

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)


def migrate(url: str, revision: str, *, down: bool = False) -> None:
    """Bring the schema at `url` up or down to `revision`."""
    engine = create_engine(url)
    config = Config()
    config.set_main_option("script_location", str(MIGRATIONS))
    with engine.begin() as connection:
        config.attributes["connection"] = connection
        (command.downgrade if down else command.upgrade)(config, revision)
    engine.dispose()


@pytest.fixture(params=["sqlite", "postgresql"])
def url(request: pytest.FixtureRequest) -> str:
    return request.getfixturevalue(f"{request.param}_url")


def test_a_registry_of_the_spine_opens_with_its_machines(
    url: str, make_registry: Callable[[str], Registry]
) -> None:
    """Machines of revision 0001 are there after the upgrade, and PCs and grants can be added."""
    migrate(url, "0001")
    engine = create_engine(url)
    row = "INSERT INTO machines (id, name, state, mac, created_at, updated_at) VALUES"
    with engine.begin() as connection:
        for number, state in enumerate(("ready", "retired", "retired")):
            connection.execute(
                text(f"{row} (:id, 'node-1', :state, '52:54:00:12:34:56', :now, :now)"),
                {"id": f"m{number}", "state": state, "now": f"{NOW:%F %T}"},
            )
    engine.dispose()
    registry = make_registry(url)
    facts = BootFacts(
        mac="52:54:00:12:34:57", smbios_uuid="", firmware="bios", architecture="x86_64"
    )
    with registry.write() as session:
        old = machines.get(session, "node-1")
        found = see_pc(session, facts, now=NOW)
        assert found is not None
        grants.grant(
            session,
            found,
            GrantKind.INSTALL,
            DiskSelector(by="smallest"),
            now=NOW,
            life=60,
            by="op",
        )
    assert ("m0", "ready", None) == (old.id, old.state, old.smbios_uuid)
    assert "m0" != found.id


def test_the_registry_of_before_is_kept(
    sqlite_url: str, make_registry: Callable[[str], Registry]
) -> None:
    """So that an update can be taken back. A new registry has no such copy."""
    migrate(sqlite_url, "0001")
    saved = make_registry(sqlite_url).saved
    assert saved is not None
    assert 0o600 == saved.stat().st_mode & 0o777
    with closing(sqlite3.connect(saved)) as copy:
        assert [("0001",)] == copy.execute("SELECT version_num FROM alembic_version").fetchall()
    assert None is make_registry(sqlite_url).saved
    assert None is make_registry(f"{sqlite_url}.new").saved


@pytest.mark.parametrize("revision", [None, "0001"])
def test_a_migration_that_was_broken_off_is_done_again(
    url: str, revision: str | None, make_registry: Callable[[str], Registry]
) -> None:
    """Whichever statement was the last before the power cut: all of it is kept, or nothing."""
    if revision is not None:
        migrate(url, revision)
    for last in range(1, 40, 4):
        seen = 0

        def cut(*_: object, last: int = last) -> None:
            nonlocal seen
            seen += 1
            if seen > last:
                raise KeyboardInterrupt

        event.listen(Engine, "before_cursor_execute", cut)
        try:
            make_registry(url).close()
        except KeyboardInterrupt:
            continue
        finally:
            event.remove(Engine, "before_cursor_execute", cut)
        break
    with make_registry(url).read() as session:
        assert [] == machines.listing(session)


def test_the_schema_is_the_tables(url: str, make_registry: Callable[[str], Registry]) -> None:
    """What the migrations make has the columns and indexes that fleet.machines.registry.tables
    says.
    """
    migrate(url, "0001")
    registry = make_registry(url)
    seen = inspect(registry.engine)
    for table in Base.metadata.sorted_tables:
        assert {c.name for c in table.columns} == {c["name"] for c in seen.get_columns(table.name)}
        named = {index["name"] for index in seen.get_indexes(table.name)}
        assert {index.name for index in table.indexes} <= named


def test_an_upgrade_can_be_taken_back(url: str, make_registry: Callable[[str], Registry]) -> None:
    """Down to the spine and up again, on either database."""
    make_registry(url).close()
    migrate(url, "0001", down=True)
    assert "0002" <= newest_revision()
    again = make_registry(url)
    with again.read() as session:
        assert [] == machines.listing(session)


def test_old_hardware_gets_todays_form(url: str, make_registry: Callable[[str], Registry]) -> None:
    """Every row of a large registry is converted: units, unknown fields, and a lie."""
    migrate(url, "0002")
    engine = create_engine(url)
    reported = {"cores": 2, "memory_mb": 2048, "odd": {"a": [1]}, "x86_64_level": "lots"}
    row = {"state": "ready", "now": f"{NOW:%F %T}", "hardware": json.dumps(reported)}
    with engine.begin() as connection:
        connection.execute(
            text(
                "INSERT INTO machines (id, name, state, hardware, created_at, updated_at) "
                "VALUES (:id, :id, :state, :hardware, :now, :now)"
            ),
            [row | {"id": f"m{number:04}"} for number in range(1201)]
            + [row | {"id": "silent", "hardware": None}],
        )
    engine.dispose()
    with make_registry(url).read() as session:
        found = {machine.id: machine for machine in machines.listing(session)}
        stored = session.scalar(text("SELECT hardware FROM machines WHERE id = 'm1200'"))
    assert found.pop("silent").hardware is None
    assert [Hardware(cores=2, memory_bytes=2 * 2**30)] * 1201 == [
        machine.hardware for machine in found.values()
    ]
    assert {"cores": 2, "memory_bytes": 2 * 2**30} == (
        json.loads(stored) if isinstance(stored, str) else stored
    )
