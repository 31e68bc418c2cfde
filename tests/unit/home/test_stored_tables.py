"""A new table must state its class, so that a restore knows whether it grants access."""

from contextlib import closing
from pathlib import Path

from agent_app.storage.store import Store
from clients import sqlite
from fleet.home.state.tables import TABLES, access_tables
from fleet.machines.registry.tables import Base


def test_every_table_of_the_agent_has_a_class(tmp_path: Path) -> None:
    with closing(Store(path := tmp_path / "agent.db")):
        listed = sqlite.rows(path, "pragma_table_list", ["name", "type"])
    own = {x for x, kind in listed if kind != "shadow" and not str(x).startswith("sqlite_")}
    assert own == TABLES["agent"].keys(), "Declare it in fleet/home/state/tables.py."
    for table, access in access_tables("agent").items():
        assert [] == sqlite.rows(path, table, access.columns)


def test_every_table_of_the_registry_has_a_class() -> None:
    assert {*Base.metadata.tables, "alembic_version"} == TABLES["registry"].keys()
    for table, access in access_tables("registry").items():
        assert {access.key, *access.columns} <= {*Base.metadata.tables[table].columns.keys()}
