"""A machine's disks and their SMART data, tracked by serial number. Pure.

The source is roles/common/files/muster_disks.py, or Debian's smartmon.sh on a machine whose
playbook has not run since an older release.
"""

from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from datetime import datetime, timedelta
from typing import Literal, get_args

from pydantic import BaseModel

from fleet.machines.readings.exporter import Metrics
from standalone.base.remote_text import sanitize

State = Literal["read", "asleep", "waiting", "silent", "hung", "stale", "gone"]
"""`waiting` for its first reading; `silent` gives no SMART data; `stale` is no longer asked."""

QUIET_DAYS = 7
_MAX_DISKS = 64
_MAX_TEXT = 64
_MAX_DIGITS = 15
_MAX_CELSIUS = 120
_TEXTS = ("device", "serial", "model", "port")
_GROWING = ("reallocated", "errors")
_COUNTS = (
    *_GROWING,
    "pending",
    "uncorrectable",
    "wear_percent",
    "spare_percent",
    "spare_threshold",
)


class SmartDisk(BaseModel, frozen=True):
    """A disk with its last known SMART data. `device` is a name such as sda, and can change.

    `id` stays: it is the serial number if the disk has its own. `health` is the disk's
    self-assessment, apart from heat. `external` is None if Debian's collector reported the disk.
    `reallocated` and `errors` have `grown` by so many since they were last quiet for a week.
    """

    device: str
    health: Literal["passed", "failing", "unknown"]
    id: str = ""
    serial: str = ""
    model: str = ""
    port: str = ""
    external: bool | None = None
    sectors: int | None = None
    state: State = "read"
    state_since: datetime | None = None
    pending: int | None = None
    uncorrectable: int | None = None
    reallocated: int | None = None
    errors: int | None = None
    grown: int = 0
    grew_at: datetime | None = None
    wear_percent: int | None = None
    spare_percent: int | None = None
    spare_threshold: int | None = None
    celsius: int | None = None
    celsius_limit: int | None = None
    heat_warning: bool = False

    @property
    def key(self) -> str:
        return self.id or self.device

    @property
    def bad_sectors(self) -> int:
        """How many sectors cannot be read. Drives count the same sector in both attributes."""
        return max(self.pending or 0, self.uncorrectable or 0)

    def __str__(self) -> str:
        return f"{self.device} {'gone' if self.state == 'gone' else self.health}"


Disks = tuple[SmartDisk, ...]


def read_disks(metrics: Metrics, name: str) -> Disks | None:
    """The disks that are attached now. None if no collector reports."""
    if not metrics.values("muster_disks"):
        return _from_smartmon(metrics)
    disks = [_disk(labels) for labels, _ in metrics.samples(name) if labels.get("device")]
    return tuple(disks[:_MAX_DISKS])


def _disk(labels: Mapping[str, str]) -> SmartDisk:
    def whole(key: str, limit: float = float("inf")) -> int | None:
        text = labels.get(key, "")
        is_number = text.isascii() and text.isdecimal() and len(text) <= _MAX_DIGITS
        return int(text) if is_number and int(text) < limit else None

    health, state = labels.get("health"), labels.get("state")
    facts = {
        **{key: sanitize(labels.get(key, ""), _MAX_TEXT) for key in _TEXTS},
        **{key: whole(key) for key in ("sectors", *_COUNTS)},
        **{key: whole(key, _MAX_CELSIUS) for key in ("celsius", "celsius_limit")},
        **{key: bool(whole(key)) for key in ("external", "heat_warning")},
        "health": health if health in {"passed", "failing"} else "unknown",
        "state": state if state in get_args(State) else "silent",
    }
    if not labels.get("serial", "").strip("0 "):
        facts["serial"] = ""
    return SmartDisk.model_validate(facts)


def _from_smartmon(metrics: Metrics) -> Disks | None:
    healthy, listed, enabled = (
        metrics.by_label(f"smartmon_device_{each}", "disk")
        for each in ("smart_healthy", "active", "smart_enabled")
    )
    disks = []
    for path in sorted(listed)[:_MAX_DISKS]:
        # smartmon.sh reports a disk without SMART as unhealthy, and NVMe's SMART as disabled.
        is_failing = healthy.get(path) == 0 and (enabled.get(path) or "nvme" in path)
        health = "passed" if healthy.get(path) else "failing" if is_failing else "unknown"
        device = sanitize(path.removeprefix("/dev/"), _MAX_TEXT)
        disks.append(SmartDisk(device=device, health=health))
    return tuple(disks) or None


