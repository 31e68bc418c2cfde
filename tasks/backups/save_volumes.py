"""Back up all host volumes, each as its jobs ask for."""

import re
import time
from collections.abc import Callable, Collection, Sequence
from contextlib import closing, suppress
from datetime import UTC, datetime
from functools import cache, partial
from typing import Any

from clients.cluster.volume_jobs import Mount
from clients.errors import ServiceUnreachable
from clients.restic_fencing import Fence
from fleet.applications.compose.left_out import shown
from fleet.backups import schedule, volume_status
from fleet.backups.repository import Repository
from fleet.backups.volume_backups import MAX_PAUSE, SuspectFolder, VolumeBackup
from fleet.backups.volume_status import Latest
from fleet.base.frozen import Frozen
from fleet.base.sizes import size_text
from fleet.cluster import volumes
from fleet.cluster.servers import is_server
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import open_registry
from standalone.base.errors import BackupFailed, MusterError, Unreachable
from standalone.base.polling import attempts
from standalone.base.remote_text import sanitize
from tasks.backups import prune, work
from tasks.backups.local import recreate_if_gone
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.backups.volumes.joining import join_mounts
from tasks.backups.volumes.repository import OnlyInconsistent, VolumeRepository
from tasks.backups.volumes.transfer import Pause
from tasks.backups.waking import wake_keepers

_ELECTION_SECONDS = 45.0
_SECONDS = {"": 1, "s": 1, "m": 60, "h": 3600}


class Outcome(Frozen):
    """A volume's new backup, or why it failed. Neither means that its machine is switched off."""

    volume: str
    machine: str
    backup: str | None = None
    failure: str | None = None
    size: int | None = None
    pause_seconds: float | None = None
    changed_meanwhile: str | None = None
    left_out: tuple[str, ...] = ()
    inconsistent_backup: str | None = None
    """Stored despite the failure. It is never the `backup`, on which a rollback relies."""

    def sentence(self) -> str:
        what = f"The volume {self.volume} on {self.machine}"
        if self.inconsistent_backup:
            return f"{what} got no consistent backup. {self.failure}"
        if not self.backup:
            return f"{what} was not backed up: {self.failure or 'the machine is switched off.'}"
        text = f"{what} is in backup {self.backup}: {size_text(self.size or 0)}"
        if self.left_out:
            text += f" without {shown(self.left_out)}"
        if self.pause_seconds is not None:
            text += f", with a pause of {self.pause_seconds:.1f} s"
        if self.changed_meanwhile:
            text += f". It is not of one instant, as {self.changed_meanwhile} changed meanwhile"
        return f"{text}."


def save_volumes(
    settings: Settings,
    step: work.Steps = work.quietly,
    *,
    only_due: bool = False,
    prunes: bool = True,
) -> list[Outcome]:
    """Back up each volume, whatever becomes of the others, and record the outcomes."""
    outcomes, began = dict[str, Outcome](), datetime.now(UTC)
    is_due = cache(partial(_is_due, settings, began))  # an interrupted attempt may change that

    def act() -> None:
        fleet = _fleet(settings)
        names = {each.name for each in fleet}
        known = [each for each in volumes.read(settings).volumes if each.machine in names]
        wanted = [each for each in known if volume_status.is_wanted(settings, each)]
        wanted = [each for each in wanted if not only_due or is_due(each.id)]
        if not wanted:
            return
        repository = VolumeRepository.reachable(settings)
        for each in (each for each in wanted if each.id not in outcomes):
            outcomes[each.id] = _attempt(repository, VolumeJobs(settings, fleet, each), step)
        # An unfinished backup that has filled the repository must not block all others.
        tolerant = prune.unless_full(settings, repository.repository)
        with step("delete old backups of volumes"), tolerant:
            if any(" is full." in (each.failure or "") for each in outcomes.values()):
                prune.make_room(settings, repository.repository)
            elif prunes:
                repository.prune_volumes(keep_unfinished=True)
            else:
                repository.thin()

    work.resumable(settings, act)
    return list(outcomes.values())


def save_volume(
    settings: Settings,
    name: str,
    source: str | None = None,
    *,
    as_is: bool = False,
    step: work.Steps = work.quietly,
    left_out: Collection[str] | None = None,
) -> Outcome:
    """Back up one volume; with `as_is`, also if it seems to have lost its data.

    `left_out` replaces the mounts that an application's record leaves out.
    """

    def act() -> Outcome:
        jobs = VolumeJobs(settings, _fleet(settings), volumes.read(settings).choose(name, source))
        wake_keepers(settings, step)
        recreate_if_gone(settings, jobs.fleet)
        repository = VolumeRepository.reachable(settings)
        with suppress(BackupFailed):  # the attempt fails likewise, and records it for the volume
            Fence(settings, repository.repository).confirm()
        return _attempt(repository, jobs, step, as_is=as_is, left_out=left_out)

    return work.resumable(settings, act)


def pause_for(mounts: Sequence[Mount]) -> Pause | None:
    """Whom to pause, and for how long at most; None if every writer opts out. Pure."""
    paused = [each for each in mounts if not (each.wants_no_pause or each.is_read_only)]
    spared = [each for each in mounts if each.wants_no_pause and not each.is_read_only]
    if spared and not paused:
        return None
    return Pause(
        seconds=min(map(_seconds, [e.max_pause for e in paused if e.max_pause] or [MAX_PAUSE])),
        allocations=tuple(each.allocation for each in paused),
        spared=tuple(each.allocation for each in spared),
        jobs=tuple(each.job for each in paused),
    )


