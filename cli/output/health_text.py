"""A machine's health as text for tables. Pure."""

from collections.abc import Sequence
from datetime import datetime

from cli.output.render import duration, since
from fleet.health.models import Energy, Health, History, Readings

UNKNOWN = "unknown"
OVERVIEW_COLUMNS = ("health", "seen", "load", "memory", "disk", "temp", "notes")
_DOWNTIMES = {"reboot": "rebooting", "off": "off on purpose", "asleep": "asleep"}
_BARS = "▁▂▃▄▅▆▇█"
_CHART_WIDTH = 24
_CHARTS = {
    "online": ("online", "{:.0%}"),
    "load": ("load", "{:.2f}"),
    "memory_percent": ("memory", "{:.0f}%"),
    "disk_percent": ("disk", "{:.0f}%"),
    "temperature_celsius": ("temperature", "{:.0f} °C"),
    "battery_percent": ("battery", "{:.0f}%"),
}


def status(health: Health) -> str:
    """The status, or the kind of a planned downtime."""
    if health.status == "off" and health.downtime:
        return _DOWNTIMES[health.downtime.kind]
    return health.status


def overview_row(health: Health, now: datetime) -> tuple[str | None, ...]:
    """The cells for OVERVIEW_COLUMNS. Only a machine that is online has current readings."""
    readings = health.readings
    notes = {
        f"updates: {readings.pending_updates}": readings.pending_updates,
        "reboot required": readings.reboot_required,
        f"failed units: {len(readings.failed_units or ())}": readings.failed_units,
    }
    cells = (
        _shown(readings.load, "{:.2f}"),
        _shown(readings.memory_percent, "{:.0f}%"),
        _shown(readings.disk_percent, "{:.0f}%"),
        _shown(readings.temperature_celsius, "{:.0f} °C"),
        ", ".join(note for note, applies in notes.items() if applies),
    )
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
        rows |= _readings(health.readings, now)
    if history.energy:
        watts = history.energy.assumed_watts
        rows["last 30 days"] = f"{energy([history.energy])} at {watts:g} W"
    hours = len(history.samples) * history.step_seconds // 3600
    for field, (name, form) in _CHARTS.items():
        values = [getattr(sample, field) for sample in history.samples]
        if known := [value for value in values if value is not None]:
            span = f"{form.format(min(known))} to {form.format(max(known))}"
            rows[f"{name}, {hours} h"] = f"{chart(values)}  {span}"
    return rows


def energy(used: Sequence[Energy]) -> str:
    """Format the total powered-on hours and estimated energy use."""
    hours, kwh = sum(each.hours_on for each in used), sum(each.estimated_kwh for each in used)
    return f"{hours:.1f} hours on, an estimated {kwh:.1f} kWh"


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


def _readings(readings: Readings, now: datetime) -> dict[str, str]:
    filesystems = {
        f"filesystem {each.mount}": f"{each.used_percent:.0f}% of {each.size_bytes / 1e9:.1f} GB"
        for each in readings.filesystems or ()
    }
    uptime, units = readings.uptime_seconds, readings.failed_units
    return {
        "readings taken": _ago(readings.at, now),
        "load": _shown(readings.load, "{:.2f}"),
        "memory": _shown(readings.memory_percent, "{:.0f}%"),
        **(filesystems or {"filesystems": UNKNOWN}),
        "temperature": _shown(readings.temperature_celsius, "{:.0f} °C"),
        "SMART": ", ".join(f"{d.device} {d.health}" for d in readings.smart or ()) or UNKNOWN,
        "battery": _shown(readings.battery_percent, "{:.0f}%"),
        "OS": _shown(readings.os),
        "kernel": _shown(readings.kernel),
        "uptime": UNKNOWN if uptime is None else duration(uptime),
        "pending updates": _shown(readings.pending_updates),
        "reboot required": {True: "yes", False: "no", None: UNKNOWN}[readings.reboot_required],
        "failed units": UNKNOWN if units is None else ", ".join(units) or "none",
        "logins": _shown(readings.users),
    }


def _shown(value: object, form: str = "{}") -> str:
    return UNKNOWN if value is None else form.format(value)


def _ago(moment: datetime | None, now: datetime) -> str:
    return "never" if moment is None else f"{since(moment, now)} ago"
