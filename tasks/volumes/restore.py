"""Plan the restore of a host volume, and restore those of a machine with a new disk."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial

from pydantic import Field

from catalogue.application_placing import require_fit
from catalogue.operation import Cluster
from clients.restic import answering
from fleet.backup import volume_status
from fleet.backup.choice import best_first
from fleet.backup.repository import repository_of
from fleet.backup.volume_backups import SuspectFolder, VolumeBackup, inner_path
from fleet.backup.volume_problems import is_only_on
from fleet.cluster import servers, volumes
from fleet.cluster.volumes import Volume
from fleet.data_disk import moved_folder
from fleet.errors import BackupFailed, InvalidRequest, UnknownMachine, Unreachable
from fleet.models import Frozen, Machine
from fleet.names import did_you_mean
from fleet.settings import Settings
from tasks.backup import work
from tasks.backup.waking import wake_keepers
from tasks.volumes.backup import holder_of
from tasks.volumes.folder import RemoteFolder
from tasks.volumes.jobs import VolumeJobs
from tasks.volumes.repository import VolumeRepository


class Request(Frozen):
    """The arguments of `muster volume restore`, or with `is_move` of `muster volume move`."""

    name: str
    source: str | None = None
    to: str | None = None
    path: str | None = None
    backup: str | None = None
    only: str | None = None
    is_move: bool = False


class Plan(Frozen):
    """What a request will do. A move has no `backup` yet; with `is_there`, no files are copied."""

    before: Volume
    after: Volume
    backup: VolumeBackup | None = None
    is_there: bool = False
    only: str = ""
    is_beside_backup: bool = False
    choices: tuple[VolumeBackup, ...] = Field(default=(), exclude=True)


def plan(settings: Settings, fleet: Sequence[Machine], request: Request) -> Plan:
    """Check a request against the machines and the repository. Raises MusterError."""
    placement = volumes.read(settings)
    before = placement.choose(request.name, request.source)
    target = _member(fleet, request.to) if request.to else holder_of(before, fleet)
    after = placement.destination(before, target.name, request.path or moved_folder(before, target))
    if after.path != before.path and not before.is_old_copy(target.name, after.path):
        volumes.refuse_system_folder(settings, after.path)
    if (only := inner_path(request.only or "")) and request.to:
        raise InvalidRequest("--only restores into the volume where it is.", remedy="Omit --to.")
    elsewhere = f"If it is dead: muster volume restore {before.name} --to MACHINE"
    folder = RemoteFolder(settings, target, after.path)
    state = _state(folder, elsewhere * (after == before))
    # Repeating a command must not overwrite what the job has written since.
    if request.to and after == before and state in {"used", "restored"}:
        if request.backup:
            raise InvalidRequest(f"The volume is already on {target.name}.", remedy="Omit --to.")
        return Plan(before=before, after=after, is_there=True)
    if after != before:
        _check_target(VolumeJobs(settings, fleet, before), target, after.path, state)
        require_fit(Cluster(settings, list(fleet)), before.name, target, is_move=request.is_move)
    repository = source_of(settings, before, request.backup)
    last = volume_status.read(settings).get(before.id, volume_status.Latest())
    is_beside = is_only_on(repository_of(settings), last.copied_to, target)
    planned = partial(Plan, before=before, after=after, is_beside_backup=is_beside)
    if not request.is_move:
        backup = repository.choose(before, request.backup)
        if only and backup.root:
            repository.contents(backup, only)  # stop no job for a misspelt path
        repository.check_restore(backup, folder, only)
        return planned(backup=backup, only=only, choices=tuple(repository.backups(before)))
    if after != before:
        repository.check_restore(None, folder)
    remedy = f"To use its newest backup: muster volume restore {before.name} --to {target.name}"
    if _state(RemoteFolder(settings, holder_of(before, fleet), before.path), remedy) == "missing":
        raise InvalidRequest(f"{before.path} is missing on {before.machine}.", remedy=remedy)
    return planned(is_there=after == before)


def source_of(settings: Settings, volume: Volume, backup: str | None = None) -> VolumeRepository:
    """Where to read a volume's backup: in the second repository if the first fails or lacks it."""
    wake_keepers(settings)
    repository = answering(settings, repository_of(settings))
    flawed = None
    for each in (repository, repository.swapped()) if repository.second else ():
        with suppress(BackupFailed):
            chosen = (source := VolumeRepository(settings, each)).choose(volume, backup)
            if backup or not chosen.flaw(datetime.now(UTC)):
                return source
            flawed = flawed or source
    return flawed or VolumeRepository(settings, repository)


def _check_target(jobs: VolumeJobs, target: Machine, path: str, state: str) -> None:
    if state == "used" and not jobs.volume.is_old_copy(target.name, path):
        raise InvalidRequest(
            f"{path} on {target.name} already has other files.",
            remedy="Choose another folder with --path, or move them away.",
        )
    if jobs.is_drained(target):
        raise InvalidRequest(
            f"{target.name} is drained, so no job could follow the volume.",
            remedy=f"Run: muster machine drain {target.name} --back",
        )


def restore_missing(settings: Settings, machine: Machine) -> list[Volume]:
    """Restore a machine's volumes whose folders are missing or empty; return those volumes.

    Needs neither Prefect nor the cluster: only the restored home, and SSH to the machine. Call
    `restore_missing(settings, machine)` before the cluster's playbook runs on the machine, because
    that gives Nomad only the volumes whose folders exist. Folders with files and volumes without a
    consistent backup are left alone, so it can be repeated. Raises MusterError.
    """
    restored = list[Volume]()
    with work.locked(settings):
        for volume in volumes.read(settings).on(machine.name):
            repository = source_of(settings, volume)
            folder = RemoteFolder(settings, machine, volume.path)
            # A disk that is not mounted has the files; a restore of the home must not wait for it.
            with suppress(SuspectFolder):
                is_lost = folder.state() in {"missing", "empty"}
                backups = best_first(
                    repository.backups(volume) if is_lost else (), datetime.now(UTC)
                )
                if backups and not backups[0].is_inconsistent:
                    repository.restore(backups[0], folder)
                    restored.append(volume)
    return restored


def _member(fleet: Sequence[Machine], name: str) -> Machine:
    members = {each.name: each for each in servers.members(fleet)}
    if name not in members:
        raise UnknownMachine(
            f"The cluster has no member {name[:100]!r}.",
            remedy=did_you_mean(name, members) or "See: muster cluster status",
        )
    return members[name]


def _state(folder: RemoteFolder, remedy: str) -> str:
    try:
        return folder.state()
    except Unreachable as error:
        error.remedy = remedy or error.remedy
        raise
