"""Frequent backups: those that a volume gets between the hourly ones, if they cost little. Pure."""

import math
from collections.abc import Sequence
from datetime import datetime, timedelta
from typing import NamedTuple

from fleet.backups import schedule
from fleet.backups.choice import is_future
from fleet.backups.repository import Repository, is_on
from fleet.backups.volume_status import Latest
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

ROUND = timedelta(minutes=10)
KEPT = timedelta(hours=6)
"""A frequent backup expires once its volume has a backup that is this much newer."""
LONGEST_PAUSE_SECONDS = 10.0
"""After this time, a frequent backup resumes the jobs and gives up."""
# What a volume's backups may cost for each round that passes.
_PAUSE_SECONDS, _SECONDS, _BYTES = 2.0, 30.0, 50e6
_MOST_ROUNDS = 3


class Route(NamedTuple):
    """Where a backup goes. If `target` is on the volume's machine, `copy` gets it at once too."""

    target: Repository
    copy: Repository | None = None


def is_enabled(settings: Settings) -> bool:
    """Whether frequent backups are on. They require the hourly backup interval."""
    return settings.backup_frequent and settings.backup_interval_hours == 1


def round_at(settings: Settings, now: datetime) -> datetime | None:
    """The start of the current round; None if that round starts with the hourly backup."""
    hourly = schedule.last_due(settings, now, 1)
    passed = (now - hourly) // ROUND
    return hourly + passed * ROUND if passed else None


def interval(last: Latest) -> timedelta | None:
    """The time between a volume's frequent backups: 10, 20 or 30 minutes, by the last one's cost.

    None if the volume gets only its scheduled backups.
    """
    is_troubled = last.suspicion or last.damage or last.inconsistent_backup
    if not last.saved_at or is_troubled or last.has_frequent_failed or last.interval_hours > 1:
        return None
    shares = (
        (last.pause_seconds or 0) / _PAUSE_SECONDS,
        (last.seconds or 0) / _SECONDS,
        (last.added_bytes or 0) / _BYTES,
    )
    rounds = max(1, math.ceil(max(shares)))
    return rounds * ROUND if rounds <= _MOST_ROUNDS else None


def is_due(last: Latest, now: datetime) -> bool:
    """Whether the present round is the one that is nearest to the end of the interval."""
    if not (last.saved_at and (every := interval(last))):
        return False
    return now - last.saved_at >= every - ROUND / 2 or is_future(last.saved_at, now)


def is_awake(machine: Machine) -> bool:
    """Whether the machine is ready, passed its last health check and has no planned downtime."""
    health = machine.health
    is_up = health.status == "online" and not (health.downtime or health.failing_since)
    return is_up and machine.state is MachineState.READY


def route(
    last: Latest, holder: Machine, repositories: Sequence[Repository], fleet: Sequence[Machine]
) -> Route | None:
    """Where a volume on `holder` can be backed up without a machine that is off or asleep.

    A repository that lacks the volume does not count, because it would need all of its data.
    """
    if not is_awake(holder):
        return None
    down = [each for each in fleet if not is_awake(each)]
    filled = [each for each in repositories if each.name in {last.saved_in, last.copied_to}]
    awake = [each for each in filled if not any(is_on(each, machine) for machine in down)]
    surviving = [each for each in filled if not is_on(each, holder)]
    useful = [each for each in awake if each in surviving or not surviving]
    if not useful:
        return None
    return Route(awake[0], None if useful[0] == awake[0] else useful[0])
