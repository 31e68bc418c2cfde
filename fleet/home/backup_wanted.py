"""The wish for a backup at once, so that a revocation or a mute outlives the home's disk."""

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

TAG = "home-only"
"""The tag of a run that saves only the home, so that it pauses no application."""
_FILE = "backup-wanted"


def ask(home: Path) -> None:
    """Call it once the change is stored. If this fails, the next scheduled backup has it."""
    with suppress(OSError):
        (home / _FILE).touch()


def since(home: Path) -> datetime | None:
    """When a backup was last asked for."""
    try:
        return datetime.fromtimestamp((home / _FILE).stat().st_mtime, UTC)
    except OSError:
        return None
