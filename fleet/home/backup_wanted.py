"""Requests an immediate backup, so that a revocation or a mute survives a disk failure."""

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

TAG = "home-only"
"""The tag of a run that saves only the home, so that it pauses no application."""
_FILE = "backup-wanted"


def ask(home: Path) -> None:
    """Request a backup, once the change is stored.

    A failure is ignored, since the next scheduled backup includes the change.
    """
    with suppress(OSError):
        (home / _FILE).touch()


def since(home: Path) -> datetime | None:
    """When a backup was last asked for."""
    try:
        return datetime.fromtimestamp((home / _FILE).stat().st_mtime, UTC)
    except OSError:
        return None