def track_disks(before: Disks | None, new: Disks | None, at: datetime) -> Disks | None:
    """The attached disks with what is known of them, then those that are gone."""
    before = before or ()
    if new is None or (_is_tracked(before) and new and not _is_tracked(new)):
        kept = (each for each in before if each.external is not None or each.health == "failing")
        return tuple(d if d.state == "gone" else _in_state(d, "stale", at) for d in kept) or None
    pairs, missing = _matched(before, new)
    added = [disk for index, disk in enumerate(new) if index not in pairs]
    gone = [_in_state(d, "gone", at) for d in _not_replaced(missing, added) if _is_missed(d)]
    serials = Counter(each.serial for each in new)
    present = [
        _updated(pairs[index], disk, at, is_same=bool(disk.serial) and serials[disk.serial] == 1)
        if index in pairs
        else disk.model_copy(update={"state_since": at})
        for index, disk in enumerate(new)
    ]
    return _with_ids([*present, *gone[:_MAX_DISKS]])


def _is_tracked(disks: Disks) -> bool:
    return any(each.external is not None for each in disks)


def _could_be(old: SmartDisk, new: SmartDisk) -> bool:
    """Without a serial number, a disk of the same size on the same port is taken for the same."""
    if old.serial and new.serial:
        return False
    if old.external is None or new.external is None:
        return old.device == new.device
    return (old.port, old.sectors) == (new.port, new.sectors)


_MATCHES: tuple[Callable[[SmartDisk, SmartDisk], bool], ...] = (
    lambda old, new: bool(new.serial) and (old.serial, old.port) == (new.serial, new.port),
    lambda old, new: bool(new.serial) and old.serial == new.serial,
    lambda old, new: old.device == new.device and _could_be(old, new),
    _could_be,
)


def _matched(before: Disks, new: Disks) -> tuple[dict[int, SmartDisk], list[SmartDisk]]:
    """The earlier record of each new disk, by its index, and the records that are left over."""
    pairs, left = dict[int, SmartDisk](), list(before)
    for matches in _MATCHES:
        for index, disk in enumerate(new):
            if index not in pairs and (old := next((o for o in left if matches(o, disk)), None)):
                pairs[index] = old
                left.remove(old)
    return pairs, left


def absent_disk(disks: Sequence[SmartDisk], name: str) -> SmartDisk | None:
    """The one disk that is no longer seen and has this id, or else this device, in any case."""
    absent, wanted = [each for each in disks if each.state in {"gone", "stale"}], name.lower()
    named = [each for each in absent if each.key.lower() == wanted]
    named = named or [each for each in absent if each.device == wanted]
    return named[0] if len(named) == 1 else None


def _not_replaced(missing: Sequence[SmartDisk], added: Sequence[SmartDisk]) -> list[SmartDisk]:
    """Each new internal disk replaces one that is missing from its port."""
    left = list(missing)
    for disk in added:
        if disk.external is False and (old := next((o for o in left if o.port == disk.port), None)):
            left.remove(old)
    return left


def _is_missed(disk: SmartDisk) -> bool:
    """A healthy USB disk may be unplugged, but one with damage may have died."""
    return (
        disk.external is False or disk.health == "failing" or bool(disk.bad_sectors or disk.grown)
    )


def _in_state(disk: SmartDisk, state: State, at: datetime) -> SmartDisk:
    if disk.state == state:
        return disk
    health = "unknown" if state == "gone" and disk.health == "passed" else disk.health
    return disk.model_copy(update={"state": state, "state_since": at, "health": health})


def _updated(old: SmartDisk, new: SmartDisk, at: datetime, *, is_same: bool) -> SmartDisk:
    """What the disk did not report this time stays. Only the same disk's counters can grow."""
    facts = {key: getattr(old, key) for key in _COUNTS if getattr(new, key) is None}
    facts["serial"] = new.serial or old.serial
    # An open finding keeps its id when the disk's serial number becomes known.
    facts["id"] = "" if new.serial and not old.serial and old.health != "failing" else old.key
    facts["state_since"] = (old.state_since if old.state == new.state else None) or at
    if new.health == "unknown" and (old.health == "failing" or new.external is not None):
        facts["health"] = old.health
    if new.state != "read":
        facts["model"] = old.model or new.model  # the kernel truncates it
    counts = ((getattr(old, key), getattr(new, key)) for key in _GROWING)
    growth = sum(max(0, now - was) for was, now in counts if None not in (was, now))
    if growth and is_same and old.serial:
        facts |= {"grown": old.grown + growth, "grew_at": at}
    elif old.grew_at and (new.state != "read" or at - old.grew_at < timedelta(days=QUIET_DAYS)):
        facts |= {"grown": old.grown, "grew_at": old.grew_at}
    return new.model_copy(update=facts)


def _with_ids(disks: Sequence[SmartDisk]) -> Disks:
    taken, named = {each.id for each in disks}, list[SmartDisk]()
    for disk in disks:
        wanted = (disk.serial or disk.device).replace(" ", "_")
        names = (f"{wanted}-{number}" if number > 1 else wanted for number in range(1, 1000))
        key = disk.id or next(each for each in names if each not in taken)
        taken.add(key)
        named.append(disk if disk.id else disk.model_copy(update={"id": key}))
    return tuple(named)
