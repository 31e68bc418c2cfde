"""The preview of a volume's restore or move. Its flow looks again, under the lock."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass, replace
from typing import Any

from catalogue.applications.previews import older_version, placing
from catalogue.applications.previews.shared_folders import Placing
from catalogue.models.previews import pool_room
from catalogue.operation import Change, Cluster, refusal
from catalogue.restores import shown_time
from clients.backup_search import paths_in
from clients.cluster import volume_jobs
from clients.cluster.connection import on_nomad
from clients.cluster.nomad import Nomad
from clients.ssh.compose import Runner
from clients.ssh.shell import Shell
from clients.ssh.volume_paths import is_missing
from fleet.applications.compose import left_out
from fleet.backups import losses, named, volume_status
from fleet.backups.overview import BackupOverview, Listing, StoredBackup
from fleet.backups.repository import repository_of
from fleet.backups.volume_backups import inner_path
from fleet.backups.volume_history import History, deleted, deleted_among, history_of
from fleet.backups.volume_problems import is_only_on
from fleet.backups.volume_repositories import volume_ids
from fleet.base.messages import Text, paragraphs
from fleet.base.names import did_you_mean
from fleet.cluster import servers
from fleet.cluster.volumes import Placement, Volume, moved_folder, refuse_system_folder
from fleet.home.settings import Settings
from fleet.machines.data_disk import volume_folder
from fleet.machines.records import Machine
from standalone.base.errors import BackupFailed, InvalidRequest, MusterError


@dataclass(frozen=True)
class Wanted:
    volume: str
    source: str
    machine: str
    path: str
    backup: str = ""
    only: str = ""
    newer_images: bool = False
    is_move: bool = False
    """It takes the present files, not a backup."""


def history(
    state: BackupOverview, name: str, source: str, ids: Iterable[str] = ()
) -> tuple[Placement, History]:
    """`ids` are volumes with backups, besides the listing's. Raises InvalidRequest."""
    placement = Placement(moves=tuple(each.volume for each in state.volumes))
    if state.problem and not state.volumes:
        raise InvalidRequest(state.problem)
    ids = {*ids, *(each.volume for each in state.listing.backups if each.volume)}
    names = {each.name for each in (*placement.moves, *deleted_among(placement, ids))}
    if name not in names:
        error = refusal("restore-volume-unknown", volume=name[:200])
        error.remedy = did_you_mean(name, names)
        raise error
    return placement, history_of(placement, ids, name, source or None)


def chosen(state: BackupOverview, name: str, source: str) -> tuple[Placement, Volume]:
    """A volume that exists. Raises InvalidRequest."""
    placement, _ = history(state, name, source)
    return placement, placement.choose(name, source or None)


def revived(
    settings: Settings, placement: Placement, gone: Volume, target: Machine, path: str | None
) -> Volume:
    """A deleted volume in its new place. It keeps its id, and so its backups."""
    path = path or volume_folder(target, gone.name)
    refuse_system_folder(settings, path)
    placed = placement.destination(gone.model_copy(update={"machine": ""}), target.name, path)
    return placed.model_copy(update={"former": {}})


def change(cluster: Cluster, wanted: Wanted, plan: Callable[[], Any] | None) -> Change:
    """A command passes the flow's own `plan`, which wakes machines and opens the repository.

    Without it, the API's list of backups and the last health check stand in.
    """
    state, only = cluster.backups(), inner_path(wanted.only)
    ids = volume_ids(cluster.settings) if plan else ()
    placement, known = history(state, wanted.volume, wanted.source, ids)
    if not known.present:
        backup = _backup(cluster.settings, known, state.listing, wanted, plan)
        return _revival(cluster, placement, wanted, backup)
    before, after, target = _route(cluster, placement, known.present, wanted)
    if only and after != before:
        raise refusal("restore-volume-only-here")
    cluster.repository()
    pins: dict[str, Any] = {"source": before.machine, "machine": target.name}
    pins |= {"machine_id": target.id} | ({"only": only} if only else {})
    # With `to`, the flow spares files that have arrived meanwhile.
    if wanted.is_move or (plan and wanted.machine):
        pins["to"] = target.name
    notes = [Text("application-may-use-newer")] if wanted.newer_images else []
    if plan().is_there if plan else wanted.is_move and after == before:
        said = Text("restore-volume-is-there", volume=after.name, machine=target.name)
        return Change(paragraphs([said, *notes]), pins=pins | {"is_there": True})
    if backup := _backup(cluster.settings, known, state.listing, wanted, plan):
        pins |= {"backup": backup.id, "time": shown_time(cluster.settings, backup.time)}
        notes += _about(cluster.settings, before, backup, only)
    if not plan:
        _require_online(cluster, before, target, is_move=wanted.is_move)
    shell = Shell(cluster.settings, target, is_preview=True)
    if only and plan:
        pins["only"] = plan().only
    shown, is_gone = _look_up(shell, before, only, plan) if only else ("", False)
    if is_gone:
        said = Text("restore-volume-brings-back", shown=shown, time=pins["time"])
        return Change(paragraphs([said, *notes]), pins=pins | {"if_missing": True})
    keys = ["replaces-only" if only else "replaces", "keeps"]
    if after != before:
        pins |= {"to": target.name, "path": after.path, "machines": [before.machine]}
        keys = ["moves", "leaves"] if backup else ["present-files"]
        keys += ["beside-backup"] if _is_beside_backup(cluster, before, target) else []
        size = backup.size if backup else None
        notes += placing.notes_on_arrival(cluster, after.name, target, size)
    shared = Placing.of(
        cluster.settings, before, target.name, only=pins.get("only", ""), is_move=not backup
    )
    shared = replace(shared, lacking=backup.left_out if backup else None)
    notes += pool_room.notes(cluster, shared.names if after != before else (), target.name)
    jobs = _jobs(cluster, before.machine, shared.names)
    words = pins | {"path": after.path, "old_path": before.path}
    words["shown"] = shown if shown.startswith("/") else f"{after.path}/{pins.get('only')}"
    words |= {"count": len(jobs), "jobs": ", ".join(jobs)}
    lines = [Text(f"restore-volume-{key}", **words) for key in keys]
    lines.append(Text("move-volume-jobs" if wanted.is_move else "restore-volume-jobs", **words))
    disturbs = shared.disturbances(jobs)
    own = disturbs.pop(before.machine)
    return Change(paragraphs([*lines, *shared.lines(), *notes]), own, pins=pins, others=disturbs)


