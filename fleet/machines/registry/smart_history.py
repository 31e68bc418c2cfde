"""SMART history: one row per disk and day (UTC) for a year, and each disk's first reading."""

from collections import defaultdict
from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import TextClause, bindparam, delete, select, text
from sqlalchemy.orm import Session

from fleet.machines.readings.check import Check
from fleet.machines.readings.disk_history import COUNTS, DiskHistory, DiskSample, changes
from fleet.machines.records import Machine
from fleet.machines.registry.tables import DISK_SAMPLES, UtcDateTime

KEPT_DAYS = 365
# The `day` of a disk's first reading. That row is never updated or expired.
_FIRST = 0
_COLUMN = DISK_SAMPLES.c


def _insert(on_conflict: str) -> TextClause:
    return text(
        f"INSERT INTO disk_samples ({', '.join(_COLUMN.keys())}) "  # noqa: S608 - our column names
        f"VALUES ({', '.join(f':{column.name}' for column in _COLUMN)}) "
        f"ON CONFLICT (day, machine_id, disk) DO {on_conflict}"
    ).bindparams(bindparam("at", type_=UtcDateTime))


_ADD_FIRST = _insert("NOTHING")
_ADD_DAILY = _insert(
    "UPDATE SET celsius = CASE WHEN excluded.celsius > COALESCE(disk_samples.celsius, -1) "
    "THEN excluded.celsius ELSE disk_samples.celsius END, "
    + ", ".join(f"{name} = excluded.{name}" for name in ("at", "health", *COUNTS))
)


def add(session: Session, checks: Sequence[Check]) -> None:
    """Record the disks that gave SMART data, and drop expired days. Disks must have their ids."""
    rows = [
        {name: getattr(disk, name) for name in ("health", "celsius", *COUNTS)}
        | {"day": _day(check.at), "machine_id": check.machine_id, "disk": disk.key, "at": check.at}
        for check in checks
        for disk in (check.readings and check.readings.smart) or ()
        if disk.state == "read" and disk.external is not None
    ]
    if rows:
        session.execute(_ADD_FIRST, [row | {"day": _FIRST} for row in rows])
        session.execute(_ADD_DAILY, rows)
        expired = _day(checks[-1].at) - KEPT_DAYS
        session.execute(delete(DISK_SAMPLES).where(_COLUMN.day.between(_FIRST + 1, expired)))


def history(session: Session, machine: Machine, now: datetime) -> list[DiskHistory]:
    """The machine's known disks, each with its samples and their changes."""
    # Listing the days makes each row a primary key lookup, so no second index is needed.
    days = [_FIRST, *range(_day(now) - KEPT_DAYS + 1, _day(now) + 1)]
    query = select(DISK_SAMPLES).where(_COLUMN.day.in_(days), _COLUMN.machine_id == machine.id)
    samples = defaultdict[str, list[DiskSample]](list)
    for row in session.execute(query.order_by(_COLUMN.day)):
        samples[row.disk].append(DiskSample.model_validate(row))
    return [
        DiskHistory(disk=disk, samples=tuple(samples[disk.key]), changes=changes(samples[disk.key]))
        for disk in machine.health.readings.smart or ()
    ]


def _day(at: datetime) -> int:
    return int(at.timestamp()) // 86_400
