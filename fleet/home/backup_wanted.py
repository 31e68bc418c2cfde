"""Requests an immediate backup, so that a change of access survives a disk failure."""

from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from fleet.home.state.files import ACCESS

TAG = "home-only"
"""The tag of a run that saves only the home, so that it pauses no application."""
_FILE = "backup-wanted"
_CHOSEN = [pattern for each in ACCESS if each.is_deletable for pattern in each.patterns]


def ask(home: Path) -> None:
    """Request a backup, once the change is stored. Writing a file that grants access does so too.

    A failure is ignored, since the next scheduled backup includes the change.
    """
    with suppress(OSError):
        (home / _FILE).touch()


def since(home: Path) -> datetime | None:
    """When a backup was last asked for, or the owner last changed a file that grants access."""
    times = list[datetime]()
    for path in (found for pattern in (_FILE, *_CHOSEN) for found in home.glob(pattern)):
        with suppress(OSError):
            times.append(datetime.fromtimestamp(path.stat().st_mtime, UTC))
    # A time from a wrong clock would hide all later changes.
    return max((each for each in times if each <= datetime.now(UTC)), default=None)
