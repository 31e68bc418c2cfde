"""Read the metrics of Prometheus' node exporter. Pure.

The metrics are untrusted: invalid lines are skipped, and strings and lists are truncated.
Each function here takes the metrics and the name that `table.py` declares with it.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from itertools import islice

from pydantic import BaseModel

from standalone.base.remote_text import sanitize

_LINE = re.compile(r"^(\w+)[ {].{0,900}$", re.MULTILINE)
# prometheus_client's parser takes 50 µs a line, which is too slow for 1,000 machines.
_SAMPLE = re.compile(r"\w+(?:\{(.*)\})? +(\d[\d.]*(?:e[+-]?\d+)?)(?: +-?\d+)?\s*")
_LABEL = re.compile(r'(\w+)="([^"\\]*(?:\\.[^"\\]*)*)"')
_ESCAPE = re.compile(r"\\(.)")
_TIME_OF_DAY = re.compile(r"([01]?\d|2[0-3]):[0-5]\d")
_MAX_SAMPLES = 500
MAX_ITEMS = 32
NOT_ZERO = "(?<! 0)$"
_MAX_TEXT = 120
_MAX_VALUE = 2.0**62
# Sensors that are not connected report values such as 127 or 255.
_MAX_CELSIUS = 120
_CPU_SENSOR = re.compile("coretemp|k8temp|k10temp|zenpower|cpu.thermal|x86_pkg_temp")
_DISK_SENSOR = re.compile("nvme|drivetemp")


class Filesystem(BaseModel, frozen=True):
    """A mounted filesystem. `used_percent` leaves out root's reserve, as `df` does."""

    mount: str
    size_bytes: int
    free_bytes: int
    used_percent: float
    device: str = ""
    inodes_percent: float | None = None
    read_only: bool = False

    def __str__(self) -> str:
        return f"{self.mount} {self.used_percent:.0f} % ({self.size_bytes / 1e9:.0f} GB)"


class Metrics:
    """The exporter's output. Lines are parsed on demand, because most are of no use here."""

    def __init__(self, text: str) -> None:
        self._lines: dict[str, list[str]] = defaultdict(list)
        for line in _LINE.finditer(text):
            self._lines[line[1]].append(line[0])

    def samples(self, name: str, matching: str = "") -> Iterator[tuple[dict[str, str], float]]:
        """The labels and value of each of a metric's lines that match a regular expression."""
        lines = filter(re.compile(matching).search, self._lines[name])
        return filter(None, map(_sample, islice(lines, _MAX_SAMPLES)))

    def values(self, name: str, matching: str = "") -> list[float]:
        return [value for _, value in self.samples(name, matching)]

    def by_label(self, name: str, label: str, matching: str = "") -> dict[str, float]:
        return {labels.get(label, ""): value for labels, value in self.samples(name, matching)}


def _sample(line: str) -> tuple[dict[str, str], float] | None:
    """A line's labels and value. None if it is invalid, or the value is negative or huge."""
    if not (found := _SAMPLE.fullmatch(line)):
        return None
    try:
        value = float(found[2])
    except ValueError:
        return None
    labels = dict(_LABEL.findall(found[1] or ""))
    if "\\" in line:
        labels = {key: _ESCAPE.sub(_unescaped, text) for key, text in labels.items()}
    return (labels, value) if value < _MAX_VALUE else None


def _unescaped(escape: re.Match[str]) -> str:
    return "\n" if escape[1] == "n" else escape[1]


def number(metrics: Metrics, name: str) -> float | None:
    return next(iter(metrics.values(name)), None)


def rate(_metrics: Metrics, _name: str) -> None:
    """A rate takes two readings, so `counters.py` supplies it later."""


def whole(metrics: Metrics, name: str) -> int | None:
    return next(map(int, metrics.values(name)), None)


def flag(metrics: Metrics, name: str) -> bool | None:
    return next(map(bool, metrics.values(name)), None)


def label(key: str) -> Callable[[Metrics, str], str | None]:
    return lambda metrics, name: clean(next(iter(metrics.by_label(name, key)), "")) or None


def memory_percent(metrics: Metrics, name: str) -> float | None:
    total, available = whole(metrics, "node_memory_MemTotal_bytes"), whole(metrics, name)
    if not total or available is None or available > total:
        return None
    return round(100 * (1 - available / total), 1)


