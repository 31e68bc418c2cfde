"""The attributes of a machine that a query can ask for. Their wording is in `query.ftl`.

Every reading is one. This file adds those from the registry, and those that combine sources.
"""

from collections.abc import Callable, Iterable
from dataclasses import dataclass

from fleet.machines.hardware import Disk, Hardware
from fleet.machines.readings.records import Energy
from fleet.machines.readings.table import READINGS, Readings, Unit, Value
from fleet.machines.records import Machine

_GIB, _GB = 1024**3, 1000**3


@dataclass(frozen=True)
class Row:
    """The data of one machine."""

    machine: Machine
    energy: Energy | None = None

    @property
    def hardware(self) -> Hardware:
        return self.machine.hardware or Hardware()

    @property
    def readings(self) -> Readings:
        return self.machine.health.readings


@dataclass(frozen=True)
class Attribute:
    """A machine attribute. `live` ones come from health checks; `series` is their history field.

    Machines may lack an `optional` attribute, so its presence can be used as a filter.
    """

    unit: Unit
    read: Callable[[Row], Value]
    live: bool = False
    series: str | None = None
    optional: bool = False

    @property
    def is_numeric(self) -> bool:
        return self.unit not in {"text", "flag"}

    @property
    def is_additive(self) -> bool:
        return self.is_numeric and self.unit not in {"percent", "celsius"}


def _per(value: float | None, unit: float) -> float | None:
    return None if value is None else value / unit


def _joined(items: Iterable[str] | None) -> str | None:
    return None if items is None else ", ".join(items)


def _memory(row: Row) -> float | None:
    return _per(row.readings.memory_bytes or row.hardware.memory_bytes, _GIB)


def _memory_free(row: Row) -> float | None:
    size, used = _memory(row), row.readings.memory_percent
    return None if size is None or used is None else size * (1 - used / 100)


def _disks(row: Row) -> list[Disk]:
    return [disk for disk in row.hardware.disks if not disk.removable]


def _disk_size(row: Row) -> float | None:
    parts = _disks(row) or row.readings.filesystems or ()
    return sum(part.size_bytes or 0 for part in parts) / _GB or None


def _disk_free(row: Row) -> float | None:
    mounted = row.readings.filesystems
    return sum(each.free_bytes for each in mounted) / _GB if mounted else None


def _disk_text(disk: Disk) -> str:
    size = f"{disk.size_bytes / _GB:.0f} GB" if disk.size_bytes else ""
    return " ".join(filter(None, (disk.name, size, disk.kind, disk.model)))


def _disk_failing(row: Row) -> bool | None:
    verdicts = {disk.health for disk in (*(row.readings.smart or ()), *row.hardware.disks)}
    return row.machine.has_failing_disk if verdicts & {"passed", "failing"} else None


def _ssd(row: Row) -> bool | None:
    kinds = {disk.kind for disk in _disks(row)} - {""}
    return kinds != {"HDD"} if kinds else None


def _gpus(row: Row) -> str | None:
    return _joined(gpu.name for gpu in row.hardware.gpus) if row.machine.hardware else None


def _model(row: Row) -> str | None:
    source = row.hardware if row.hardware.product else row.machine
    return " ".join(filter(None, (source.vendor, source.product))) or None


def _status(row: Row) -> str | None:
    return None if row.machine.health.status == "unknown" else row.machine.health.status


def _uptime(row: Row) -> float | None:
    return None if _status(row) in {"off", "offline"} else _per(row.readings.uptime_seconds, 3600)


def _load_per_core(row: Row) -> float | None:
    return _per(row.readings.load, row.readings.cores / 100) if row.readings.cores else None


def _power(row: Row) -> float | None:
    if row.energy is None or _status(row) is None:
        return None
    return row.energy.assumed_watts if _status(row) == "online" else 0


def _last_seen(row: Row) -> str | None:
    seen = row.machine.health.last_seen
    return seen.isoformat() if seen else None


def _reading(field: str) -> Attribute:
    reading = READINGS[field]
    return Attribute(
        reading.unit,
        lambda row: reading.in_unit(getattr(row.readings, field)),
        live=True,
        series=field if reading.history else None,
        optional=reading.optional,
    )


ATTRIBUTES = {reading.name: _reading(field) for field, reading in READINGS.items()} | {
    "status": Attribute("text", _status),
    "state": Attribute("text", lambda row: row.machine.state.value),
    "last_seen": Attribute("text", _last_seen),
    "address": Attribute("text", lambda row: row.machine.address),
    "mac": Attribute(
        "text", lambda row: row.machine.mac or _joined(sorted(row.hardware.macs)) or None
    ),
    "model": Attribute("text", _model),
    "serial": Attribute("text", lambda row: row.hardware.serial or row.machine.serial),
    "bios": Attribute("text", lambda row: row.hardware.bios_version),
    "architecture": Attribute("text", lambda row: row.hardware.architecture),
    "groups": Attribute("text", lambda row: _joined(row.machine.groups), optional=True),
    "cpu": Attribute("text", lambda row: row.hardware.cpu_model),
    "cores": Attribute("count", lambda row: row.hardware.cores or row.readings.cores),
    "avx": Attribute("flag", lambda row: row.hardware.avx, optional=True),
    "gpu": Attribute("text", _gpus, optional=True),
    "memory": Attribute("gb", _memory),
    "memory_free": Attribute("gb", _memory_free, live=True),
    "disks": Attribute("text", lambda row: _joined(map(_disk_text, _disks(row))) or None),
    "ssd": Attribute("flag", _ssd, optional=True),
    "disk_size": Attribute("gb", _disk_size),
    "disk_free": Attribute("gb", _disk_free, live=True),
    "disk_failing": Attribute("flag", _disk_failing, live=True, optional=True),
    "cpu_used": Attribute("percent", _load_per_core, live=True),
    "uptime": Attribute("hours", _uptime, live=True),
    "power": Attribute("w", _power),
    "energy": Attribute("kwh", lambda row: row.energy.estimated_kwh if row.energy else None),
}
