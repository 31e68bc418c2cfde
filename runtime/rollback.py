"""Prepares the data for a rollback. The older version's own code then restores it."""

import sqlite3
from contextlib import suppress
from pathlib import Path

from agent_app.storage.downgrade import ASIDE, downgraded
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import before_update
from tasks.backups.databases import copy_path


def set_aside(settings: Settings, update: str) -> dict[str, int] | None:
    """What the older version cannot hold of the agent's database, by kind.

    None if the database cannot be converted, so that it returns to the time of the update.
    """
    with suppress(sqlite3.Error, OSError), downgraded(*_databases(settings, update)) as result:
        return result.set_aside
    return None


def prepare(settings: Settings, update: str, *, converts: bool) -> None:
    """Bring the copy from before the update up to date. Raises BackupFailed.

    With `converts`, the copy gets the agent's present database in the older schema.
    """
    before_update.prepare_rollback(settings, update)
    if not converts:
        return
    live, copy = _databases(settings, update)
    try:
        agent_dir = before_update.carry_agents_files(settings, update)
        with downgraded(live, copy) as result:
            result.write(copy, agent_dir / ASIDE, update)
    except (sqlite3.Error, OSError) as error:
        raise BackupFailed(
            f"The agent's database cannot be converted for the older version: {error}.",
            remedy="Check that the home's disk has room, then try again. This version still runs.",
        ) from error


def _databases(settings: Settings, update: str) -> tuple[Path, Path]:
    folder = before_update.folder_of(settings, update)
    return settings.agent_dir / "agent.db", copy_path(folder, "agent", "sqlite")
