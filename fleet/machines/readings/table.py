"""The table of readings. Parsing, history, questions, texts and the page all follow it. Pure."""

from collections.abc import Callable, Mapping
from dataclasses import KW_ONLY, dataclass
from datetime import datetime
from typing import TYPE_CHECKING, Annotated, Any, Literal

from pydantic import BaseModel

from fleet.machines.readings import exporter as read
from fleet.machines.readings.counters import Counters, read_counters
from fleet.machines.readings.exporter import Filesystem, Metrics
from fleet.machines.readings.smart import SmartDisk, read_disks
from fleet.machines.readings.system import System, read_system

if TYPE_CHECKING:
    from fleet.home.settings import Settings

Unit = Literal[
    "text", "flag", "count", "number", "gb", "percent", "celsius", "hours", "w", "kwh", "mb_s"
]
Value = float | str | None
"""A value in its unit. None means unknown; "" means that the machine has none."""

MEMORY_FULL_PERCENT = 90
HOT_CELSIUS = 85
BUSY_PERCENT = 80
# Sizes are stored in bytes, durations in seconds, and rates in bytes per second.
_STORED_PER_UNIT = {"gb": 1024**3, "hours": 3600, "mb_s": 1000**2}


@dataclass(frozen=True)
class Reading:
    """A measured value. `name` is its attribute in `query_fleet`, and its key in `query.ftl`.

    From `threshold` on it is a warning; a list counts its items. If a `setting` holds the
    threshold instead, only a condition shows it. `column` is its heading in `muster status`, and
    puts it into the chat's summary. `history` needs two columns in the registry. An `optional`
    reading is something that a machine has or lacks. The owner can set a limit for a reading that
    has a `sign`: 1 if high values are bad, and -1 if low ones are. Readings with the same `chart`
    are drawn together.
    """

    name: str
    unit: Unit
    metric: str
    parse: Callable[[Metrics, str], object] = read.number
    _: KW_ONLY
    threshold: float | None = None
    setting: str | None = None
    column: str | None = None
    history: bool = False
    chart: str | None = None
    optional: bool = False
    sign: Literal[-1, 0, 1] = 0

    def limit(self, settings: Settings, own: Mapping[str, float] | None = None) -> float | None:
        """The threshold that applies with these settings, and a machine's `health.limits`."""
        if own and self.name in own:
            return own[self.name]
        return getattr(settings, self.setting) if self.setting else self.threshold

    def has_reached(self, amount: float, limit: float | None) -> bool:
        return limit is not None and (amount <= limit if self.sign < 0 else amount >= limit)

    def in_unit(self, stored: Any) -> Value:
        if isinstance(stored, tuple):
            return ", ".join(map(str, stored))
        per_unit = _STORED_PER_UNIT.get(self.unit)
        return stored / per_unit if stored and per_unit else stored


