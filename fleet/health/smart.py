"""A machine's disks and their SMART data. Pure."""

from datetime import datetime
from typing import Literal

from pydantic import BaseModel

from fleet.health.exporter import Metrics
from fleet.remote_text import sanitize

_MAX_ITEMS = 32


class SmartDisk(BaseModel, frozen=True):
    """A disk's SMART self-assessment. `device` is a name such as sda."""

    device: str
    health: Literal["passed", "failing", "unknown"]

    def __str__(self) -> str:
        return f"{self.device} {self.health}"


def read_disks(metrics: Metrics, name: str) -> tuple[SmartDisk, ...] | None:
    healthy, listed, enabled = (
        metrics.by_label(each, "disk")
        for each in (name, "smartmon_device_active", "smartmon_device_smart_enabled")
    )
    disks = []
    for path in sorted(listed)[:_MAX_ITEMS]:
        # smartmon.sh reports a disk without SMART as unhealthy, and NVMe's SMART as disabled.
        is_failing = healthy.get(path) == 0 and (enabled.get(path) or "nvme" in path)
        health = "passed" if healthy.get(path) else "failing" if is_failing else "unknown"
        disks.append(SmartDisk(device=sanitize(path.removeprefix("/dev/"), 120), health=health))
    return tuple(disks) or None


def track_disks(
    before: tuple[SmartDisk, ...] | None, new: tuple[SmartDisk, ...] | None, _at: datetime
) -> tuple[SmartDisk, ...] | None:
    """A failing disk stays failing while asleep or without SMART data."""
    failing = {disk.device: disk for disk in before or () if disk.health == "failing"}
    if new is None:
        return tuple(failing.values()) or None
    return tuple(failing.get(d.device, d) if d.health == "unknown" else d for d in new)
