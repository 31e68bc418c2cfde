"""Decide when backups need attention. The keys are those of `fleet.health.alerts.REMEDIES`."""

import ipaddress
from collections.abc import Iterable, Sequence
from datetime import datetime, timedelta

from sqlalchemy.orm import Session

from fleet.backup import recovery, repository, status, volume_status
from fleet.cluster import volumes
from fleet.errors import SetupFailed
from fleet.health.models import Health
from fleet.registry import machines
from fleet.registry.health import addresses_of_machines_older_than
from fleet.settings import Settings

MAX_AGE = timedelta(days=2)
_TIMER = "muster-backup.service"
_FAILED = {
    "backup": ("backup_failed", "The last backup failed"),
    "check": ("backup_unreadable", "The check of the newest backup failed"),
}


def find(
    settings: Settings, session: Session, fleet: Iterable[Health], now: datetime
) -> dict[str, str]:
    """The text of each present problem, by its kind."""
    addresses = addresses_of_machines_older_than(session, now - MAX_AGE)
    found = decide(
        status.read(settings.home) if repository.is_configured(settings) else status.Status(),
        needs_copy=settings.backup_reminder and is_real(addresses, settings.lab_subnet),
        failed_units=[unit for each in fleet for unit in each.readings.failed_units or ()],
        now=now,
    )
    if recovery.is_stalled(settings):
        found["backup_restore_unfinished"] = "A restore is unfinished, so no backup is made"
    return found | _of_volumes(settings, session, now)


def _of_volumes(settings: Settings, session: Session, now: datetime) -> dict[str, str]:
    if not (repository.is_configured(settings) and (latest := volume_status.read(settings))):
        return {}
    names = {machine.name for machine in machines.listing(session)}
    try:
        known = [each for each in volumes.read(settings).volumes if each.machine in names]
    except SetupFailed as error:  # must not stop the other notifications
        return {"volume_backup_failed": error.detail}
    return volume_status.problems(known, latest, now, MAX_AGE)


def decide(
    latest: status.Status, *, needs_copy: bool, failed_units: Sequence[str], now: datetime
) -> dict[str, str]:
    """The problems with this status. Pure."""
    found = {
        kind: f"{text}: {latest.failures[work].rstrip('.')}"
        for work, (kind, text) in _FAILED.items()
        if work in latest.failures
    }
    if latest.saved_at and now - latest.saved_at > MAX_AGE:
        found["backup_old"] = f"The newest backup is from {latest.saved_at:%F}, over two days ago"
    if needs_copy and not latest.is_on_second_disk:
        found["backup_missing"] = "The key to your machines has no backup on a second disk"
    if _TIMER in failed_units:
        found["backup_timer_failed"] = "The control node's backup timer failed"
    return found


def is_real(addresses: Iterable[str], lab_subnet: str) -> bool:
    """Whether any address is that of a machine outside of the laboratory. Pure."""
    try:
        laboratory = ipaddress.ip_network(lab_subnet)
    except ValueError:  # then there is no laboratory
        laboratory = ()
    return any(ipaddress.ip_address(address) not in laboratory for address in addresses)
