"""Protects the frequent backups that a preview names, until long after its approval expires.

Each such backup has an empty marker file, whose modification time is that of the last preview.
"""

import time
from contextlib import suppress
from datetime import timedelta
from pathlib import Path

from fleet.applications.records import kept_backups
from fleet.backups.choice import Dated
from fleet.home.settings import Settings

_KEPT = timedelta(days=2)


def keep(settings: Settings, backup: Dated) -> None:
    if backup.is_frequent and backup.id.isalnum():
        with suppress(OSError):  # a restore must also work from a full disk
            settings.locks_dir.mkdir(exist_ok=True)
            (settings.locks_dir / f"named-backup-{backup.id}").touch()


def needed(settings: Settings) -> set[str]:
    """The backups that outlast their retention, because an approval or a rollback names them."""
    ids = {each.name.rpartition("-")[2] for each in _marks(settings) if _is_fresh(settings, each)}
    return ids | kept_backups(settings.home)


def forget_old(settings: Settings) -> None:
    for each in _marks(settings):
        if not _is_fresh(settings, each):
            each.unlink()


def _marks(settings: Settings) -> list[Path]:
    return list(settings.locks_dir.glob("named-backup-*"))


def _is_fresh(settings: Settings, mark: Path) -> bool:
    return time.time() - mark.stat().st_mtime < _KEPT.total_seconds() + settings.approval_life
