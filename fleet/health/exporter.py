"""Turn the metrics of Prometheus' node exporter into readings. Pure.

The metrics are untrusted: invalid lines are skipped, and strings and lists are truncated.
"""

import re
from collections import defaultdict
from contextlib import suppress

from prometheus_client.parser import text_string_to_metric_families
from prometheus_client.samples import Sample

from fleet.health.models import Filesystem, Readings, SmartDisk
from fleet.remote_text import sanitize

Metrics = dict[str, list[Sample]]

# Most lines are of no use here, and parsing them would take most of the time.
_WANTED = re.compile(
    r"""^(?:
        node_(?:load1|memory_Mem(?:Total|Available)_bytes|os_info|uname_info|systemd_version
            |filesystem_(?:(?:size|free|avail)_bytes|readonly)|hwmon_temp_celsius
            |thermal_zone_temp|power_supply_capacity)\b
        |node_systemd_unit_state(?=.*state="failed".*\ 1$)
        |node_logind_sessions(?!.*\ 0$)
        |smartmon_device_(?:active|smart_enabled|smart_healthy)\b
        |apt_(?:upgrades|autoremove)_pending\b
        |muster_
    ).*""",
    re.VERBOSE,
)
_TIME_OF_DAY = re.compile(r"([01]?\d|2[0-3]):[0-5]\d")
_MAX_LINE = 1000
_MAX_LINES = 2000
_MAX_ITEMS = 32
_MAX_TEXT = 120
_MAX_VALUE = 2.0**62
# Sensors that are not connected report values such as 127 or 255.
_MAX_CELSIUS = 120


def parse_readings(text: str) -> Readings:
    """The readings in the exporter's output. Missing metrics give None."""
    metrics = _parse(text)
    filesystems = _filesystems(metrics)
    sensors = metrics["node_hwmon_temp_celsius"] + metrics["node_thermal_zone_temp"]
    reboot = _whole(metrics, "muster_reboot_required")
    reboot_at = _label(metrics, "muster_auto_reboot", "time") or ""
    return Readings(
        load=next((each.value for each in metrics["node_load1"]), None),
        cores=_whole(metrics, "muster_cores"),
        memory_bytes=_whole(metrics, "node_memory_MemTotal_bytes"),
        memory_percent=_memory_percent(metrics),
        disk_percent=max((each.used_percent for each in filesystems), default=None),
        filesystems=filesystems or None,
        temperature_celsius=max(
            (each.value for each in sensors if 0 < each.value < _MAX_CELSIUS), default=None
        ),
        smart=_smart(metrics) or None,
        battery_percent=min(
            (min(each.value, 100) for each in metrics["node_power_supply_capacity"]), default=None
        ),
        os=_label(metrics, "node_os_info", "pretty_name"),
        kernel=_label(metrics, "node_uname_info", "release"),
        uptime_seconds=_whole(metrics, "muster_uptime_seconds"),
        pending_updates=_pending_updates(metrics),
        reboot_required=None if reboot is None else bool(reboot),
        failed_units=_failed_units(metrics),
        users=_users(metrics),
        auto_reboot_at=_reboot_time(reboot_at),
    )


def _reboot_time(text: str) -> str | None:
    """HH:MM, or `now`, which is unattended-upgrades' word for any time."""
    if _TIME_OF_DAY.fullmatch(text):
        return text.zfill(5)
    return text if text == "now" else None


def _text(text: str) -> str:
    return sanitize(text, _MAX_TEXT)


def _parse(text: str) -> Metrics:
    metrics: Metrics = defaultdict(list)
    lines = [line for line in text.split("\n") if len(line) < _MAX_LINE and _WANTED.match(line)]
    for line in lines[:_MAX_LINES]:
        with suppress(ValueError, IndexError, OverflowError):
            for family in text_string_to_metric_families(line):
                for sample in family.samples:
                    if 0 <= sample.value < _MAX_VALUE:
                        metrics[sample.name].append(sample)
    return metrics


def _whole(metrics: Metrics, name: str) -> int | None:
    return next((int(each.value) for each in metrics[name]), None)


def _by_label(metrics: Metrics, name: str, label: str) -> dict[str, float]:
    return {each.labels.get(label, ""): each.value for each in metrics[name]}


def _label(metrics: Metrics, name: str, label: str) -> str | None:
    return _text(next(iter(_by_label(metrics, name, label)), "")) or None


def _memory_percent(metrics: Metrics) -> float | None:
    total = _whole(metrics, "node_memory_MemTotal_bytes")
    available = _whole(metrics, "node_memory_MemAvailable_bytes")
    if not total or available is None or available > total:
        return None
    return round(100 * (1 - available / total), 1)


def _filesystems(metrics: Metrics) -> tuple[Filesystem, ...]:
    """One entry per device, under its shortest mount point. Read-only media are left out."""
    free, available, read_only = (
        _by_label(metrics, f"node_filesystem_{name}", "mountpoint")
        for name in ("free_bytes", "avail_bytes", "readonly")
    )
    found: dict[str, Filesystem] = {}
    sizes = metrics["node_filesystem_size_bytes"]
    for size in sorted(sizes, key=lambda each: len(each.labels.get("mountpoint", ""))):
        mount = size.labels.get("mountpoint", "")
        if mount not in free or mount not in available or (read_only.get(mount) and mount != "/"):
            continue
        used = max(0, size.value - free[mount])
        if usable := used + available[mount]:
            filesystem = Filesystem(
                mount=_text(mount),
                size_bytes=int(size.value),
                free_bytes=int(available[mount]),
                used_percent=round(100 * used / usable, 1),
            )
            found.setdefault(size.labels.get("device", mount), filesystem)
    return tuple(found.values())[:_MAX_ITEMS]


def _smart(metrics: Metrics) -> tuple[SmartDisk, ...]:
    listed, enabled, healthy = (
        _by_label(metrics, f"smartmon_device_{name}", "disk")
        for name in ("active", "smart_enabled", "smart_healthy")
    )
    disks = []
    for path in sorted(listed)[:_MAX_ITEMS]:
        # smartmon.sh reports a disk without SMART as unhealthy, and NVMe's SMART as disabled.
        is_failing = healthy.get(path) == 0 and (enabled.get(path) or "nvme" in path)
        health = "passed" if healthy.get(path) else "failing" if is_failing else "unknown"
        disks.append(SmartDisk(device=_text(path.removeprefix("/dev/")), health=health))
    return tuple(disks)


def _pending_updates(metrics: Metrics) -> int | None:
    # apt_info.py omits the upgrades if there are none, but always writes the other metric.
    if not metrics["apt_autoremove_pending"]:
        return None
    return int(sum(each.value for each in metrics["apt_upgrades_pending"]))


def _failed_units(metrics: Metrics) -> tuple[str, ...] | None:
    if not metrics["node_systemd_version"]:
        return None
    names = sorted(_by_label(metrics, "node_systemd_unit_state", "name"))
    return tuple(map(_text, names[:_MAX_ITEMS]))


def _users(metrics: Metrics) -> int | None:
    """Count users: terminals in use or local seat sessions, whichever is greater.

    logind alone would count Muster's connections, and sees nobody without libpam-systemd.
    """
    terminals = _whole(metrics, "muster_terminals")
    seated = sum(
        each.value
        for each in metrics["node_logind_sessions"]
        if each.labels.get("seat") and each.labels.get("class") != "greeter"
    )
    return None if terminals is None else max(terminals, int(seated))