def filesystems(metrics: Metrics, name: str) -> tuple[Filesystem, ...] | None:
    """One entry per device, under its shortest mount point. Read-only ones come last."""
    free, available, inodes, free_inodes = (
        metrics.by_label(f"node_filesystem_{each}", "mountpoint")
        for each in ("free_bytes", "avail_bytes", "files", "files_free")
    )
    # The exporter of Debian 13 does not know ext4's `emergency_ro`.
    read_only = {
        mount
        for each in ("node_filesystem_readonly", "muster_emergency_ro")
        for mount in metrics.by_label(each, "mountpoint", NOT_ZERO)
    }
    sizes = {labels.get("mountpoint", ""): (labels, n) for labels, n in metrics.samples(name)}
    found: dict[object, Filesystem] = {}
    for mount in sorted(sizes, key=lambda each: (each in read_only and each != "/", len(each))):
        labels, size = sizes[mount]
        used = max(0, size - free.get(mount, 0))
        if mount in free and mount in available and (usable := used + available[mount]):
            total, unused = inodes.get(mount), free_inodes.get(mount)
            taken = max(0, 1 - unused / total) if total and unused is not None else None
            filesystem = Filesystem(
                mount=clean(mount),
                size_bytes=int(size),
                free_bytes=int(available[mount]),
                used_percent=round(100 * used / usable, 1),
                device=clean(labels.get("device", "")),
                inodes_percent=taken and round(100 * taken, 1),
                read_only=mount in read_only,
            )
            # All overlays have the same device name.
            device = filesystem.device if filesystem.device.startswith("/") else None
            found.setdefault((device or (filesystem.device, size), mount in read_only), filesystem)
    return tuple(found.values())[:MAX_ITEMS] or None


def fullest(metrics: Metrics, name: str) -> float | None:
    found = filesystems(metrics, name) or ()
    return max((e.used_percent for e in found if not e.read_only or e.mount == "/"), default=None)


def hottest(metrics: Metrics, name: str) -> float | None:
    """The CPU's own sensor, else the hottest other one: a board's open inputs can read 107 °C."""
    drivers = {
        labels.get("chip"): labels.get("chip_name", "")
        for labels, _ in metrics.samples("node_hwmon_chip_names")
    }
    sensors = {
        (labels.get("chip"), labels.get("label")): labels.get("sensor")
        for labels, _ in metrics.samples("node_hwmon_sensor_label", matching="Tctl|Tdie")
    }
    found = [(at.get("type", ""), value) for at, value in metrics.samples("node_thermal_zone_temp")]
    for labels, value in metrics.samples(name):
        chip = labels.get("chip", "")
        # Where a Ryzen has both, Tctl is up to 27 °C above the real temperature.
        if (chip, "Tdie") not in sensors or labels.get("sensor") != sensors.get((chip, "Tctl")):
            found.append((drivers.get(chip, chip), value))
    valid = [(source, value) for source, value in found if 0 < value < _MAX_CELSIUS]
    own = [value for source, value in valid if _CPU_SENSOR.search(source)]
    return max(own or (v for source, v in valid if not _DISK_SENSOR.search(source)), default=None)


def lowest_percent(metrics: Metrics, name: str) -> float | None:
    return min((min(each, 100) for each in metrics.values(name)), default=None)


def upgrades(metrics: Metrics, name: str) -> int | None:
    # apt_info.py omits the upgrades if there are none, but always writes the other metric.
    return int(sum(metrics.values(name))) if metrics.values("apt_autoremove_pending") else None


def unheld_upgrades(metrics: Metrics, name: str) -> int | None:
    """apt_info.py counts held packages as pending, although no update installs them."""
    pending = upgrades(metrics, name)
    return pending and max(0, pending - int(sum(metrics.values("apt_upgrades_held"))))


def failed_units(metrics: Metrics, name: str) -> tuple[str, ...] | None:
    names = sorted(metrics.by_label(name, "name", matching='state="failed".* 1$'))
    return tuple(map(clean, names[:MAX_ITEMS])) if metrics.values("node_systemd_version") else None


def users(metrics: Metrics, name: str) -> int | None:
    """Count users: terminals in use or local seat sessions, whichever is greater.

    logind alone would count Muster's connections, and sees nobody without libpam-systemd.
    """
    terminals = whole(metrics, name)
    seated = sum(
        count
        for labels, count in metrics.samples("node_logind_sessions", matching=NOT_ZERO)
        if labels.get("seat") and labels.get("class") != "greeter"
    )
    return None if terminals is None else max(terminals, int(seated))


def reboot_time(metrics: Metrics, name: str) -> str | None:
    """HH:MM, or `now`, which is unattended-upgrades' word for any time."""
    text = label("time")(metrics, name) or ""
    if _TIME_OF_DAY.fullmatch(text):
        return text.zfill(5)
    return text if text == "now" else None


def clean(text: str) -> str:
    return sanitize(text, _MAX_TEXT)
