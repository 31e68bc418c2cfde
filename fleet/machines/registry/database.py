"""The registry: one database of machines, tokens, provisionings and events.

Business rules are functions that take a session (`fleet.machines.registry.machines`,
`fleet.machines.registry.enrolment`, `fleet.machines.registry.provisionings`). This file opens the
database, migrates its schema and provides transactions.
"""

import sqlite3
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager
from pathlib import Path
from typing import TYPE_CHECKING, Any

from sqlalchemy import URL, Connection, Engine, create_engine, event, inspect, make_url, text
from sqlalchemy.exc import ArgumentError
from sqlalchemy.orm import Session

from fleet.home.state.reading import refuse_if_needed, warn_of_loss
from standalone.base import locks
from standalone.base.errors import SetupFailed

if TYPE_CHECKING:
    from alembic.config import Config

MIGRATIONS = Path(__file__).resolve().parent / "migrations"
BUSY_TIMEOUT_MS = 30_000
# The key of PostgreSQL's advisory lock that a writer of the registry holds.
_TURN = 1297437524
_REMEDY = (
    "Check MUSTER_DATABASE_URL, such as postgresql+psycopg://muster@/muster, and that the database "
    "runs and is writable. If it is damaged: muster backup restore"
)


class Registry:
    """An open registry. `write()` and `read()` give a session for one transaction each."""

    def __init__(self, engine: Engine, saved: Path | None = None) -> None:
        self.engine = engine
        self.saved = saved
        """The pre-migration backup, if opening the database migrated it."""
        self._is_sqlite = engine.dialect.name == "sqlite"
        # SQLite's busy handler sleeps, and can starve some of many threads. This lock is fair.
        self._turn = threading.Lock()

    @contextmanager
    def write(self) -> Iterator[Session]:
        """A transaction that commits on leaving and rolls back on an exception.

        Writers are serialised on SQLite and PostgreSQL, because callers read before writing and
        lock rows in no fixed order. A lock timeout raises the database's error.
        """
        if not self._is_sqlite:
            with Session(self.engine, expire_on_commit=False) as session, session.begin():
                _take_turn(session.connection())
                yield session
            return
        with self._turn, Session(self.engine, expire_on_commit=False) as session, session.begin():
            session.execute(text("BEGIN IMMEDIATE"))
            yield session

    @contextmanager
    def read(self) -> Iterator[Session]:
        """A session for reading. Changes in it are not saved."""
        with Session(self.engine, expire_on_commit=False) as session:
            yield session

    def check(self) -> None:
        """Raise sqlalchemy.exc.SQLAlchemyError if the database is unreachable."""
        with self.engine.connect() as connection:
            connection.execute(text("SELECT 1"))

    def close(self) -> None:
        self.engine.dispose()


def open_registry(url: str) -> Registry:
    """Open the registry at SQLAlchemy URL `url`, migrating its schema to this version.

    Raises SetupFailed when the database cannot be opened or is newer than this Muster.
    """
    engine: Engine | None = None
    try:
        parsed = make_url(url)
    except ArgumentError, ValueError:
        # Leave out the error's text: it may quote a part of the password.
        raise SetupFailed(
            "MUSTER_DATABASE_URL is not a valid database URL.", remedy=_REMEDY
        ) from None
    try:
        engine = _engine(parsed)
        saved = _migrate(engine, parsed.database)
    except Exception as error:
        if engine is not None:
            engine.dispose()
        if isinstance(error, SetupFailed):
            raise
        raise SetupFailed(
            f"The registry at {parsed.render_as_string()} cannot be opened: "
            f"{type(error).__name__}: {str(error).partition(chr(10))[0]}",
            remedy=_REMEDY,
        ) from error
    return Registry(engine, saved)


