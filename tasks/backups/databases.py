"""Muster's three databases, each on SQLite or PostgreSQL."""

from dataclasses import dataclass
from datetime import datetime
from pathlib import Path

from sqlalchemy import URL, make_url

from clients import sqlite
from fleet.backups.contents import FORGOTTEN, Engine
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import postgresql


@dataclass(frozen=True)
class Database:
    """A live database. `setting` chooses its engine."""

    name: str
    url: URL
    setting: str = ""

    @property
    def engine(self) -> Engine:
        return "sqlite" if self.url.get_backend_name() == "sqlite" else "postgresql"

    @property
    def files(self) -> list[Path]:
        """The files of a SQLite database, its main file last; none for PostgreSQL."""
        is_sqlite = self.engine == "sqlite"
        return sqlite.files_of(Path(self.url.database or "").absolute()) if is_sqlite else []

    @property
    def exists(self) -> bool:
        return not self.files or self.files[-1].exists()

    def dump(self, backup: Path) -> None:
        """Write a consistent copy into the folder of a backup."""
        copy = copy_path(backup, self.name, self.engine)
        copy.parent.mkdir(parents=True, exist_ok=True)
        if self.files:
            sqlite.dump(self.files[-1], copy, without=FORGOTTEN if self.name == "agent" else ())
        else:
            postgresql.dump(self.url, copy)

    def execute(self, statements: list[str]) -> None:
        if self.files:
            sqlite.execute(self.files[-1], statements)
        else:
            postgresql.execute(self.url, statements)

    def can_replace(self, backup: Path) -> bool:
        """Whether it is readable, and has the same schema revision as its copy in a backup."""
        copy = copy_path(backup, self.name, self.engine)
        table = "schema_scripts" if self.name == "agent" else "alembic_version"
        try:
            if not self.files:
                return postgresql.dumped_values(copy, table) == postgresql.values(self.url, table)
            sqlite.verify(self.files[-1])
            return sqlite.values(copy, table) == sqlite.values(self.files[-1], table)
        except BackupFailed:
            return False


def databases_of(settings: Settings) -> list[Database]:
    """The registry, Prefect's database and the agent's, whether or not they exist yet."""
    prefect = URL.create("sqlite", database=str(settings.home / "prefect" / "prefect.db"))
    if settings.prefect_database_url is not None:
        prefect = make_url(settings.prefect_database_url.get_secret_value())
    return [
        Database("registry", make_url(settings.registry_url), "database_url"),
        Database("prefect", prefect, "prefect_database_url"),
        Database("agent", URL.create("sqlite", database=str(settings.agent_dir / "agent.db"))),
    ]


def copy_path(backup: Path, name: str, engine: Engine) -> Path:
    """Where the folder of a backup has a database's copy."""
    return backup / "databases" / f"{name}.{'db' if engine == 'sqlite' else 'dump'}"


def verify(backup: Path, name: str, engine: Engine) -> None:
    """Read a database's copy to its end. Raises BackupFailed if it is damaged."""
    (sqlite if engine == "sqlite" else postgresql).verify(copy_path(backup, name, engine))


def after_restore(database: Database, now: datetime) -> list[str]:
    """The SQL that withdraws what may have been carried out since the backup. Pure.

    Otherwise a disk could be wiped again, and last week's reboot would be repeated. `now` is UTC.
    """
    at = f"'{now:%F %T}.000000'" if database.engine == "sqlite" else f"'{now.isoformat()}'"
    statements = {
        "registry": [
            "UPDATE grants SET revoked_at = :now WHERE claimed_at IS NULL AND revoked_at IS NULL"
        ],
        "prefect": [
            "DELETE FROM flow_run WHERE state_type IN ('PENDING', 'RUNNING', 'CANCELLING') "
            "OR (state_type = 'SCHEDULED' AND next_scheduled_start_time <= :now)"
        ],
    }
    return [each.replace(":now", at) for each in statements.get(database.name, ())]


def void_approvals(backup: Path) -> None:
    """Close the open approvals and sign-in links in a backup, since they may have been used.

    The approvals' arguments go too: they may hold a secret that only the agent could mask.
    """
    copy = copy_path(backup, "agent", "sqlite")
    tables = sqlite.tables(copy) if copy.exists() else set()
    if "sign_in_links" in tables:
        sqlite.execute(copy, ["DELETE FROM sign_in_links"])
    if "approvals" in tables:
        void = (
            "UPDATE approvals SET state = 'void', arguments = '{}', result = 'Muster has gone "
            "back to an earlier state, so it may have run. Look before you ask again.' "
            "WHERE state IN ('open', 'approved', 'running')"
        )
        sqlite.execute(copy, [void])
