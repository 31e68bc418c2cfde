"""Downsampled health history: each check is added to one interval per resolution.

Intervals hold sums and counts, so that a missing reading does not lower a mean.
"""

from collections import defaultdict
from collections.abc import Collection, Sequence
from datetime import UTC, datetime
from typing import Any

from sqlalchemy import ColumnElement, delete, func, select, text
from sqlalchemy.orm import Session

from fleet.machines.readings.check import Check
from fleet.machines.readings.energy import energy
from fleet.machines.readings.records import History, Sample, Sparklines
from fleet.machines.records import Machine
from fleet.machines.registry.tables import HEALTH_SAMPLES, SAMPLED, MachineRow
from fleet.machines.states import MachineState

MAX_HOURS = 30 * 24
RESOLUTIONS = {60: 1, 300: 24, 3600: 7 * 24, 21_600: MAX_HOURS}
"""Retention in hours for each interval length in seconds: 636 rows per machine in total."""
_SPARKLINE_STEP, _SPARKLINE_HOURS = 300, 1

_COLUMN = HEALTH_SAMPLES.c
_SUMS = [column.name for column in _COLUMN if not column.primary_key]
# SQLite and PostgreSQL share this syntax; SQLAlchemy has it only per dialect.
_UPSERT = text(
    f"INSERT INTO health_samples ({', '.join(_COLUMN.keys())}) "  # noqa: S608 - our column names
    f"VALUES ({', '.join(f':{column.name}' for column in _COLUMN)}) "
    "ON CONFLICT (step, start, machine_id) DO UPDATE SET "
    + ", ".join(f"{name} = health_samples.{name} + excluded.{name}" for name in _SUMS)
)


def add(session: Session, checks: Sequence[tuple[Check, float]]) -> None:
    """Add health checks, each with its seconds of uptime, and drop expired intervals."""
    rows = []
    for check, seconds in checks:
        row = {"machine_id": check.machine_id, "seconds_on": seconds}
        for name in SAMPLED:
            value = not check.error if name == "online" else getattr(check.readings, name, None)
            row |= {f"{name}_sum": float(value or 0), f"{name}_count": int(value is not None)}
        rows += [row | {"step": step, "start": _start(check.at, step)} for step in RESOLUTIONS]
    session.execute(_UPSERT, rows)
    now = max(check.at for check, _ in checks)
    for step, hours in RESOLUTIONS.items():
        oldest = _starts(now, step, hours)[0]
        session.execute(delete(HEALTH_SAMPLES).where(_COLUMN.step == step, _COLUMN.start < oldest))


def history(
    session: Session, machine: Machine, *, hours: int, now: datetime, watts: float
) -> History:
    """Return the last `hours` (up to MAX_HOURS) at the finest resolution that covers them."""
    step = min(step for step, kept in RESOLUTIONS.items() if kept >= hours)
    starts = _starts(now, step, hours)
    query = select(_COLUMN.start, *map(_mean, SAMPLED)).where(_of(starts, [machine.id]))
    found = {
        start: dict(zip(SAMPLED, map(_rounded, means), strict=True))
        for start, *means in map(list, session.execute(query))
    }
    month = _of(_starts(now, max(RESOLUTIONS), MAX_HOURS), [machine.id])
    seconds = session.scalar(select(func.sum(_COLUMN.seconds_on)).where(month))
    return History(
        machine=machine.name,
        step_seconds=step,
        samples=tuple(
            Sample(at=datetime.fromtimestamp(start, UTC), **found.get(start, {}))
            for start in starts
        ),
        energy=energy(seconds, machine.labels, watts),
    )


def sparklines(session: Session, now: datetime) -> dict[str, Sparklines]:
    """Return the last hour's sparklines by machine id, omitting machines without data."""
    lines = last_hour(session, now, list(Sparklines.model_fields))
    return {machine_id: Sparklines.model_validate(each) for machine_id, each in lines.items()}


def last_hour(
    session: Session, now: datetime, names: Sequence[str]
) -> dict[str, dict[str, list[float | None]]]:
    """The five-minute means of these readings, oldest first, by machine id and name."""
    starts = _starts(now, _SPARKLINE_STEP, _SPARKLINE_HOURS)
    query = select(_COLUMN.machine_id, _COLUMN.start, *map(_mean, names)).where(_within(starts))
    lines: dict[str, dict[str, list[float | None]]]
    lines = defaultdict(lambda: {name: [None] * len(starts) for name in names})
    rows: Any = session.connection().execute(query).all()
    for machine_id, start, *means in rows:
        index = starts.index(start)
        for line, mean in zip(lines[machine_id].values(), means, strict=True):
            line[index] = _rounded(mean)
    return dict(lines)


def seconds_on(
    session: Session, now: datetime, only: Collection[str] | None = None
) -> dict[str, float]:
    """How long each machine was seen online in the last 30 days, by machine id."""
    month = _starts(now, max(RESOLUTIONS), MAX_HOURS)
    query = select(_COLUMN.machine_id, func.sum(_COLUMN.seconds_on)).group_by(_COLUMN.machine_id)
    rows = session.execute(query.where(_within(month) if only is None else _of(month, only)))
    return {row[0]: row[1] for row in rows}


def total_seconds_on(session: Session, now: datetime) -> float | None:
    """The sum of `seconds_on`, without retired machines. It needs no sorting, and so is quicker."""
    retired = select(MachineRow.id).where(MachineRow.state == MachineState.RETIRED)
    month = _within(_starts(now, max(RESOLUTIONS), MAX_HOURS))
    total = select(func.sum(_COLUMN.seconds_on)).where(month, _COLUMN.machine_id.not_in(retired))
    return session.scalar(total)


def _start(at: datetime, step: int) -> int:
    return int(at.timestamp()) // step * step


def _starts(now: datetime, step: int, hours: int) -> range:
    end = _start(now, step) + step
    return range(end - hours * 3600 // step * step, end, step)


def _within(starts: range) -> ColumnElement[bool]:
    return (_COLUMN.step == starts.step) & _COLUMN.start.between(starts[0], starts[-1])


def _of(starts: range, machine_ids: Collection[str]) -> ColumnElement[bool]:
    # Listing the starts makes each row a primary key lookup, so no second index is needed.
    is_wanted = (_COLUMN.step == starts.step) & _COLUMN.start.in_(starts)
    return is_wanted & _COLUMN.machine_id.in_(machine_ids)


def _mean(name: str) -> ColumnElement:
    return _COLUMN[f"{name}_sum"] / func.nullif(_COLUMN[f"{name}_count"], 0)


def _rounded(mean: float | None) -> float | None:
    return None if mean is None else round(mean, 2)
