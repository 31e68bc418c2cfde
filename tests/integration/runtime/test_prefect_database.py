"""Muster's quick way to a new Prefect database, compared with Prefect's own."""

import os
import re
import sqlite3
import subprocess
import sys
from contextlib import closing
from pathlib import Path

from standalone.base.product import PRODUCT

OURS = """
import os
from runtime.prefect.database import ensure_prepared
assert ensure_prepared(os.environ)
"""
PREFECTS = """
import gc, os
gc.disable()
from prefect.server.api.server import create_app
from starlette.testclient import TestClient
with TestClient(create_app(ephemeral=True)):
    os._exit(0)  # its services cannot be stopped this early
"""


def made_by(script: str, home: Path) -> dict[str, object]:
    """The new database's schema, row counts, revision and blocks."""
    home.mkdir()
    environment = {k: v for k, v in os.environ.items() if not k.startswith("PREFECT_")} | {
        "PREFECT_HOME": str(home),
        "PREFECT_SERVER_ANALYTICS_ENABLED": "false",
        "PREFECT_SERVER_MEMOIZE_BLOCK_AUTO_REGISTRATION": "false",  # a row that only saves time
        "DO_NOT_TRACK": "1",
        "MUSTER_CACHE_DIR": str(home / "cache"),
    }
    subprocess.run([sys.executable, "-c", script], env=environment, cwd=PRODUCT, check=True)
    found: dict[str, object] = {}
    with closing(sqlite3.connect(home / "prefect.db")) as database:
        for kind, name, sql in database.execute("SELECT type, name, sql FROM sqlite_master"):
            # Alembic writes a table's constraints in any order.
            found[name] = sorted(re.split(r",?\s*\n\s*", sql or ""))
            if kind == "table" and "_fts" not in name:
                count = f'SELECT count(*) FROM "{name}"'
                found[count] = database.execute(count).fetchone()
        for query in ("SELECT * FROM alembic_version", "SELECT checksum FROM block_schema"):
            found[query] = sorted(database.execute(query))
    return found


def test_a_new_database_equals_the_one_that_prefects_server_makes(tmp_path: Path) -> None:
    """Later migrations rely on the name of every index and constraint."""
    assert made_by(PREFECTS, tmp_path / "theirs") == made_by(OURS, tmp_path / "ours")
