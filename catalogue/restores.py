"""What restoring the cluster disturbs, for the guard in its preview and in its flow."""

import asyncio
from collections.abc import Collection, Sequence
from datetime import datetime

from catalogue.disturbance import Disturbance
from clients.cluster import workload
from fleet.cluster import servers
from fleet.home.settings import Settings
from fleet.machines.records import Machine


def of_cluster(settings: Settings, fleet: Sequence[Machine]) -> dict[str, Disturbance]:
    """Raises ServiceUnreachable without a leader. Call it from a thread."""
    running = asyncio.run(workload.snapshot(settings, fleet)).allocations
    names = [each.name for each in servers.members(fleet)]
    return of_members(names, {each.job for each in running})


def of_members(members: Collection[str], jobs: Collection[str]) -> dict[str, Disturbance]:
    """Nomad restarts on each member, and any job may differ from the backup's. Pure."""
    restarts = dict.fromkeys(members, Disturbance(restarts=("nomad",)))
    return restarts | {"": Disturbance(interrupts=tuple(sorted(jobs)))}


def shown_time(settings: Settings, at: datetime) -> str:
    """A backup's time, as a preview names it."""
    return f"{at.astimezone(settings.zone):%F %H:%M %Z}"
