"""Plan the restore of a host volume, and restore those of a machine with a new disk."""

from collections.abc import Sequence
from contextlib import suppress
from datetime import UTC, datetime
from functools import partial
from typing import Any

from pydantic import Field

from catalogue.applications.previews.placing import require_fit
from catalogue.backups.previews.volume_placing import revived
from catalogue.operation import Cluster, refusal
from clients.backup_search import BackupSearch, hints_to_others, release_in
from clients.ssh import volume_paths
from clients.ssh.shell import Shell
from fleet.applications import records, sharing
from fleet.backups import folder_users, losses, volume_status
from fleet.backups.choice import best_first
from fleet.backups.repository import repository_of
from fleet.backups.volume_backups import SuspectFolder, VolumeBackup, inner_path
from fleet.backups.volume_history import History, history_of
from fleet.backups.volume_problems import is_only_on
from fleet.backups.volume_repositories import volume_ids
from fleet.base.frozen import Frozen
from fleet.base.names import did_you_mean
from fleet.cluster import servers, volumes
from fleet.cluster.volumes import Volume, moved_folder
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed, InvalidRequest, UnknownMachine, Unreachable
from standalone.base.remote_text import sanitize
from tasks.backups import work
from tasks.backups.save_volumes import holder_of
from tasks.backups.volumes import shared
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.jobs import VolumeJobs
from tasks.backups.volumes.repository import VolumeRepository
from tasks.backups.waking import wake_keepers


class Request(Frozen):
    """The arguments of `muster volume restore`, or with `is_move` of `muster volume move`."""

    name: str
    source: str | None = None
    to: str | None = None
    path: str | None = None
    backup: str | None = None
    only: str | None = None
    is_move: bool = False
    along: tuple[str, ...] = ()
    """Applications that share its folders, and go to the same machine."""


class Plan(Frozen):
    """What a request will do. A move has no `backup` yet; with `is_there`, no files are copied."""

    before: Volume
    after: Volume
    backup: VolumeBackup | None = None
    is_there: bool = False
    only: str = ""
    shown: str = ""
    """`only`, as the application sees it."""
    is_missing: bool = False
    """The machine has nothing at `only`."""
    is_deleted: bool = False
    """The volume has no record, and `before` is already its new place."""
    is_beside_backup: bool = False
    choices: tuple[VolumeBackup, ...] = Field(default=(), exclude=True)
    along: tuple[Plan, ...] = ()


def plan(settings: Settings, fleet: Sequence[Machine], request: Request) -> Plan:
    """Check a request against the machines and the repository. Raises MusterError."""
    along = sharing.companions(folder_users.read(settings), request.name) if request.is_move else ()
    names, plans = (request.name, *(along or request.along)), list[Plan]()
    for name in names:
        other = Request(name=name, to=request.to, is_move=request.is_move)
        own = request if name == request.name else other
        plans.append(_plan_one(settings, fleet, own, [x for x in names if x != name]))
    return plans[0].model_copy(update={"along": tuple(plans[1:])})


def _plan_one(
    settings: Settings, fleet: Sequence[Machine], request: Request, along: Sequence[str]
) -> Plan:
    placement = volumes.read(settings)
    history = history_of(placement, volume_ids(settings), request.name, request.source)
    if not (history.present or request.is_move):
        return _plan_revival(settings, fleet, history, request)
    before = None if request.is_move else history.present
    before = before or placement.choose(request.name, request.source)
    target = _member(fleet, request.to) if request.to else holder_of(before, fleet)
    after = placement.destination(before, target.name, request.path or moved_folder(before, target))
    if after.path != before.path and not before.is_old_copy(target.name, after.path):
        volumes.refuse_system_folder(settings, after.path)
    if inner_path(request.only or "") and request.to:
        raise InvalidRequest("--only restores into the volume where it is.", remedy="Omit --to.")
    elsewhere = f"If it is dead: muster volume restore {before.name} --to MACHINE"
    folder = RemoteFolder(settings, target, after.path)
    state = _state(folder, elsewhere if after == before else "")
    # Repeating a command must not overwrite what the job has written since.
    if request.to and after == before and state in {"used", "restored"}:
        if request.backup or before.id not in history.default:
            raise InvalidRequest(f"The volume is already on {target.name}.", remedy="Omit --to.")
        return Plan(before=before, after=after, is_there=True)
    if after != before:
        _check_target(VolumeJobs(settings, fleet, before), target, after.path, state)
        cluster = Cluster(settings, list(fleet))
        require_fit(cluster, before.name, target, is_move=request.is_move, along=along)
        shared.require_room(before, folder, along)
    last = volume_status.read(settings).get(before.id, volume_status.Latest())
    lost = losses.dead(settings, fleet)
    is_beside = is_only_on(repository_of(settings), last.copied_to, target, lost)
    planned = partial(Plan, before=before, after=after, is_beside_backup=is_beside)
    if not request.is_move:
        return planned(**_plan_restore(history, request, folder))
    repository = source_of(settings, before)
    if after != before:
        repository.check_restore(None, folder)
    remedy = f"To use its newest backup: muster volume restore {before.name} --to {target.name}"
    if _state(RemoteFolder(settings, holder_of(before, fleet), before.path), remedy) == "missing":
        raise InvalidRequest(f"{before.path} is missing on {before.machine}.", remedy=remedy)
    return planned(is_there=after == before)