class Readings(BaseModel, frozen=True, from_attributes=True):
    """What a machine's node exporter reported at the time `at`. None is unknown, not 0.

    `load` is the one-minute average, `disk_percent` is that of the fullest filesystem, and
    `temperature_celsius` that of the hottest sensor. `users` counts interactive logins.
    `auto_reboot_at` is the time of day (HH:MM, or `now`) for automatic reboots after an update.
    `cpu_percent` and the rates are means since the previous reading's `counters`.
    """

    at: datetime | None = None
    # fmt: off
    cpu_percent: Annotated[float | None, Reading(
        "cpu_usage", "percent", "node_cpu_seconds_total", read.rate, history=True)] = None
    load: Annotated[float | None, Reading(
        "load", "number", "node_load1", column="load", history=True, sign=1)] = None
    cores: Annotated[int | None, Reading(
        "cores", "count", "muster_cores", read.whole)] = None
    memory_bytes: Annotated[int | None, Reading(
        "memory", "gb", "node_memory_MemTotal_bytes", read.whole)] = None
    memory_percent: Annotated[float | None, Reading(
        "memory_used", "percent", "node_memory_MemAvailable_bytes", read.memory_percent,
        threshold=MEMORY_FULL_PERCENT, column="memory", history=True, sign=1)] = None
    disk_percent: Annotated[float | None, Reading(
        "disk_used", "percent", "node_filesystem_size_bytes", read.fullest,
        setting="disk_full_percent", column="disk", history=True, sign=1)] = None
    filesystems: Annotated[tuple[Filesystem, ...] | None, Reading(
        "filesystems", "text", "node_filesystem_size_bytes", read.filesystems)] = None
    disk_read_rate: Annotated[float | None, Reading(
        "disk_read", "mb_s", "node_disk_read_bytes_total", read.rate,
        history=True, chart="disk_traffic")] = None
    disk_write_rate: Annotated[float | None, Reading(
        "disk_write", "mb_s", "node_disk_written_bytes_total", read.rate,
        history=True, chart="disk_traffic")] = None
    network_in_rate: Annotated[float | None, Reading(
        "network_in", "mb_s", "node_network_receive_bytes_total", read.rate,
        history=True, chart="network")] = None
    network_out_rate: Annotated[float | None, Reading(
        "network_out", "mb_s", "node_network_transmit_bytes_total", read.rate,
        history=True, chart="network")] = None
    temperature_celsius: Annotated[float | None, Reading(
        "temperature", "celsius", "node_hwmon_temp_celsius", read.hottest,
        threshold=HOT_CELSIUS, column="temp", history=True, sign=1)] = None
    smart: Annotated[tuple[SmartDisk, ...] | None, Reading(
        "smart", "text", "muster_disk", read_disks)] = None
    battery_percent: Annotated[float | None, Reading(
        "battery", "percent", "node_power_supply_capacity", read.lowest_percent,
        history=True, sign=-1)] = None
    os: Annotated[str | None, Reading(
        "os", "text", "node_os_info", read.label("pretty_name"))] = None
    kernel: Annotated[str | None, Reading(
        "kernel", "text", "node_uname_info", read.label("release"))] = None
    uptime_seconds: Annotated[int | None, Reading(
        "uptime", "hours", "muster_uptime_seconds", read.whole, sign=1)] = None
    pending_updates: Annotated[int | None, Reading(
        "updates", "count", "apt_upgrades_pending", read.unheld_upgrades,
        column="updates", optional=True, sign=1)] = None
    held_updates: Annotated[int | None, Reading(
        "held_updates", "count", "apt_upgrades_held", read.upgrades,
        optional=True, sign=1)] = None
    reboot_required: Annotated[bool | None, Reading(
        "reboot_required", "flag", "muster_reboot_required", read.flag,
        threshold=1, optional=True)] = None
    failed_units: Annotated[tuple[str, ...] | None, Reading(
        "failed_units", "text", "node_systemd_unit_state", read.failed_units,
        threshold=1, optional=True)] = None
    users: Annotated[int | None, Reading(
        "users", "count", "muster_terminals", read.users, optional=True, sign=1)] = None
    auto_reboot_at: Annotated[str | None, Reading(
        "auto_reboot_at", "text", "muster_auto_reboot", read.reboot_time)] = None
    # fmt: on
    system: System | None = None
    counters: Counters | None = None

    def values(self) -> dict[Reading, Value]:
        """Every reading with its value."""
        return {each: each.in_unit(getattr(self, field)) for field, each in READINGS.items()}

    def amount(self, reading: Reading) -> float | None:
        """A number in the reading's unit, or the length of a list."""
        stored = getattr(self, _FIELDS[reading.name])
        amount = len(stored) if isinstance(stored, tuple) else reading.in_unit(stored)
        return None if isinstance(amount, str) else amount

    def warnings(self, limits: Mapping[str, float] | None = None) -> dict[Reading, float]:
        """The readings that have reached their `threshold` or the owner's limit, with amounts."""
        return {
            each: amount
            for each in READINGS.values()
            if (limit := (limits or {}).get(each.name, each.threshold))
            and (amount := self.amount(each)) is not None
            and each.has_reached(amount, limit)
        }


READINGS: dict[str, Reading] = {
    field: info.metadata[0] for field, info in Readings.model_fields.items() if info.metadata
}
"""The readings by field, as stored and in JSON."""
LIMITED = {each.name: each for each in READINGS.values() if each.sign}
"""The readings that can have a limit, by name."""
_FIELDS = {each.name: field for field, each in READINGS.items()}
WITH_HISTORY = tuple(field for field, each in READINGS.items() if each.history)


def parse_readings(text: str, asked: tuple[float, float] | None = None) -> Readings:
    """The readings in the exporter's output. Missing metrics give None.

    `asked` has the Unix times of the request and of its answer, to judge the machine's clock.
    """
    metrics = Metrics(text)
    found = {field: each.parse(metrics, each.metric) for field, each in READINGS.items()}
    internal = {"system": read_system(metrics, asked), "counters": read_counters(metrics)}
    return Readings.model_validate(found | internal)