def _ensure_file(database: Path) -> None:
    """Create a SQLite file. SQLite itself would silently take an emptied one for a new one."""
    if database.exists() and database.stat().st_size > 1:
        return
    # A new file is briefly empty.
    with locks.exclusively(Path(f"{database}.migrate.lock"), what="The registry", timeout=60):
        if database.exists():
            if database.stat().st_size > 1:
                return
            refuse_if_needed(database.parent, database)
            warn_of_loss(database)
        with closing(sqlite3.connect(database)) as connection:
            connection.execute("PRAGMA journal_mode=WAL")


def _engine(url: URL) -> Engine:
    if url.get_backend_name() != "sqlite":
        return create_engine(url, pool_size=10, max_overflow=30, pool_pre_ping=True)
    if url.database:
        Path(url.database).parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        _ensure_file(Path(url.database))
    engine = create_engine(url, connect_args={"check_same_thread": False})

    @event.listens_for(engine, "connect")
    def _configure(connection: Any, _record: Any) -> None:
        # We send BEGIN ourselves (IMMEDIATE for writers), so the driver must not.
        connection.isolation_level = None
        cursor = connection.cursor()
        cursor.execute(f"PRAGMA busy_timeout={BUSY_TIMEOUT_MS}")
        cursor.execute("PRAGMA journal_mode=WAL")
        # FULL: what we answered with 202 survives a power cut.
        cursor.execute("PRAGMA synchronous=FULL")
        cursor.execute("PRAGMA foreign_keys=ON")
        cursor.close()

    return engine


def newest_revision() -> str:
    """Return the newest migration's revision, taken from its file name prefix."""
    return max(path.stem.partition("_")[0] for path in (MIGRATIONS / "versions").glob("[0-9]*.py"))


def _migrate(engine: Engine, database: str | None) -> Path | None:
    """Migrate the schema; return the path of the backup if a SQLite database needed migration."""
    if _revision(engine) == newest_revision():
        return None
    # The imports are slow, and most calls find a registry that is up to date.
    from alembic.config import Config  # noqa: PLC0415

    config = Config()
    config.set_main_option("script_location", str(MIGRATIONS))
    if engine.dialect.name == "sqlite" and database:
        with locks.exclusively(Path(f"{database}.migrate.lock"), what="The registry", timeout=60):
            saved = _save(Path(database), _revision(engine))
            with engine.begin() as connection:
                # One transaction: an interrupted start must not leave half a schema.
                connection.execute(text("BEGIN IMMEDIATE"))
                _upgrade(config, connection)
        return saved
    with engine.begin() as connection:
        # Two programs may start at once; only one may migrate.
        _take_turn(connection)
        _upgrade(config, connection)
    return None


def _save(database: Path, revision: str | None) -> Path | None:
    """Back up the database before a migration, so that the update can be rolled back."""
    if revision is None or revision >= newest_revision():
        return None
    copy = database.with_name(f"{database.name}.{revision}")
    arriving = copy.with_name(f"{copy.name}.new")
    arriving.unlink(missing_ok=True)
    arriving.touch(mode=0o600)
    with closing(sqlite3.connect(database)) as source, closing(sqlite3.connect(arriving)) as target:
        source.backup(target)
    return arriving.replace(copy)


def _take_turn(connection: Connection) -> None:
    """Take the PostgreSQL writer lock for this transaction, with the same timeout as SQLite."""
    connection.execute(text(f"SET LOCAL lock_timeout = {BUSY_TIMEOUT_MS}"))
    connection.execute(text("SELECT pg_advisory_xact_lock(:turn)"), {"turn": _TURN})


def _revision(engine: Engine) -> str | None:
    """The revision of the database's schema; None for a database that is empty."""
    with engine.connect() as connection:
        if not inspect(connection).has_table("alembic_version"):
            return None
        return connection.scalar(text("SELECT version_num FROM alembic_version"))


def _upgrade(config: Config, connection: Connection) -> None:
    from alembic import command  # noqa: PLC0415

    config.attributes["connection"] = connection
    try:
        command.upgrade(config, "head")
    except Exception as error:
        if "Can't locate revision" in str(error):
            raise SetupFailed(
                "The registry was made by a newer Muster.",
                remedy="Update this checkout, or name another MUSTER_HOME.",
            ) from error
        raise
