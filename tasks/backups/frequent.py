"""One round of frequent backups: `python -m tasks.backups.frequent`.

A round wakes no machine and reports no failure; the hourly backup hits any lasting failure and
reports it. For an unchanged volume, a round neither opens a repository nor takes the backup lock.
"""

import logging
from collections import defaultdict
from collections.abc import Iterator, Sequence
from contextlib import contextmanager, suppress
from datetime import UTC, datetime
from typing import NamedTuple

from clients.errors import ServiceUnreachable
from clients.restic import answers
from clients.restic_errors import RepositoryLocked, RepositoryNotReached
from clients.restic_fencing import Fence
from fleet.applications import activity
from fleet.backups import contents, frequent, interruption, places, volume_status
from fleet.backups.frequent import Route
from fleet.backups.repository import repository_of
from fleet.backups.volume_status import Latest
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.home import active
from fleet.home.settings import Settings, load_settings
from fleet.machines.records import Machine
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, MusterError, Unreachable
from tasks.backups import second
from tasks.backups.save_volumes import holder_of, save_with_jobs
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.backups.volumes.repository import VolumeRepository

logger = logging.getLogger(__name__)

_LOCK_SECONDS = 120.0
_PASSING = (Unreachable, ServiceUnreachable, RepositoryNotReached, RepositoryLocked)


class Due(NamedTuple):
    volume: Volume
    last: Latest
    route: Route


def save_changed(settings: Settings, now: datetime) -> list[str]:
    """Back up the volumes that are due and have changed; return their ids. Raises MusterError."""
    active.require_active(settings)
    fleet = places.known_fleet(settings)
    due = _due(settings, fleet, now)
    changed = {each.volume.id for each in due if _has_changed(settings, fleet, each)}
    if not changed:
        return []
    with _locked(settings):
        fleet = places.known_fleet(settings)  # a move or a restore may have held the lock
        by_route = defaultdict[str, list[Due]](list)
        for each in _due(settings, fleet, now):
            if each.volume.id in changed:
                by_route[repr([x and x.name for x in each.route])].append(each)
        return [saved for group in by_route.values() for saved in _save(settings, fleet, group)]


def _due(settings: Settings, fleet: Sequence[Machine], now: datetime) -> Iterator[Due]:
    latest, busy = volume_status.read(settings), activity.current(settings)
    there = [
        each for each in repository_of(settings).both if places.is_there(settings, each, fleet)
    ]
    for machine in fleet:
        if locks.is_held(locks.machine_lock_path(settings.locks_dir, machine.id)):
            continue
        for volume in volumes.read(settings).on(machine.name):
            last = latest.get(volume.id, Latest())
            is_wanted = volume_status.is_wanted(settings, volume) and volume.name not in busy
            route = frequent.route(last, machine, there, fleet)
            if route and is_wanted and frequent.is_due(last, now):
                yield Due(volume, last, route)


def _has_changed(settings: Settings, fleet: Sequence[Machine], due: Due) -> bool:
    if not due.last.fingerprint:
        return True
    folder = RemoteFolder(settings, holder_of(due.volume, fleet), due.volume.path)
    try:
        return folder.fingerprint(due.last.left_out) != due.last.fingerprint
    except MusterError as error:
        logger.info("%s gets no frequent backup now. %s", due.volume, error.detail)
        return False


@contextmanager
def _locked(settings: Settings) -> Iterator[None]:
    """Hold the backup lock and the round's lock. A restore may interrupt the block."""
    with (
        locks.hold(contents.lock_path(settings), what="The backup lock", timeout=_LOCK_SECONDS),
        locks.hold(contents.frequent_lock_path(settings), what="The round", timeout=_LOCK_SECONDS),
        interruption.allowed(settings),
    ):
        contents.refuse_unfinished_restore(settings)
        yield


def _save(settings: Settings, fleet: Sequence[Machine], group: Sequence[Due]) -> list[str]:
    """Back up volumes that have the same route."""
    target, copy = group[0].route
    if not answers(settings, target):
        return []
    Fence(settings, target).confirm()
    repository = VolumeRepository(settings, target)
    jobs = (VolumeJobs(settings, fleet, each.volume) for each in group)
    saved = [each.volume.id for each in jobs if _attempt(repository, each)]
    if saved and copy:
        try:
            second.copy_frequent(settings, target, copy, saved)
        except MusterError as error:
            logger.info("The copy is left to the hourly backup. %s", error.detail)
    return saved


def _attempt(repository: VolumeRepository, jobs: VolumeJobs) -> bool:
    try:
        save_with_jobs(repository.save, jobs, is_frequent=True)
    except MusterError as error:
        logger.info("%s got no frequent backup. %s", jobs.volume, error.detail)
        if not isinstance(error, _PASSING):
            volume_status.update(jobs.settings, jobs.volume.id, has_frequent_failed=True)
        return False
    return True


def main() -> None:
    logging.basicConfig(format="%(asctime)s %(levelname)s frequent backups: %(message)s")
    logger.setLevel(logging.INFO)
    try:
        with suppress(interruption.Interrupted, DeadlineExceeded):
            save_changed(load_settings(), datetime.now(UTC))
    except (MusterError, OSError) as error:
        logger.info("The round has ended early. %s", error)


if __name__ == "__main__":
    main()
