"""The preview of a volume's restore or move. Its flow looks again, under the lock."""

import asyncio
from collections.abc import Callable, Iterable
from contextlib import suppress
from dataclasses import dataclass
from functools import partial
from typing import Any

from catalogue.operation import Change, Cluster, Disturbance, refusal
from catalogue.restores import shown_time
from clients.cluster import volume_jobs
from clients.cluster.connection import on_nomad
from fleet.backup import volume_status
from fleet.backup.overview import BackupOverview, Listing, StoredBackup
from fleet.backup.repository import repository_of
from fleet.backup.volume_backups import inner_path
from fleet.backup.volume_problems import is_only_on
from fleet.cluster import servers
from fleet.cluster.volumes import Placement, Volume, refuse_system_folder
from fleet.compose import records
from fleet.compose.privileges import machine_bound
from fleet.data_disk import moved_folder
from fleet.errors import BackupFailed, InvalidRequest
from fleet.messages import Text, paragraphs
from fleet.models import Machine
from fleet.names import did_you_mean
from fleet.settings import Settings


@dataclass(frozen=True)
class Wanted:
    volume: str
    source: str
    machine: str
    path: str
    backup: str = ""
    only: str = ""
    newer_images: bool = False


def chosen(state: BackupOverview, name: str, source: str) -> tuple[Placement, Volume]:
    """Raises InvalidRequest."""
    placement = Placement(moves=tuple(each.volume for each in state.volumes))
    if state.problem and not state.volumes:
        raise InvalidRequest(state.problem)
    if name not in (names := {each.name for each in placement.moves}):
        error = refusal("restore-volume-unknown", volume=name[:200])
        error.remedy = did_you_mean(name, names)
        raise error
    return placement, placement.choose(name, source or None)


def change(cluster: Cluster, wanted: Wanted, plan: Callable[[], Any] | None) -> Change:
    """A command passes the flow's own `plan`, which wakes machines and opens the repository.

    Without it, the API's list of backups and the last health check stand in.
    """
    state, only = cluster.backups(), inner_path(wanted.only)
    before, after, target = _route(cluster, state, wanted)
    if only and after != before:
        raise refusal("restore-volume-only-here")
    cluster.repository()
    pins: dict[str, Any] = {"source": before.machine, "machine": target.name}
    pins |= {"machine_id": target.id} | ({"only": only} if only else {})
    if plan and wanted.machine:  # with `to`, the flow spares files that have arrived meanwhile
        pins["to"] = target.name
    notes = [Text("application-may-use-newer")] * wanted.newer_images
    if plan and plan().is_there:
        said = Text("restore-volume-is-there", volume=after.name, machine=target.name)
        return Change(paragraphs([said, *notes]), pins=pins | {"is_there": True})
    if backup := plan().backup if plan else _listed(before, state.listing, wanted.backup):
        pins |= {"backup": backup.id, "time": shown_time(cluster.settings, backup.time)}
    if not plan and target.health.status in {"off", "offline"}:
        raise refusal("restore-volume-machine-down", machine=target.name)
    keys = ["replaces-only" if only else "replaces", "keeps"]
    if after != before:
        pins |= {"to": target.name, "path": after.path, "machines": [before.machine]}
        keys = ["moves", "leaves"] if backup else ["present-files"]
        keys += ["beside-backup"] * _is_beside_backup(cluster.settings, before, target)
    read = partial(volume_jobs.mounts, machine=before.machine, volume=before.name)
    jobs = sorted({m.job for m in asyncio.run(on_nomad(cluster.settings, cluster.fleet, read))})
    words = pins | {"path": after.path, "old_path": before.path}
    words |= {"count": len(jobs), "jobs": ", ".join(jobs)}
    return Change(
        paragraphs([Text(f"restore-volume-{key}", **words) for key in (*keys, "jobs")] + notes),
        disturbance(cluster.settings, before, after, jobs),
        pins=pins,
    )


def disturbance(
    settings: Settings, before: Volume, after: Volume, jobs: Iterable[str]
) -> Disturbance:
    """The jobs stop, and an application that changes machines leaves its outside data behind."""
    record = before.machine != after.machine and records.read(settings.home, before.name)
    left = machine_bound(record.present.application.config) if record else ()
    return Disturbance(interrupts=tuple(jobs), abandons=left, machine=before.machine)


def _route(
    cluster: Cluster, state: BackupOverview, wanted: Wanted
) -> tuple[Volume, Volume, Machine]:
    """The volume as it is and as it will be, and its machine then."""
    placement, before = chosen(state, wanted.volume, wanted.source)
    if not wanted.machine and all(each.name != before.machine for each in cluster.fleet):
        raise refusal("restore-volume-retired", volume=before.name, machine=before.machine)
    target = cluster.named(wanted.machine or before.machine)
    if target.name != before.machine and not servers.members([target]):
        raise refusal("restore-volume-no-member", machine=target.name)
    after = placement.destination(before, target.name, wanted.path or moved_folder(before, target))
    if after.path != before.path and not before.is_old_copy(target.name, after.path):
        refuse_system_folder(cluster.settings, after.path)
    return before, after, target


def _listed(volume: Volume, listing: Listing, wanted: str) -> StoredBackup:
    # A backup that was listed before will do: the flow wakes a backup machine that sleeps.
    if listing.error and all(each.id != wanted for each in listing.backups):
        raise InvalidRequest(listing.error)
    if listing.read_at is None:
        raise refusal("backup-still-reading")
    for each in listing.backups:
        if each.volume == volume.id and wanted in {"", each.id}:
            return each
    key = "restore-volume-unknown-backup" if wanted else "restore-volume-no-backup"
    raise refusal(key, volume=volume.name, backup=wanted)


def _is_beside_backup(settings: Settings, volume: Volume, machine: Machine) -> bool:
    with suppress(BackupFailed):  # an agent on another computer has no kit
        last = volume_status.read(settings).get(volume.id, volume_status.Latest())
        return is_only_on(repository_of(settings), last.copied_to, machine)
    return False
