"""Back up all host volumes. The control node pulls them, so no member can reach the repository."""

from collections.abc import Sequence
from contextlib import closing, suppress
from datetime import UTC, datetime

from fleet.backup import volume_status
from fleet.backup.volume_status import Latest
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.errors import BackupFailed, MusterError, Unreachable
from fleet.models import Frozen, Machine
from fleet.registry import machines
from fleet.registry.database import open_registry
from fleet.settings import Settings
from tasks.backup import work
from tasks.volumes.folder import RemoteFolder
from tasks.volumes.jobs import VolumeJobs
from tasks.volumes.repository import VolumeBackup, VolumeRepository


class Outcome(Frozen):
    """A volume's new backup, or why it failed. Neither means that its machine is switched off."""

    volume: str
    machine: str
    backup: str | None = None
    failure: str | None = None

    def sentence(self) -> str:
        what = f"The volume {self.volume} on {self.machine}"
        if self.backup:
            return f"{what} is in backup {self.backup}."
        return f"{what} was not backed up: {self.failure or 'the machine is switched off.'}"


def save_volumes(settings: Settings, step: work.Steps = work.quietly) -> list[Outcome]:
    """Back up each volume, whatever becomes of the others, and record the outcomes."""
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        fleet = machines.listing(session)
    names = {each.name for each in fleet}
    with work.locked(settings):
        known = [each for each in volumes.read(settings).volumes if each.machine in names]
        wanted = [each for each in known if volume_status.is_wanted(settings, each)]
        if not wanted:
            return []
        repository = VolumeRepository(settings)
        outcomes = [_attempt(repository, VolumeJobs(settings, fleet, v), step) for v in wanted]
        with step("delete old backups of volumes"):
            repository.prune_volumes()
    return outcomes


def _attempt(repository: VolumeRepository, jobs: VolumeJobs, step: work.Steps) -> Outcome:
    settings, volume = jobs.settings, jobs.volume
    machine = holder_of(volume, jobs.fleet)
    outcome = Outcome(volume=volume.name, machine=volume.machine)
    try:
        with step(f"back up the volume {volume}"):
            return outcome.model_copy(update={"backup": _save(repository, jobs, machine).id})
    except MusterError as error:
        saved_at = volume_status.read(settings).get(volume.id, Latest()).saved_at
        # The age of its last backup raises an alert in time.
        if isinstance(error, Unreachable) and machine.health.status == "off" and saved_at:
            return outcome
        with suppress(OSError):
            volume_status.record(settings, volume, Latest(saved_at=saved_at, failure=error.detail))
        return outcome.model_copy(update={"failure": error.detail})


def _save(repository: VolumeRepository, jobs: VolumeJobs, machine: Machine) -> VolumeBackup:
    folder = RemoteFolder(jobs.settings, machine, jobs.volume.path)
    folder.state()  # stop no job for a machine that does not answer
    mounts = jobs.mounts()
    jobs.run_commands(mounts)
    stopping = {each.job for each in mounts if each.wants_stop}
    if not stopping:
        return store(repository, jobs.volume, folder)
    if jobs.is_drained(machine):
        raise BackupFailed(
            f"{machine.name} accepts no jobs, so {', '.join(stopping)} could not start again there."
        )
    with jobs.stopped(only_if_asked=True):
        backup = store(repository, jobs.volume, folder)
    jobs.wait_until_started(stopping)
    return backup


def store(repository: VolumeRepository, volume: Volume, folder: RemoteFolder) -> VolumeBackup:
    """Back up a volume as it is now, and record that. The caller holds the backup lock."""
    began = datetime.now(UTC)
    backup = repository.save(volume, folder)
    volume_status.record(folder.settings, volume, Latest(saved_at=began))
    return backup


def holder_of(volume: Volume, fleet: Sequence[Machine]) -> Machine:
    """The volume's machine. Raises BackupFailed if it is retired."""
    for machine in fleet:
        if machine.name == volume.machine:
            return machine
    raise BackupFailed(
        f"{volume.machine}, which had the volume {volume.name}, is retired.",
        remedy=f"Restore it on another machine: muster volume restore {volume.name} --to MACHINE",
    )
