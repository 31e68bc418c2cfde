"""Which machines may still hold old addresses, because `follow-addresses` has not finished there.

Each has an empty file `stale-addresses/<machine id>` in the home.
"""

import hashlib
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path

from fleet.models import Machine
from fleet.settings import Settings


def lock_path(settings: Settings) -> Path:
    """The lock that a run of `follow-addresses` holds."""
    return settings.locks_dir / "follow-addresses.lock"


def mark(settings: Settings, machines: Iterable[Machine]) -> None:
    for machine in machines:
        _path(settings, machine).parent.mkdir(mode=0o700, exist_ok=True)
        with suppress(FileExistsError):  # its time is part of `retry_key`
            _path(settings, machine).touch(exist_ok=False)


def unmark(settings: Settings, machines: Iterable[Machine]) -> None:
    for machine in machines:
        _path(settings, machine).unlink(missing_ok=True)


def retry_key(settings: Settings, fleet: Iterable[Machine]) -> str | None:
    """The idempotency key of a run that is due: one each time a marked machine comes online."""
    due = list[object]()
    for machine in fleet:
        if machine.health.status == "online":
            with suppress(FileNotFoundError):
                marked = _path(settings, machine).stat().st_mtime_ns
                due.append((machine.id, marked, str(machine.health.since)))
    return f"follow-{hashlib.sha256(repr(due).encode()).hexdigest()[:32]}" if due else None


def _path(settings: Settings, machine: Machine) -> Path:
    return settings.home / "stale-addresses" / machine.id
