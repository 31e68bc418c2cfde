"""A machine's health as text for tables. Pure."""

from collections.abc import Sequence
from datetime import datetime

from fleet.base.durations import duration
from fleet.machines.readings.records import Energy, Health, History
from fleet.machines.readings.table import READINGS, WITH_HISTORY, Reading, Value
from runtime.terminal.render import since

_COLUMNS = [reading.column for reading in READINGS.values() if reading.column]
OVERVIEW_COLUMNS = ("health", "seen", *_COLUMNS, "notes")
_DOWNTIMES = {"reboot": "rebooting", "off": "off on purpose", "asleep": "asleep"}
_BARS = "▁▂▃▄▅▆▇█"
_CHART_WIDTH = 24
_FORMATS = {"number": "{:.2f}", "percent": "{:.0f}%", "celsius": "{:.0f} °C", "gb": "{:.1f} GB"}


def status(health: Health) -> str:
    """The status, or the kind of a planned downtime."""
    if health.status == "off" and health.downtime:
        return _DOWNTIMES[health.downtime.kind]
    return health.status


def overview_row(health: Health, now: datetime) -> tuple[str | None, ...]:
    """The cells for OVERVIEW_COLUMNS. Only a machine that is online has current readings."""
    values, warnings = health.readings.values(), health.readings.warnings(health.limits)
    cells = [_shown(reading.unit, value) for reading, value in values.items() if reading.column]
    cells.append(", ".join(_warning(reading, amount) for reading, amount in warnings.items()))
    current = (cell if health.status == "online" else None for cell in cells)
    return status(health), _ago(health.last_seen, now), *current


def facts(health: Health, history: History, now: datetime) -> dict[str, str]:
    """The rows of `machine show`."""
    rows = {"last seen": _ago(health.last_seen, now)}
    if health.detail:
        rows["detail"] = health.detail
    if planned := health.downtime:
        rows["downtime"] = f"{planned.kind}, planned by {planned.by} {_ago(planned.at, now)}"
    if wake := health.wake:
        rows["last wake"] = f"{'succeeded' if wake.succeeded else 'failed'} {_ago(wake.at, now)}"
    if health.readings.at:
        rows["readings taken"] = _ago(health.readings.at, now)
        rows |= {_name(r): _shown(r.unit, value) for r, value in health.readings.values().items()}
    if history.energy:
        watts = history.energy.assumed_watts
        rows["last 30 days"] = f"{energy(history.energy)} at {watts:g} W"
    hours = len(history.samples) * history.step_seconds // 3600
    series = {"online": ("percent", [s.online and 100 * s.online for s in history.samples])}
    for field in WITH_HISTORY:
        reading = READINGS[field]
        means = (reading.in_unit(getattr(each, field)) for each in history.samples)
        series[_name(reading)] = reading.unit, [None if v is None else float(v) for v in means]
    for name, (unit, values) in series.items():
        if known := [value for value in values if value is not None]:
            span = f"{_shown(unit, min(known))} to {_shown(unit, max(known))}"
            rows[f"{name}, {hours} h"] = f"{chart(values)}  {span}"
    return rows


def energy(used: Energy) -> str:
    """Format the powered-on hours and estimated energy use."""
    return f"{used.hours_on:.1f} hours on, an estimated {used.estimated_kwh:.1f} kWh"


def chart(values: Sequence[float | None]) -> str:
    """A sparkline from 0 to the highest value, with a dot where there is no data."""
    size = -(-len(values) // _CHART_WIDTH)
    top = max(value or 0 for value in values) or 1
    parts = (
        [v for v in values[i : i + size] if v is not None] for i in range(0, len(values), size)
    )
    return "".join(
        _BARS[round(sum(part) / len(part) / top * (len(_BARS) - 1))] if part else "·"
        for part in parts
    )


def _name(reading: Reading) -> str:
    return reading.name.replace("_", " ")


def _warning(reading: Reading, amount: float) -> str:
    name = _name(reading)
    return name if reading.unit == "flag" else f"{name}: {_shown(reading.unit, amount)}"


def _shown(unit: str, value: Value) -> str:
    if value is None:
        return "unknown"
    if unit == "flag":
        return "yes" if value else "no"
    if unit == "mb_s":
        return f"{value:.1f} MB/s" if float(value) >= 1 else f"{1000 * float(value):.1f} kB/s"
    if unit == "hours":
        return duration(float(value) * 3600, length="short")
    return _FORMATS.get(unit, "{}").format(value) or "none"


def _ago(moment: datetime | None, now: datetime) -> str:
    return "never" if moment is None else f"{since(moment, now)} ago"
