"""Read the metrics of Prometheus' node exporter. Pure.

The metrics are untrusted: invalid lines are skipped, and strings and lists are truncated.
Each function here takes the metrics and the name that `readings.py` declares with it.
"""

import re
from collections import defaultdict
from collections.abc import Callable, Iterator
from contextlib import suppress

from pydantic import BaseModel

from fleet.remote_text import sanitize

_LINE = re.compile(r"^(\w+)[ {].{0,900}$", re.MULTILINE)
_TIME_OF_DAY = re.compile(r"([01]?\d|2[0-3]):[0-5]\d")
_MAX_SAMPLES = 500
_MAX_ITEMS = 32
_MAX_TEXT = 120
_MAX_VALUE = 2.0**62
# Sensors that are not connected report values such as 127 or 255.
_MAX_CELSIUS = 120


class Filesystem(BaseModel, frozen=True):
    """A mounted filesystem. `used_percent` leaves out root's reserve, as `df` does."""

    mount: str
    size_bytes: int
    free_bytes: int
    used_percent: float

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
        # Imported on use: every command loads this module, and only the monitor parses.
        from prometheus_client.parser import text_string_to_metric_families  # noqa: PLC0415

        for line in [*filter(re.compile(matching).search, self._lines[name])][:_MAX_SAMPLES]:
            with suppress(ValueError, IndexError, OverflowError):
                for family in text_string_to_metric_families(line):
                    yield from (
                        (s.labels, s.value) for s in family.samples if 0 <= s.value < _MAX_VALUE
                    )

    def values(self, name: str, matching: str = "") -> list[float]:
        return [value for _, value in self.samples(name, matching)]

    def by_label(self, name: str, label: str, matching: str = "") -> dict[str, float]:
        return {labels.get(label, ""): value for labels, value in self.samples(name, matching)}


def number(metrics: Metrics, name: str) -> float | None:
    return next(iter(metrics.values(name)), None)


def whole(metrics: Metrics, name: str) -> int | None:
    return next(map(int, metrics.values(name)), None)


def flag(metrics: Metrics, name: str) -> bool | None:
    return next(map(bool, metrics.values(name)), None)


def label(key: str) -> Callable[[Metrics, str], str | None]:
    return lambda metrics, name: _text(next(iter(metrics.by_label(name, key)), "")) or None


def memory_percent(metrics: Metrics, name: str) -> float | None:
    total, available = whole(metrics, "node_memory_MemTotal_bytes"), whole(metrics, name)
    if not total or available is None or available > total:
        return None
    return round(100 * (1 - available / total), 1)


def filesystems(metrics: Metrics, name: str) -> tuple[Filesystem, ...] | None:
    """One entry per device, under its shortest mount point. Read-only media are left out."""
    free, available, read_only = (
        metrics.by_label(f"node_filesystem_{each}", "mountpoint")
        for each in ("free_bytes", "avail_bytes", "readonly")
    )
    found: dict[str, Filesystem] = {}
    for labels, size in sorted(
        metrics.samples(name), key=lambda s: len(s[0].get("mountpoint", ""))
    ):
        mount = labels.get("mountpoint", "")
        if mount not in free or mount not in available or (read_only.get(mount) and mount != "/"):
            continue
        used = max(0, size - free[mount])
        if usable := used + available[mount]:
            filesystem = Filesystem(
                mount=_text(mount),
                size_bytes=int(size),
                free_bytes=int(available[mount]),
                used_percent=round(100 * used / usable, 1),
            )
            found.setdefault(labels.get("device", mount), filesystem)
    return tuple(found.values())[:_MAX_ITEMS] or None


def fullest(metrics: Metrics, name: str) -> float | None:
    return max((each.used_percent for each in filesystems(metrics, name) or ()), default=None)


def hottest(metrics: Metrics, name: str) -> float | None:
    sensors = metrics.values(name) + metrics.values("node_thermal_zone_temp")
    return max((each for each in sensors if 0 < each < _MAX_CELSIUS), default=None)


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
    return tuple(map(_text, names[:_MAX_ITEMS])) if metrics.values("node_systemd_version") else None


def users(metrics: Metrics, name: str) -> int | None:
    """Count users: terminals in use or local seat sessions, whichever is greater.

    logind alone would count Muster's connections, and sees nobody without libpam-systemd.
    """
    terminals = whole(metrics, name)
    seated = sum(
        count
        for labels, count in metrics.samples("node_logind_sessions", matching="(?<! 0)$")
        if labels.get("seat") and labels.get("class") != "greeter"
    )
    return None if terminals is None else max(terminals, int(seated))


def reboot_time(metrics: Metrics, name: str) -> str | None:
    """HH:MM, or `now`, which is unattended-upgrades' word for any time."""
    text = label("time")(metrics, name) or ""
    if _TIME_OF_DAY.fullmatch(text):
        return text.zfill(5)
    return text if text == "now" else None


def _text(text: str) -> str:
    return sanitize(text, _MAX_TEXT)
