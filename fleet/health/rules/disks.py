"""Rules for one machine's disks. A finding's subject is the disk's id. Pure."""

from collections.abc import Iterator

from fleet.base.finding import Finding, id_of
from fleet.health.rule import Before, known, rule
from fleet.health.rules.machine import Seen
from fleet.machines.readings.smart import SmartDisk

WORN_PERCENT = 90
# By Scrutiny's table of Backblaze's data, over a third of such drives fail within a year.
_MANY_REALLOCATED = 70
_SPARE_MARGIN = 10
_COOLED_BY = 5
# Disks can appear late during a boot.
_BOOT_SECONDS = 60
_TWO_QUERIES_SECONDS = 90
# One disk is one item: each of these kinds is the cause of all later ones.
_KINDS = (
    "disk_gone",
    "disk_failing",
    "disk_bad_sectors",
    "disk_degrading",
    "disk_worn",
    "disk_unreadable",
    "disk_hot",
)
_EVIDENCE = ("pending", "uncorrectable", "reallocated", "errors", "wear_percent", "spare_percent")


@rule("critical")
def disk_gone(seen: Seen, before: Before) -> Iterator[Finding]:
    """An internal or damaged disk has vanished; until it is back, replaced or forgotten."""
    uptime = seen.health.readings.uptime_seconds
    is_booting = uptime is not None and uptime < _BOOT_SECONDS
    for disk in known(seen.health.readings.smart):
        if disk.state == "gone" and (not is_booting or _earlier(disk, before)):
            yield _finding("disk_gone", seen, disk)


@rule("critical")
def disk_failing(seen: Seen, _: Before) -> Iterator[Finding]:
    """A disk's SMART self-assessment fails, other than for heat; until it passes."""
    for disk in known(seen.health.readings.smart):
        if disk.health == "failing":
            yield _finding("disk_failing", seen, disk)


@rule("warning")
def disk_bad_sectors(seen: Seen, _: Before) -> Iterator[Finding]:
    """A disk has pending or uncorrectable sectors; until it reports none."""
    for disk in known(seen.health.readings.smart):
        if disk.bad_sectors:
            yield _finding("disk_bad_sectors", seen, disk, count=disk.bad_sectors)


@rule("warning")
def disk_degrading(seen: Seen, _: Before) -> Iterator[Finding]:
    """A disk's reallocated sectors, grown defects or errors rise; until a week without more."""
    for disk in known(seen.health.readings.smart):
        if disk.grown:
            yield _finding("disk_degrading", seen, disk, count=disk.grown)


@rule("warning")
def disk_worn(seen: Seen, _: Before) -> Iterator[Finding]:
    """A disk is 90 % worn, low on spare, or has over 70 reallocated sectors; until replaced."""
    for disk in known(seen.health.readings.smart):
        spare, least = disk.spare_percent, disk.spare_threshold
        if disk.wear_percent and disk.wear_percent >= WORN_PERCENT:
            yield _finding("disk_worn", seen, disk, what="wear", percent=disk.wear_percent)
        # Some drives' threshold is as high as 99 %.
        elif least and spare is not None and spare <= min(least + _SPARE_MARGIN, 99):
            yield _finding("disk_worn", seen, disk, what="spare", percent=spare)
        elif disk.reallocated and disk.reallocated > _MANY_REALLOCATED:
            yield _finding("disk_worn", seen, disk, what="sectors", count=disk.reallocated)


@rule("warning")
def disk_unreadable(seen: Seen, before: Before) -> Iterator[Finding]:
    """An internal disk hangs on SMART queries, or no longer answers them; until it answers."""
    for disk in known(seen.health.readings.smart):
        is_mute = disk.state == "hung" or (disk.state == "silent" and disk.health != "unknown")
        if is_mute and not disk.external and _has_lasted(seen, disk):
            yield _finding("disk_unreadable", seen, disk)
        elif disk.state != "read":
            yield from _earlier(disk, before)


@rule("warning")
def disk_hot(seen: Seen, before: Before) -> Iterator[Finding]:
    """A disk has reached its temperature limit; until it is 5 °C below it, or spins down."""
    for disk in known(seen.health.readings.smart):
        earlier = _earlier(disk, before)
        limit = disk.celsius_limit and disk.celsius_limit - _COOLED_BY * len(earlier)
        if disk.heat_warning or (limit and disk.celsius and disk.celsius >= limit):
            yield _finding("disk_hot", seen, disk, celsius=disk.celsius or 0)
        elif disk.celsius is None and disk.state not in {"read", "asleep"}:
            yield from earlier


@rule("warning")
def disks_unwatched(seen: Seen, before: Before) -> Iterator[Finding]:
    """The machine's SMART collector has stopped; until it reports again."""
    known(seen.health.readings.load)  # the owner can turn all readings off
    if any(
        disk.state in {"stale", "waiting"} and (before or _has_lasted(seen, disk))
        for disk in known(seen.health.readings.smart)
        if disk.external is not None
    ):
        yield Finding(causes=(id_of("unit_failed", seen.name, "muster-disks.service"),))


def _finding(kind: str, seen: Seen, disk: SmartDisk, **values: str | int) -> Finding:
    label = " ".join(filter(None, (disk.model, disk.serial)))
    counts = {key: getattr(disk, key) for key in _EVIDENCE}
    return Finding(
        subject=disk.key,
        values={"disk": f"{disk.device} ({label})" if label else disk.device, **values},
        evidence=", ".join(f"{key}={count}" for key, count in counts.items() if count is not None),
        causes=tuple(id_of(each, seen.name, disk.key) for each in _KINDS[: _KINDS.index(kind)]),
    )


def _earlier(disk: SmartDisk, before: Before) -> Before:
    return [each for each in before if each.subject == disk.key]


def _has_lasted(seen: Seen, disk: SmartDisk) -> bool:
    """Measured between readings, because a rule's hold also runs while the machine is off."""
    at, since, uptime = (
        seen.health.readings.at,
        disk.state_since,
        seen.health.readings.uptime_seconds,
    )
    seconds = (at - since).total_seconds() if at and since else 0
    return min(seconds, seconds if uptime is None else uptime) >= _TWO_QUERIES_SECONDS


RULES = (
    disk_gone,
    disk_failing,
    disk_bad_sectors,
    disk_degrading,
    disk_worn,
    disk_unreadable,
    disk_hot,
    disks_unwatched,
)
