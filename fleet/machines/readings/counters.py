"""CPU usage, network traffic and disk traffic, from two readings of the kernel's counters. Pure."""

import re
from collections.abc import Collection

from pydantic import BaseModel

from fleet.machines.readings.exporter import MAX_ITEMS, Metrics, clean

_CPU = "node_cpu_seconds_total"
# Guests' time is part of `user` already.
_BUSY_MODES = ("user", "nice", "system", "irq", "softirq", "steal")
_IDLE_MODES = ("idle", "iowait")
# Partitions, RAID arrays, LVM and loop devices repeat the traffic of the disks below them.
_WHOLE_DISK = re.compile(r"(sd|hd|vd|xvd)[a-z]+|nvme\d+n\d+|mmcblk\d+")
_SHORTEST_SECONDS = 1
# A mean over a longer gap would be drawn as if it were current.
_LONGEST_SECONDS = 900

Bytes = dict[str, tuple[int, int]]
"""By device: bytes received and sent, or read and written."""


class Counters(BaseModel, frozen=True):
    """Totals since the machine booted. `cpu` has the busy and the idle seconds of all cores."""

    cpu: tuple[float, float] | None = None
    network: Bytes = {}
    disks: Bytes = {}


def read_counters(metrics: Metrics) -> Counters | None:
    """The counters of the CPU, of the ports that probe.sh names, and of whole disks."""
    busy, idle = (
        round(sum(sum(metrics.values(_CPU, f'mode="{mode}"')) for mode in modes), 2)
        for modes in (_BUSY_MODES, _IDLE_MODES)
    )
    ports = metrics.by_label("muster_port", "device")
    disks = filter(_WHOLE_DISK.fullmatch, metrics.by_label("node_disk_read_bytes_total", "device"))
    found = Counters(
        cpu=(busy, idle) if busy or idle else None,
        network=_bytes(metrics, ports, "node_network_receive", "node_network_transmit"),
        disks=_bytes(metrics, list(disks), "node_disk_read", "node_disk_written"),
    )
    return None if found == Counters() else found


def _bytes(metrics: Metrics, devices: Collection[str], *names: str) -> Bytes:
    first, second = (metrics.by_label(f"{name}_bytes_total", "device") for name in names)
    known = [each for each in devices if each in first and each in second]
    return {clean(each): (int(first[each]), int(second[each])) for each in known[:MAX_ITEMS]}


def rates(old: Counters, new: Counters, seconds: float) -> dict[str, float | None]:
    """The fields of `Readings` for two readings of one boot that are `seconds` apart."""
    if not _SHORTEST_SECONDS <= seconds <= _LONGEST_SECONDS:
        return {}
    received, sent = _per_second(old.network, new.network, seconds)
    read, written = _per_second(old.disks, new.disks, seconds)
    return {
        "cpu_percent": _cpu_percent(old, new),
        "network_in_rate": received,
        "network_out_rate": sent,
        "disk_read_rate": read,
        "disk_write_rate": written,
    }


def _cpu_percent(old: Counters, new: Counters) -> float | None:
    if old.cpu is None or new.cpu is None:
        return None
    busy, idle = (now - was for was, now in zip(old.cpu, new.cpu, strict=True))
    if busy < 0 or busy + idle <= 0:
        return None
    # The kernel's iowait can go back a little.
    return round(100 * busy / (busy + max(0, idle)), 1)


def _per_second(old: Bytes, new: Bytes, seconds: float) -> tuple[float | None, float | None]:
    """A device that is new, or whose counters were reset, counts from the next reading on."""
    grown = [(a - old[name][0], b - old[name][1]) for name, (a, b) in new.items() if name in old]
    valid = [each for each in grown if min(each) >= 0]
    if not valid:
        return None, None
    first, second = (round(sum(each) / seconds, 1) for each in zip(*valid, strict=True))
    return first, second
