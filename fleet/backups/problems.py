"""Decide when backups need attention."""

from collections.abc import Iterator, Sequence
from contextlib import suppress
from datetime import datetime, timedelta

from sqlalchemy.orm import Session

from fleet.backups import kit_copy, places, recovery, repository, status, volume_status
from fleet.backups.choice import is_future
from fleet.backups.repository import Repository
from fleet.backups.volume_status import Latest
from fleet.base.finding import Finding, id_of
from fleet.base.host.addresses import is_real
from fleet.cluster import standby_report, volumes
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines.readings.records import Watched
from fleet.machines.registry import machines
from fleet.machines.registry.health import addresses_of_machines_older_than
from standalone.base.errors import BackupFailed, SetupFailed

MAX_AGE = timedelta(days=2)
_FAILED = {
    "backup": "backup_failed",
    "check": "backup_unreadable",
    "copy": "backup_copy_failed",
    "second_check": "backup_copy_unreadable",
}


def find(
    settings: Settings, session: Session, fleet: Sequence[Watched], now: datetime
) -> list[Finding]:
    """The problems of the home's and the volumes' backups."""
    addresses = addresses_of_machines_older_than(session, now - MAX_AGE)
    latest = status.read(settings.home) if repository.is_configured(settings) else status.Status()
    found = decide(
        latest,
        needs_copy=settings.backup_reminder and is_real(addresses, settings.lab_subnet),
        now=now,
    )
    with suppress(BackupFailed):  # then the backup fails, which has its own item
        if latest.saved_at and kit_copy.is_due(settings):
            is_copied = standby_report.has_copy(settings)
            severity, values = "warning" if is_copied else "critical", {"standby": int(is_copied)}
            found.append(Finding(kind="kit_missing", severity=severity, values=values))
    if recovery.is_stalled(settings):
        found.append(Finding(kind="backup_restore_unfinished"))
    of_volumes = _of_volumes(settings, session, {each.name for each in fleet}, now)
    damage = {"causes": tuple(e.id for e in of_volumes if e.kind == "volume_backup_damaged")}
    found = [e.model_copy(update=damage) if e.kind == _FAILED["check"] else e for e in found]
    return [_with_keeper(settings, session, each) for each in found] + of_volumes


def _with_keeper(settings: Settings, session: Session, finding: Finding) -> Finding:
    """A second repository's failure follows from the item of a machine that is off."""
    if finding.kind not in {_FAILED["copy"], _FAILED["second_check"]}:
        return finding
    with suppress(BackupFailed):
        for each in repository.repository_of(settings).both:
            if repository.is_off(repository.host_of(each)) in f"{finding.values['reason']}.":
                keepers = (m for m in machines.listing(session) if repository.is_on(each, m))
                causes = tuple(id_of("offline", machine.name) for machine in keepers)
                return finding.model_copy(update={"causes": causes})
    return finding


def _of_volumes(
    settings: Settings, session: Session, names: set[str], now: datetime
) -> list[Finding]:
    try:
        if not (repository.is_configured(settings) and (latest := volume_status.read(settings))):
            return []
        known = [each for each in volumes.read(settings).volumes if each.machine in names]
    except SetupFailed as error:  # must not stop the other notifications
        return [Finding(kind="volume_backup_failed", values={"reason": str(error).rstrip(".")})]
    wanted = [each for each in known if volume_status.is_wanted(settings, each)]
    found = volume_status.problems(wanted, latest, now, MAX_AGE)
    with suppress(BackupFailed):  # then the backup fails, which has its own item
        kit = repository.repository_of(settings)
        for each in wanted:
            if (last := latest.get(each.id)) and (last.saved_at or last.saved_in):
                found += _beside_its_backup(settings, session, kit, each, last)
    return found


def _beside_its_backup(
    settings: Settings, session: Session, kit: Repository, volume: Volume, last: Latest
) -> Iterator[Finding]:
    """A finding if all its backups are on its own disk, not counting those on dead machines."""
    machine = machines.get(session, volume.machine)
    holders = kit.both if last.copied_to in {each.name for each in kit.both} else (kit,)
    disk = places.disk_of(machine, volume.path)
    apart = [each for each in holders if not places.dies_with(each, machine, disk)]
    if len(apart) == len(holders):
        return
    fleet = machines.listing(session) if apart else []
    if not any(each.folder or places.is_there(settings, each, fleet) for each in apart):
        dead = (m for m in fleet if any(repository.is_on(each, m) for each in apart))
        causes = tuple(id_of("offline", each.name) for each in dead)
        kind = "volume_backup_same_machine"
        yield Finding(kind=kind, machine=volume.machine, subject=volume.name, causes=causes)


def decide(latest: status.Status, *, needs_copy: bool, now: datetime) -> list[Finding]:
    """The problems with this status. Pure."""
    found = [
        Finding(kind=kind, values={"reason": latest.failures[work].rstrip(".")})
        for work, kind in _FAILED.items()
        if work in latest.failures
    ]
    if (at := latest.saved_at) and now - at > MAX_AGE:
        values = {"day": f"{at:%F}"}
        causes = ("backup_failed", "backup_restore_unfinished")
        found.append(Finding(kind="backup_old", values=values, since=at + MAX_AGE, causes=causes))
    if is_future(at, now):
        found.append(Finding(kind="backup_future", values={"day": f"{at:%F}"}))
    if needs_copy and not latest.is_on_second_disk:
        found.append(Finding(kind="backup_missing"))
    return found
