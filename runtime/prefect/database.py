"""Create or migrate Prefect's SQLite database before its server starts."""

import asyncio
import gc
import multiprocessing
import sqlite3
import subprocess
import sys
import warnings
from collections.abc import Mapping
from contextlib import closing, suppress
from importlib.metadata import version
from pathlib import Path
from tempfile import TemporaryDirectory

from fleet.home.state.reading import damage
from standalone.base.atomic_files import atomic_write

_UPGRADE = (sys.executable, "-m", "prefect", "server", "database", "upgrade", "--yes")
# The first stands for a missing table. A full disk or a lock is no damage.
_DAMAGE = {"SQLITE_ERROR", "SQLITE_CORRUPT", "SQLITE_NOTADB"}


def ensure_prepared(environment: Mapping[str, str]) -> dict[str, str]:
    """Prepare the database if needed; return the variables that make the server skip that work.

    After a failure there are none, so the server migrates by itself and reports what is wrong.
    Raises DamagedFile.
    """
    note = database_note(environment)
    if note is None:
        return {}
    if note.exists():  # without it, the database may be half created
        _require_intact(note.with_suffix(""))
    skipped = {"PREFECT_SERVER_DATABASE_MIGRATE_ON_START": "false"}
    if not note.with_suffix("").exists():
        skipped["PREFECT_SERVER_REGISTER_BLOCKS_ON_START"] = "false"
    if not is_noted(note):
        print("preparing Prefect's database, once", flush=True)  # noqa: T201
        prepare(note, Path(environment["MUSTER_CACHE_DIR"]))
    return skipped if is_noted(note) else {}


def _require_intact(database: Path) -> None:
    if database.exists():
        try:
            with closing(sqlite3.connect(database, timeout=60)) as connection:
                connection.execute("SELECT * FROM alembic_version")
        except sqlite3.DatabaseError as error:
            if error.sqlite_errorname in _DAMAGE:
                raise damage(database.parents[1], database) from error


def database_note(environment: Mapping[str, str]) -> Path | None:
    """The file that records which Prefect version prepared the SQLite database.

    None for other databases, which the server migrates itself.
    """
    if "PREFECT_SERVER_DATABASE_CONNECTION_URL" in environment:
        return None
    return Path(environment["PREFECT_HOME"], "prefect.db.version")


def prepare(note: Path, cache: Path) -> None:
    """Create or migrate the SQLite database, and record the Prefect version on success.

    The cache keeps a new database for the next Muster home. Call this before starting threads.
    """
    database = note.with_suffix("")
    database.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
    kept = cache / "prefect" / f"{version('prefect')}-with-blocks.db"
    if database.exists():
        if subprocess.run(_UPGRADE, check=False).returncode != 0:
            return
    elif kept.exists():
        atomic_write(database, kept.read_bytes())
    elif content := _new_database():
        atomic_write(database, content)
        with suppress(OSError):  # a cache that cannot be written only costs time
            kept.parent.mkdir(parents=True, exist_ok=True)
            atomic_write(kept, content)
    else:
        return
    note.write_text(version("prefect"))


def _new_database() -> bytes | None:
    """The content of a new database; None after a failure, which the child process prints."""
    with TemporaryDirectory() as folder:
        new = Path(folder, "prefect.db")
        # A fork shares this process's imports, and its memory is freed when it ends.
        child = multiprocessing.get_context("fork").Process(target=_create, args=(new,))
        child.start()
        child.join()
        return new.read_bytes() if child.exitcode == 0 else None


def _create(database: Path) -> None:
    gc.disable()
    with closing(_migrated()) as memory, closing(sqlite3.connect(database)) as file:
        memory.backup(file)
    asyncio.run(_register_blocks(database))
    with closing(sqlite3.connect(database)) as file:
        file.execute("PRAGMA journal_mode = WAL")  # the server's connections would race for it


def _migrated() -> sqlite3.Connection:
    """Run Prefect's migrations in memory. Its asynchronous driver takes twice as long."""
    from alembic.operations import Operations
    from alembic.runtime.migration import MigrationContext, MigrationStep
    from alembic.script import ScriptDirectory
    from prefect.server.database.orm_models import AioSqliteORMConfiguration, Base
    from sqlalchemy import create_engine

    versions = AioSqliteORMConfiguration().versions_dir
    scripts = ScriptDirectory(versions, version_locations=[versions])
    revisions = reversed(list(scripts.walk_revisions()))
    steps = [MigrationStep.upgrade_from_script(scripts.revision_map, each) for each in revisions]
    memory = sqlite3.connect(":memory:")
    with create_engine("sqlite://", creator=lambda: memory).connect() as connection:
        options = {"target_metadata": Base.metadata, "fn": lambda *_: steps}
        context = MigrationContext.configure(connection, opts=options)
        with Operations.context(context), warnings.catch_warnings(action="ignore"):
            context.run_migrations()
        connection.commit()
    return memory


async def _register_blocks(database: Path) -> None:
    from prefect.server.models.block_registration import run_block_auto_registration
    from sqlalchemy import URL
    from sqlalchemy.ext.asyncio import AsyncSession, create_async_engine

    engine = create_async_engine(URL.create("sqlite+aiosqlite", database=str(database)))
    try:
        async with AsyncSession(engine, expire_on_commit=False) as session:
            await run_block_auto_registration(session)
    finally:
        await engine.dispose()


def is_noted(note: Path) -> bool:
    """Whether the database exists and was prepared for this version of Prefect."""
    try:
        return note.with_suffix("").exists() and note.read_text() == version("prefect")
    except OSError:
        return False
