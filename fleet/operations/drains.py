"""Markers that distinguish an operation's drains from manual drains.

A marker outlives a killed run, so that a retry or the API process can end the drain.
"""

from pathlib import Path

from fleet.models import Machine
from fleet.settings import Settings


def mark(settings: Settings, machine: Machine) -> None:
    path = _path(settings, machine)
    path.parent.mkdir(exist_ok=True)
    path.touch()


def unmark(settings: Settings, machine: Machine) -> None:
    _path(settings, machine).unlink(missing_ok=True)


def is_marked(settings: Settings, machine: Machine) -> bool:
    return _path(settings, machine).exists()


def _path(settings: Settings, machine: Machine) -> Path:
    return settings.home / "drained" / machine.id
