"""Rules for one machine's filesystems and RAID arrays. Pure."""

import math
import re
from collections.abc import Iterator
from datetime import timedelta

from fleet.base.finding import Finding
from fleet.health.rule import Before, known, rule
from fleet.health.rules.machine import SHORT_HOLD, Seen
from fleet.machines.readings.exporter import Filesystem

# Usage must drop this many points below the limit, or a filesystem near it would flap.
_HYSTERESIS = 2
_FULL_IN_DAYS, _SAFE_IN_DAYS = 3, 5
_FILLING_FROM_PERCENT = 60
# Unless it is in fstab, a filesystem that stays away was probably unplugged on purpose.
_MISSED_FOR = timedelta(days=1)
_BROKEN_DISK = {"disk_gone", "disk_failing", "disk_bad_sectors"}
_GONE = {"filesystem_missing", "filesystem_unusable"}
_ABOUT_MOUNTS = {
    "disk_full",
    "inodes_full",
    "disk_filling",
    "filesystem_read_only",
    "filesystem_unusable",
}


@rule("critical", hold=SHORT_HOLD)
def filesystem_unusable(seen: Seen, _: Before) -> Iterator[Finding]:
    """A filesystem returns errors or hangs; until it answers again."""
    known(seen.health.readings.load)
    for mount, error in seen.system.mount_errors.items():
        # The exporter is not root, and cannot look below a private folder.
        is_ours = mount in seen.health.trends.usage or (error and mount in seen.system.fstab)
        if is_ours and error != "permission denied":
            yield Finding(subject=mount, evidence=error, causes=_disks(seen, {"disk_gone"}))


@rule("critical", hold=SHORT_HOLD)
def filesystem_missing(seen: Seen, before: Before) -> Iterator[Finding]:
    """A filesystem in fstab, or one that had a problem, is not mounted; until it is."""
    missing = [mount for mount, state in seen.system.fstab.items() if state == "missing"]
    causes = _disks(seen, {"disk_gone"})
    yield from (Finding(subject=mount, values={"fstab": "yes"}, causes=causes) for mount in missing)
    readings, others = seen.health.readings, [e for e in before if e.values["fstab"] == "no"]
    if readings.filesystems is None:
        yield from (each for each in others if each.subject not in missing)
        return
    troubled = {each.subject for each in seen.earlier if each.kind in _ABOUT_MOUNTS}
    troubled -= {each.subject for each in before}
    now = readings.at
    recent = {e.subject for e in others if e.since and now and now - e.since < _MISSED_FOR}
    present = {*(each.mount for each in readings.filesystems), *seen.system.mount_errors, *missing}
    for mount in sorted((troubled | recent) - present - seen.system.fstab.keys()):
        yield Finding(subject=mount, values={"fstab": "no"}, causes=causes)


@rule("critical")
def filesystem_read_only(seen: Seen, before: Before) -> Iterator[Finding]:
    """A filesystem that should be writable is read-only; until it is writable, or `ro` in fstab."""
    for each in known(seen.health.readings.filesystems):
        if each.read_only and seen.system.fstab.get(each.mount) != "ro":
            yield Finding(subject=each.mount, evidence=each.device, causes=_its_disk(seen, each))
    yield from _out_of_sight(seen, before)


@rule("warning")
def disk_full(seen: Seen, before: Before) -> Iterator[Finding]:
    """A filesystem has reached its limit; until it is more than two points below it."""
    for each in known(seen.health.readings.filesystems):
        if _is_full(seen, before, each.mount, each.used_percent):
            values = {"percent": round(each.used_percent)}
            yield Finding(subject=each.mount, values=values, fix=seen.fix("free_disk_space"))
    yield from _out_of_sight(seen, before)


@rule("warning")
def inodes_full(seen: Seen, before: Before) -> Iterator[Finding]:
    """A filesystem's inodes have reached the disk limit; until they are two points below it."""
    for each in known(seen.health.readings.filesystems):
        if each.inodes_percent and _is_full(seen, before, each.mount, each.inodes_percent):
            # XFS and ZFS make inodes from free space, so both run out together.
            causes = _found(seen, {"disk_full"}, each.mount)
            values = {"percent": round(each.inodes_percent)}
            yield Finding(subject=each.mount, values=values, causes=causes)
    yield from _out_of_sight(seen, before)


@rule("warning", hold=SHORT_HOLD)
def tmpfs_full(seen: Seen, before: Before) -> Iterator[Finding]:
    """In memory, /tmp or /run has reached the disk limit; until it is two points below it."""
    for mount, percent in known(seen.health.readings.system).tmpfs.items():
        if _is_full(seen, before, mount, percent):
            yield Finding(subject=mount, values={"percent": percent})


@rule("warning")
def disk_filling(seen: Seen, before: Before) -> Iterator[Finding]:
    """At the last day's steady growth, a filesystem is full in 3 days; until that is 5 or more."""
    for each in known(seen.health.readings.filesystems):
        if each.used_percent < _FILLING_FROM_PERCENT:
            continue
        days = seen.health.trends.days_left(each.mount, each.free_bytes)
        is_open = any(old.subject == each.mount for old in before)
        if days is not None and days < (_SAFE_IN_DAYS if is_open else _FULL_IN_DAYS):
            yield Finding(
                subject=each.mount,
                values={"days": max(1, math.ceil(days))},
                causes=_found(seen, {"disk_full"}, each.mount),
                fix=seen.fix("free_disk_space"),
            )
    yield from _out_of_sight(seen, before)


@rule("critical")
def raid_degraded(seen: Seen, _: Before) -> Iterator[Finding]:
    """A software RAID array has lost a member; until it is rebuilt."""
    if not seen.system.is_container:
        causes = _disks(seen, _BROKEN_DISK)
        for array, count in known(seen.system.raid_missing).items():
            yield Finding(subject=array, values={"count": count}, causes=causes)


def _is_full(seen: Seen, before: Before, mount: str, percent: float) -> bool:
    is_open = any(each.subject == mount for each in before)
    return percent >= seen.limit("disk_used") - (_HYSTERESIS if is_open else 0)


def _found(seen: Seen, kinds: set[str], mount: str) -> tuple[str, ...]:
    return tuple(each.id for each in seen.found if each.kind in kinds and each.subject == mount)


def _out_of_sight(seen: Seen, before: Before) -> Iterator[Finding]:
    """A filesystem that vanished or stopped answering keeps its findings, as consequences."""
    for each in before:
        is_listed = any(fs.mount == each.subject for fs in seen.health.readings.filesystems or ())
        if not is_listed and (causes := _found(seen, _GONE, each.subject)):
            yield each.model_copy(update={"causes": causes})


def _disks(seen: Seen, kinds: set[str]) -> tuple[str, ...]:
    return tuple(each.id for each in seen.found if each.kind in kinds)


def _its_disk(seen: Seen, filesystem: Filesystem) -> tuple[str, ...]:
    """The findings of a broken disk that holds the filesystem, such as sda for /dev/sda2."""
    keys = {
        disk.key
        for disk in seen.health.readings.smart or ()
        if re.fullmatch(rf"/dev/{re.escape(disk.device)}(n\d+)?p?\d*", filesystem.device)
    }
    return tuple(e.id for e in seen.found if e.kind in _BROKEN_DISK and e.subject in keys)


RULES = (
    filesystem_unusable,
    filesystem_missing,
    filesystem_read_only,
    disk_full,
    inodes_full,
    tmpfs_full,
    disk_filling,
    raid_degraded,
)