def _seconds(duration: str) -> int:
    if not (found := re.fullmatch(r"([1-9][0-9]{0,4}) ?([smh]?)", duration.strip().lower())):
        raise BackupFailed(
            f"A job's muster_backup_max_pause is “{sanitize(duration, 40)}”.",
            remedy="Use a duration such as 30s or 10m.",
        )
    return int(found[1]) * _SECONDS[found[2]]


def _is_due(settings: Settings, now: datetime, volume_id: str) -> bool:
    last = volume_status.read(settings).get(volume_id, Latest())
    return last.interval_hours <= settings.backup_interval_hours or schedule.is_due(
        settings, last.interval_from, now, last.interval_hours
    )


def _fleet(settings: Settings) -> Sequence[Machine]:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        return machines.listing(session)


def _attempt(
    repository: VolumeRepository,
    jobs: VolumeJobs,
    step: work.Steps,
    *,
    as_is: bool = False,
    left_out: Collection[str] | None = None,
) -> Outcome:
    settings, volume = jobs.settings, jobs.volume
    machine = holder_of(volume, jobs.fleet)
    outcome = partial(Outcome, volume=volume.name, machine=volume.machine)
    try:
        with step(f"back up the volume {volume}") as progress:
            join_mounts(settings, jobs.fleet, machine, volume)
            options = {"as_is": as_is, "progress": progress, "left_out": left_out}
            backup = save_with_jobs(partial(_in_either, settings, repository, **options), jobs)
    except OnlyInconsistent as error:
        return outcome(failure=str(error), inconsistent_backup=error.backup.id)
    except MusterError as error:
        last = volume_status.read(settings).get(volume.id, Latest())
        # The age of its last backup raises an alert in time.
        if isinstance(error, Unreachable) and machine.health.status == "off" and last.saved_at:
            return outcome()
        lasting = last.suspicion if last.suspicion == "incomplete" else None
        suspicion = error.suspicion if isinstance(error, SuspectFolder) else lasting
        failure = error.detail if isinstance(error, Unreachable) else str(error)
        with suppress(OSError):
            recorded = error.detail if suspicion else failure
            volume_status.update(
                settings, volume.id, failure=recorded, suspicion=suspicion, inconsistent_backup=None
            )
        return outcome(failure=failure)
    last = volume_status.read(settings)[volume.id]
    return outcome(
        backup=backup.id,
        size=backup.size,
        left_out=backup.left_out,
        pause_seconds=last.pause_seconds,
        changed_meanwhile=last.changed_meanwhile,
    )


def _in_either(
    settings: Settings,
    repository: VolumeRepository,
    volume: Volume,
    folder: RemoteFolder,
    **options: Any,
) -> VolumeBackup:
    """Like `VolumeRepository.save`, but the other repository steps in for one that is full."""

    def save(target: Repository) -> VolumeBackup:
        chosen = (
            repository if target is repository.repository else VolumeRepository(settings, target)
        )
        return chosen.save(volume, folder, **options)

    return prune.in_either(settings, repository.repository, save)


def save_with_jobs(
    take: Callable[..., VolumeBackup], jobs: VolumeJobs, *, is_frequent: bool = False
) -> VolumeBackup:
    """Do what the volume's jobs ask for, around `take`, which is like `VolumeRepository.save`."""
    began, machine = time.monotonic(), holder_of(jobs.volume, jobs.fleet)
    folder = RemoteFolder(jobs.settings, machine, jobs.volume.path)
    if machine.health.status != "online":
        folder.state()  # the cluster may be off with it
    mounts = _mounts(jobs)
    stopping = {each.job for each in mounts if each.wants_stop}
    if stopping and is_frequent:
        raise BackupFailed(f"It would stop {', '.join(stopping)}.")
    if stopping or any(each.commands for each in mounts):
        folder.state()  # disturb no job for a machine that does not answer
    jobs.run_commands(mounts)
    options = {"pause": pause_for(mounts), "is_frequent": is_frequent, "began": began}
    save = partial(take, jobs.volume, folder, **options)
    if not stopping:
        return save()
    if jobs.is_drained(machine):
        raise BackupFailed(
            f"{machine.name} accepts no jobs, so {', '.join(stopping)} could not start again there."
        )
    with jobs.stopped(only_if_asked=True):
        try:
            backup = save()
        finally:
            daily = {"interval_hours": schedule.DAILY, "interval_from": datetime.now(UTC)}
            volume_status.update(jobs.settings, jobs.volume.id, **daily)
    jobs.wait_until_started(stopping)
    return backup


def _mounts(jobs: VolumeJobs) -> list[Mount]:
    """Retry through a leader election or a restart of Nomad, unless the servers are down."""
    up = [each.health.status not in {"off", "offline"} for each in jobs.fleet if is_server(each)]
    if 2 * sum(up) > len(up):
        for _ in attempts(_ELECTION_SECONDS, pause=4):
            with suppress(ServiceUnreachable):
                return jobs.mounts()
    return jobs.mounts()


def store(settings: Settings, volume: Volume, folder: RemoteFolder) -> VolumeBackup:
    """Back up a volume whose jobs are stopped. The caller holds the backup lock."""
    recreate_if_gone(settings, _fleet(settings))
    repository = VolumeRepository.reachable(settings)
    return _in_either(settings, repository, volume, folder, pause=pause_for(()))


def holder_of(volume: Volume, fleet: Sequence[Machine]) -> Machine:
    """The volume's machine. Raises BackupFailed if it is retired."""
    for machine in fleet:
        if machine.name == volume.machine:
            return machine
    raise BackupFailed(
        f"{volume.machine}, which had the volume {volume.name}, is retired.",
        remedy=f"Restore it on another machine: muster volume restore {volume.name} --to MACHINE",
    )
