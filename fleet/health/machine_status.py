"""Derive a machine's health from its previous health and one check. Pure."""

from datetime import datetime, timedelta

from fleet.base.finding import Finding
from fleet.health.rule import apply
from fleet.health.rules import disks, filesystems, machine, recovery, resources, units
from fleet.health.rules.machine import Seen
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.counters import rates
from fleet.machines.readings.records import Downtime, Health, Refusal, Status
from fleet.machines.readings.smart import track_disks
from fleet.machines.readings.table import Readings
from fleet.machines.readings.trends import Trends

RULES = (
    *machine.RULES,
    *disks.RULES,
    *filesystems.RULES,
    *resources.RULES,
    *recovery.RULES,
    *units.RULES,
)
"""The rules of one machine. A rule can name the findings of those before it as causes."""
# A machine that boots refuses connections until its sshd has started.
_BOOT_SECONDS = 30
_SOON = timedelta(minutes=1)
# A check can take this much longer than the interval before its predecessor counts as stale.
_SLOW_CHECK_SECONDS = 60


def after_check(before: Health, check: Check, settings: Settings, name: str = "") -> Health:
    """The machine's health after this check."""
    answered = check.error is None
    current = before.as_of(check.at)
    failing_since = None
    if not answered:
        # Time during which nobody checked is no evidence of an outage.
        earlier = before.failing_since if current is before else None
        failing_since = min(earlier or check.at, check.at)
    downtime = _remaining_downtime(before, check)
    refusal = _refusal(before, check, settings)
    status: Status
    if failing_since is None:
        status = "online"
    elif downtime:
        status = "off"
    elif refusal and refusal.is_lasting:
        status = "unknown"
    elif refusal:
        status = current.status
    else:
        is_overdue = (check.at - failing_since).total_seconds() >= settings.offline_after
        status = "offline" if is_overdue or before.status == "offline" else current.status
    readings, trends = before.readings, before.trends
    if check.readings:
        trends = trends.after(readings, check.readings, check.at.timestamp())
        readings = _without_media(_merged(readings, check), trends)
    health = Health(
        status=status,
        since=before.since if status == before.status else failing_since or check.at,
        first_seen=check.at if answered and before.last_seen is None else before.first_seen,
        last_seen=check.at if answered else before.last_seen,
        failing_since=failing_since,
        valid_until=check.at + timedelta(seconds=settings.health_every + _SLOW_CHECK_SECONDS),
        detail=check.error or _missing_readings(readings),
        readings=readings,
        limits=before.limits,
        trends=trends,
        refusal=refusal,
        downtime=downtime,
        wake=before.wake,
        restarted_units=before.restarted_units,
    )
    return _with_findings(name, health, before, settings, check.at)


def needs_readings(health: Health, now: datetime) -> bool:
    """Whether the next check should take readings out of turn, to confirm or end a finding."""
    return (
        any(each.is_due(now + _SOON) for each in health.pending)
        or any(each.kind == "unit_failed" and each.causes for each in health.problems)
        or any((now - _SOON).timestamp() < each.last for each in health.trends.restarts.values())
    )


def seconds_on(before: Health, check: Check) -> float:
    """How long the machine is known to have been on since it was last seen."""
    if check.error or before.last_seen is None or before.as_of(check.at).status != "online":
        return 0.0
    return max(0.0, (check.at - before.last_seen).total_seconds())


def _remaining_downtime(before: Health, check: Check) -> Downtime | None:
    planned = before.downtime
    if planned is None:
        return None
    has_expired = check.at > planned.until
    if check.error:
        return None if has_expired and planned.kind == "reboot" else planned
    uptime = check.readings.uptime_seconds if check.readings else None
    if uptime is None:
        is_back = before.status == "off"
    else:  # one missed check before the shutdown must not end the plan
        is_back = uptime < (check.at - planned.at).total_seconds()
    return None if has_expired or is_back else planned


def _refusal(before: Health, check: Check, settings: Settings) -> Refusal | None:
    if check.refusal is None or check.refusal.is_lasting:
        return check.refusal
    since = (before.refusal or check.refusal).since
    wait = _BOOT_SECONDS if before.status in {"offline", "off"} else settings.offline_after
    is_lasting = (check.at - since).total_seconds() >= wait
    return check.refusal.model_copy(update={"since": since, "is_lasting": is_lasting})


def _without_media(readings: Readings, trends: Trends) -> Readings:
    """Leave out the read-only filesystems that were never meant to be writable."""
    if not any(each.read_only for each in readings.filesystems or ()):
        return readings
    fstab = readings.system.fstab if readings.system else {}
    wanted = {"/", *trends.usage, *(mount for mount, state in fstab.items() if state == "rw")}
    kept = tuple(each for each in readings.filesystems or () if each.mount in wanted)
    fullest = max((each.used_percent for each in kept), default=None)
    return readings.model_copy(update={"filesystems": kept, "disk_percent": fullest})


def _merged(before: Readings, check: Check) -> Readings:
    """Merge new readings. A failing disk stays failing while asleep or without SMART data."""
    if check.readings is None:
        return before
    smart = track_disks(before.smart, check.readings.smart, check.at)
    derived = _rates(before, check.readings, check.at)
    return check.readings.model_copy(update={"at": check.at, "smart": smart, **derived})


def _rates(before: Readings, new: Readings, now: datetime) -> dict[str, float | None]:
    """Nothing across a reboot: the new counters may have passed the old ones already."""
    if not (before.at and before.counters and new.counters):
        return {}
    seconds = (now - before.at).total_seconds()
    uptime = new.uptime_seconds
    if uptime is not None and uptime < max(seconds, before.uptime_seconds or 0):
        return {}
    return rates(before.counters, new.counters, seconds)


def _missing_readings(readings: Readings) -> str | None:
    if readings.load is not None:
        return None
    return "The node exporter does not answer. Run the playbook on this machine to install it."


def _with_findings(
    name: str, health: Health, before: Health, settings: Settings, now: datetime
) -> Health:
    """Apply the machine's rules. A new machine's warnings wait until its grace period is over."""
    # Only a machine that answers and is not shutting down can confirm a pending finding.
    can_confirm = health.failing_since is None and health.downtime is None
    earlier = (*before.problems, *(before.pending if can_confirm else ()))
    found = list[Finding]()
    seen = Seen(name, health, settings, earlier, found)
    for each in RULES:
        found += apply((each,), seen, earlier, now, machine=name)
    end = health.first_seen and health.first_seen + settings.scaled_wait(settings.grace_period)
    if end and now < end:
        found = [
            f.model_copy(update={"due": max(end, f.due or end)}) if f.severity == "warning" else f
            for f in found
        ]
    problems = tuple(each for each in found if each.is_due(now))
    pending = tuple(each for each in found if can_confirm and not each.is_due(now))
    return health.model_copy(update={"problems": problems, "pending": pending}) if found else health
