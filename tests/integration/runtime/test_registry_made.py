"""`up` makes the registry by a process of its own."""

import sqlite3
import subprocess
import sys
from contextlib import closing
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from runtime.up.migrate_registry import make_registry
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT


def contents(home: Path) -> dict[str, list[str]]:
    """The schema and rows of the registry, and of each backup that a migration made of it."""
    found = {}
    for path in home.glob("registry.db*"):
        if not path.name.endswith((".lock", "-wal", "-shm")):
            with closing(sqlite3.connect(path)) as database:
                found[path.name] = [*database.iterdump()]
    return found


def test_the_registry_is_made_once(tmp_path: Path) -> None:
    """Again it changes nothing, and others can open it."""
    settings = Settings(home=tmp_path, start_timeout=60)
    make_registry(settings)
    made = contents(tmp_path)
    assert any("CREATE TABLE machines" in line for line in made["registry.db"])
    with closing(open_registry(settings.registry_url)) as registry, registry.write() as session:
        machines.add(session, "lab-1", now=datetime.now(UTC))
    used = contents(tmp_path)
    assert made != used
    make_registry(settings)
    assert used == contents(tmp_path)


def test_a_registry_that_cannot_be_opened_is_told(tmp_path: Path) -> None:
    """In the words of whoever tried, with what to do about it."""
    (tmp_path / "registry.db").mkdir()
    url = f"sqlite:///{tmp_path / 'registry.db'}"
    settings = Settings(home=tmp_path, database_url=url, start_timeout=60)  # type: ignore[arg-type]
    with pytest.raises(SetupFailed, match="cannot be opened") as told:
        make_registry(settings)
    assert "MUSTER_DATABASE_URL" in told.value.remedy


@pytest.mark.parametrize(
    "url",
    [
        "postgres://muster:hunter2@127.0.0.1/muster",
        "postgresql://muster:hunter2@127.0.0.1:hunter2/muster",
        "var/registry.db",
        "sqlite:////proc/none/registry.db",
    ],
)
def test_a_url_that_leads_nowhere_is_told(url: str) -> None:
    """Whatever is wrong with the setting, it is named with an example and without a password."""
    with pytest.raises(SetupFailed) as told:
        open_registry(url)
    assert "MUSTER_DATABASE_URL, such as postgresql+psycopg://" in told.value.remedy
    assert "hunter2" not in str(told.value)


def test_up_does_without_the_databases_library() -> None:
    """Its memory would stay with a process that only watches."""
    code = "import sys, cli.main, runtime.up.session; print('sqlalchemy' in sys.modules)"
    done = subprocess.run(
        [sys.executable, "-c", code], cwd=PRODUCT, capture_output=True, text=True, check=True
    )
    assert "False\n" == done.stdout
