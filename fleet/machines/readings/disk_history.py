"""A disk's SMART data over time. Pure."""

from collections.abc import Sequence
from datetime import datetime
from typing import Literal, get_args

from pydantic import BaseModel

from fleet.machines.readings.smart import SmartDisk

Attribute = Literal[
    "health", "reallocated", "pending", "uncorrectable", "errors", "wear_percent", "spare_percent"
]
COUNTS = tuple(each for each in get_args(Attribute) if each != "health")


class DiskSample(BaseModel, frozen=True, from_attributes=True):
    """A day's last reading, which was taken `at`, with that day's highest temperature."""

    at: datetime
    health: str
    reallocated: int | None = None
    pending: int | None = None
    uncorrectable: int | None = None
    errors: int | None = None
    wear_percent: int | None = None
    spare_percent: int | None = None
    celsius: int | None = None


class DiskChange(BaseModel, frozen=True):
    """On the day of `at`, an attribute went from `old` to `new`."""

    at: datetime
    attribute: Attribute
    old: int | str
    new: int | str


class DiskHistory(BaseModel, frozen=True):
    """`samples` has the disk's very first reading, then one for each day, oldest first."""

    disk: SmartDisk
    samples: tuple[DiskSample, ...]
    changes: tuple[DiskChange, ...]


def changes(samples: Sequence[DiskSample]) -> tuple[DiskChange, ...]:
    """The changes between samples, newest first. A value that was not reported is no change."""
    last, found = dict[str, int | str](), list[DiskChange]()
    for sample in samples:
        for name in reversed(get_args(Attribute)):
            if (new := getattr(sample, name)) in {None, "unknown"}:
                continue
            if last.get(name, new) != new:
                found.append(DiskChange(at=sample.at, attribute=name, old=last[name], new=new))
            last[name] = new
    return tuple(reversed(found))