def _plan_restore(history: History, request: Request, folder: RemoteFolder) -> dict[str, Any]:
    """The plan's fields for its backup: with `only`, the newest that has that file."""
    settings, typed = folder.settings, (request.only or "").removeprefix(f"{request.name}:")
    is_part = bool(inner_path(typed))
    repository, backups = readable(settings, history, request.backup, with_others=is_part)
    backup, found = backups[0], dict[str, Any]()
    if is_part:
        try:
            entry, is_guess = BackupSearch(settings, repository, backups).one(typed)
        except InvalidRequest as error:
            error.remedy = "\n".join([error.remedy, *hints_to_others(settings, request.name)])
            raise
        backup = next(each for each in backups if each.id == entry.backup)
        shown = sanitize(entry.shown, 4096)
        is_missing = volume_paths.is_missing(
            Shell(settings, folder.machine), folder.path, entry.path
        )
        if is_guess and not is_missing:  # a misspelt path must not replace another file
            raise refusal("restore-volume-guess-exists", text=typed, path=shown)
        found = {"only": entry.path, "shown": shown, "is_missing": is_missing}
    elif history.is_deleted(backup.volume):
        is_application = records.read(settings.home, request.name)
        if is_application and not release_in(repository, backup):
            raise refusal("restore-volume-no-application", backup=backup.id, volume=request.name)
    repository.check_restore(backup, folder, str(found.get("only", "")))
    return found | {"backup": backup, "choices": tuple(repository.backups(backup.volume))}


def _plan_revival(
    settings: Settings, fleet: Sequence[Machine], history: History, request: Request
) -> Plan:
    if request.only:
        raise refusal("restore-volume-deleted-only", volume=request.name)
    repository, (backup, *_) = readable(settings, history, request.backup)
    gone = history.volume(backup.volume)
    target = _member(fleet, request.to) if request.to else holder_of(gone, fleet)
    volume = revived(settings, volumes.read(settings), gone, target, request.path)
    folder = RemoteFolder(settings, target, volume.path)
    _check_target(VolumeJobs(settings, fleet, volume), target, volume.path, folder.state())
    repository.check_restore(backup, folder)
    choices = tuple(repository.backups(backup.volume))
    return Plan(before=volume, after=volume, backup=backup, is_deleted=True, choices=choices)


def readable(
    settings: Settings, history: History, wanted: str | None = None, *, with_others: bool = False
) -> tuple[VolumeRepository, list[VolumeBackup]]:
    """The backup with the id `wanted`, or else all, best first; and a repository to read them in.

    Raises BackupFailed without any.
    """
    errors, now = list[BackupFailed](), datetime.now(UTC)
    for volume in map(history.volume, history.ids if wanted or with_others else history.default):
        try:
            repository = source_of(settings, volume, wanted)
            chosen = repository.choose(volume, wanted)
        except BackupFailed as error:
            errors.append(error)
            continue
        if wanted:
            return repository, [chosen]
        groups = (history.default, history.others if with_others else ())
        found = ([b for each in group for b in repository.backups(each)] for group in groups)
        return repository, [each for group in found for each in best_first(group, now)]
    raise errors[0]


def source_of(settings: Settings, volume: Volume, backup: str | None = None) -> VolumeRepository:
    """Where to read a volume's backup: in the repository that has it, or has the best one."""
    wake_keepers(settings)
    return VolumeRepository.holding(settings, volume, backup)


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
    with work.urgently(settings):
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
                    route = sharing.route(folder_users.read(settings), volume.name, machine.name)
                    shared.restore(repository, backups[0], folder, shared.if_lost(folder, route))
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
