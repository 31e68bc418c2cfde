"""Markers that distinguish an operation's drains from manual drains.

A marker outlives a killed run, so that a retry or the API process can end the drain.
"""

import time
from collections.abc import Iterable
from contextlib import suppress
from pathlib import Path
from typing import Literal

from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base import locks

_BEGINS_WITHIN_SECONDS = 120


def mark(settings: Settings, machine: Machine) -> None:
    path = _path(settings, machine)
    path.parent.mkdir(exist_ok=True)
    path.touch()


def unmark(settings: Settings, machine: Machine) -> None:
    _path(settings, machine).unlink(missing_ok=True)


def is_marked(settings: Settings, machine: Machine) -> bool:
    return _path(settings, machine).exists()


def in_progress(settings: Settings, fleet: Iterable[Machine]) -> list[str]:
    """The names of the machines that a running backup or operation has drained."""
    return [
        each.name
        for each in fleet
        if is_marked(settings, each)
        and locks.is_held(locks.machine_lock_path(settings.locks_dir, each.id))
    ]


def request(settings: Settings, machine: Machine) -> None:
    """Record that the owner wants this machine drained, so that its drain is no condition."""
    path = _request_path(settings, machine.id)
    path.parent.mkdir(exist_ok=True)
    path.touch()


def is_requested(settings: Settings, machine_id: str) -> bool:
    """Whether the owner or an operation has drained the machine through Muster."""
    return requester(settings, machine_id) is not None


def requester(settings: Settings, machine_id: str) -> Literal["owner", "run"] | None:
    """Who has drained the machine through Muster. The owner's drain outlasts a run's."""
    path = _request_path(settings, machine_id)
    return "owner" if path.exists() else "run" if path.with_name(machine_id).exists() else None


def forget_request(settings: Settings, machine_id: str, *, at_once: bool = False) -> None:
    """The machine takes jobs. A new request stays, because its drain may be about to begin."""
    path = _request_path(settings, machine_id)
    with suppress(FileNotFoundError):
        if at_once or time.time() - path.stat().st_mtime > _BEGINS_WITHIN_SECONDS:
            path.unlink()


def _request_path(settings: Settings, machine_id: str) -> Path:
    return settings.home / "drained" / f"{machine_id}.requested"


def _path(settings: Settings, machine: Machine) -> Path:
    return settings.home / "drained" / machine.id