def _require_online(cluster: Cluster, volume: Volume, target: Machine, *, is_move: bool) -> None:
    online = {each.name for each in cluster.fleet if each.health.status not in {"off", "offline"}}
    if is_move and volume.machine not in online:
        raise refusal("move-volume-source-down", machine=volume.machine, volume=volume.name)
    if target.name not in online:
        key = "move-volume-target-down" if is_move else "restore-volume-machine-down"
        raise refusal(key, machine=target.name)


def _jobs(cluster: Cluster, machine: str, names: Iterable[str]) -> list[str]:
    def read(nomad: Nomad) -> list[volume_jobs.Mount]:
        return [each for name in names for each in volume_jobs.mounts(nomad, machine, name)]

    return sorted({m.job for m in asyncio.run(on_nomad(cluster.settings, cluster.fleet, read))})


def _about(settings: Settings, volume: Volume, backup: Any, only: str) -> Iterable[Text]:
    if backup.volume != volume.id:
        return [Text("restore-volume-of-deleted", volume=volume.name)]
    return () if only else older_version.notes(settings, volume.name, backup.time)


def _look_up(
    shell: Shell, volume: Volume, only: str, plan: Callable[[], Any] | None
) -> tuple[str, bool]:
    """The path as the application sees it, and whether the machine says that it is missing."""
    if plan:
        return plan().shown, plan().is_missing
    with suppress(MusterError):
        shown = paths_in(Runner(shell).release(volume.path)).in_container(only) or only
        return shown, is_missing(shell, volume.path, only)
    return only, False


def _revival(cluster: Cluster, placement: Placement, wanted: Wanted, backup: Any) -> Change:
    """No job uses a deleted volume, so nothing is disturbed."""
    gone = deleted(backup.volume)
    if wanted.only:
        raise refusal("restore-volume-deleted-only", volume=gone.name)
    target = _target(cluster, gone, wanted)
    if not servers.members([target]):
        raise refusal("restore-volume-no-member", machine=target.name)
    volume = revived(cluster.settings, placement, gone, target, wanted.path)
    pins = {"source": gone.origin, "machine": target.name, "machine_id": target.id}
    pins |= {"to": target.name, "path": volume.path, "backup": backup.id}
    pins |= {"time": shown_time(cluster.settings, backup.time)}
    lines = [Text("restore-volume-revives", volume=gone.name, **pins)]
    lines += left_out.lines("starts-empty", gone.name, backup.left_out, target=target.name)
    return Change(paragraphs([*lines, Text("restore-volume-deploy-again")]), pins=pins)


def _target(cluster: Cluster, volume: Volume, wanted: Wanted) -> Machine:
    if not wanted.machine and all(each.name != volume.machine for each in cluster.fleet):
        raise refusal("restore-volume-retired", volume=volume.name, machine=volume.machine)
    return cluster.named(wanted.machine or volume.machine)


def _route(
    cluster: Cluster, placement: Placement, before: Volume, wanted: Wanted
) -> tuple[Volume, Volume, Machine]:
    """The volume as it is and as it will be, and its machine then."""
    target = _target(cluster, before, wanted)
    if target.name != before.machine and not servers.members([target]):
        raise refusal("restore-volume-no-member", machine=target.name)
    after = placement.destination(before, target.name, wanted.path or moved_folder(before, target))
    if after.path != before.path and not before.is_old_copy(target.name, after.path):
        refuse_system_folder(cluster.settings, after.path)
    return before, after, target


def _backup(
    settings: Settings,
    known: History,
    listing: Listing,
    wanted: Wanted,
    plan: Callable[[], Any] | None,
) -> Any:
    """The backup to restore, or None for a move. A deleted volume has no files to move."""
    if not wanted.is_move:
        backup = plan().backup if plan else _listed(known, listing, wanted)
        named.keep(settings, backup)
        return backup
    if not known.present:
        raise refusal("restore-volume-unknown", volume=wanted.volume[:200])
    return None


def _listed(known: History, listing: Listing, request: Wanted) -> StoredBackup:
    wanted = request.backup
    # A backup that was listed before will do: the flow wakes a backup machine that sleeps.
    if listing.error and all(each.id != wanted for each in listing.backups):
        raise InvalidRequest(listing.error)
    if listing.read_at is None:
        raise refusal("backup-still-reading")
    for each in listing.backups:
        if each.volume in (known.ids if wanted else known.default) and wanted in {"", each.id}:
            return each
    key = "restore-volume-unknown-backup" if wanted else "restore-volume-no-backup"
    raise refusal(key, volume=request.volume, backup=wanted)


def _is_beside_backup(cluster: Cluster, volume: Volume, machine: Machine) -> bool:
    settings = cluster.settings
    with suppress(BackupFailed):  # an agent on another computer has no kit
        last = volume_status.read(settings).get(volume.id, volume_status.Latest())
        lost = losses.dead(settings, cluster.fleet)
        return is_only_on(repository_of(settings), last.copied_to, machine, lost)
    return False
