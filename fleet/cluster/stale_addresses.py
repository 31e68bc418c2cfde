"""Which machines may still hold old addresses, because `follow-addresses` has not finished there.

Each has an empty file `stale-addresses/<machine id>` in the home. A server that the cluster waits
for has `<machine id>.awaited` too.
"""

import hashlib
from collections.abc import Collection, Iterable
from contextlib import suppress
from pathlib import Path

from fleet.home.settings import Settings
from fleet.machines.records import Machine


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


def record_awaited(settings: Settings, fleet: Iterable[Machine], names: Collection[str]) -> None:
    """Record the servers without which the cluster cannot follow."""
    for machine in fleet:
        if machine.name in names:
            _awaited(settings, machine).touch()
        else:
            _awaited(settings, machine).unlink(missing_ok=True)


def awaits_server(settings: Settings, fleet: Iterable[Machine]) -> bool:
    return any(_awaited(settings, each).exists() for each in fleet)


def retry_key(settings: Settings, fleet: Iterable[Machine]) -> str | None:
    """The idempotency key of a run that is due: one each time a marked machine comes online."""
    due = list[object]()
    for machine in fleet:
        if machine.health.status == "online":
            with suppress(FileNotFoundError):
                marked = _path(settings, machine).stat().st_mtime_ns
                due.append((machine.id, marked, str(machine.health.since)))
    return f"follow-{hashlib.sha256(repr(due).encode()).hexdigest()[:32]}" if due else None


def _awaited(settings: Settings, machine: Machine) -> Path:
    return _path(settings, machine).with_suffix(".awaited")


def _path(settings: Settings, machine: Machine) -> Path:
    return settings.home / "stale-addresses" / machine.id
