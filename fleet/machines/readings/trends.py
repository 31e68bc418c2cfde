"""What the rules remember of earlier readings: growth, restarts and error rates. Pure."""

from itertools import pairwise
from statistics import median
from typing import NamedTuple

from pydantic import BaseModel

from fleet.machines.readings.system import Link, System
from fleet.machines.readings.table import Readings

_DAY = 86_400
# Six steps make a whole day, over which a daily log rotation cancels out.
_STEPS = 6
_RESTARTS_FORGOTTEN = 300
_LOOP_RESTARTS = 3
_LONGEST_FIRST_INTERVAL = 30
_WINDOW = Link(errors=50, packets=5_000)
_BAD_SHARE = 0.01


class Usage(NamedTuple):
    at: int
    free_mb: int


class Restarts(NamedTuple):
    """A series of automatic restarts. Times are Unix times."""

    times: int
    since: float
    last: float

    def is_loop(self, now: float) -> bool:
        """Whether there were several, and the next one is not overdue."""
        interval = (self.last - self.since) / self.times
        return self.times >= _LOOP_RESTARTS and now - self.last <= 1.5 * interval


class ErrorRate(NamedTuple):
    """The counters at the start of a window, and how many windows in a row were bad."""

    start: Link
    bad_windows: int = 0
    percent: int = 0


class Trends(BaseModel, frozen=True):
    """`usage` has each mounted filesystem that has been writable."""

    usage: dict[str, tuple[Usage, ...]] = {}
    restarts: dict[str, Restarts] = {}
    links: dict[str, ErrorRate] = {}
    incidents: dict[str, int] = {}
    """When each of the machine's incidents was first seen."""

    def after(self, before: Readings, new: Readings, now: float) -> Trends:
        system, restarts = new.system or System(), self.restarts
        if before.at and before.failed_units is not None and new.failed_units is not None:
            old = (before.system or System()).restarts
            restarts = _restarts(restarts, old, system.restarts, before.at.timestamp(), now)
        seen = {name: self.incidents.get(name, int(now)) for name in system.incidents}
        incidents = seen or self.incidents
        if new.filesystems is None:
            return self.model_copy(update={"restarts": restarts, "incidents": incidents})
        usage = {mount: self.usage[mount] for mount in system.mount_errors if mount in self.usage}
        for each in new.filesystems:
            if each.mount in self.usage or not each.read_only:
                sample = Usage(int(now), each.free_bytes >> 20)
                usage[each.mount] = _sampled(self.usage.get(each.mount, ()), sample)
        links = {name: _rate(self.links.get(name), link) for name, link in system.links.items()}
        return Trends(usage=usage, restarts=restarts, links=links, incidents=incidents)

    def days_left(self, mount: str, free_bytes: int) -> float | None:
        """When a filesystem is full, if it grew in most steps of the last day and in total."""
        samples = self.usage.get(mount, ())
        if len(samples) <= _STEPS:
            return None
        free = free_bytes >> 20
        usual = median(_growth(*pair) for pair in pairwise(samples))
        in_total = _growth(samples[0], Usage(samples[-1].at, max(free, samples[-1].free_mb)))
        per_day = min(usual, in_total)
        return free / per_day if per_day > 0 else None


def _growth(old: Usage, new: Usage) -> float:
    return (old.free_mb - new.free_mb) * _DAY / (new.at - old.at)


def _sampled(samples: tuple[Usage, ...], new: Usage) -> tuple[Usage, ...]:
    if not samples or new.at < samples[-1].at:  # the clock was set back
        return (new,)
    return (*samples[-_STEPS:], new) if new.at - samples[-1].at >= _DAY / _STEPS else samples


def _restarts(
    series: dict[str, Restarts], old: dict[str, int], new: dict[str, int], then: float, now: float
) -> dict[str, Restarts]:
    # systemd resets the counter when somebody starts the unit.
    found = {
        unit: each
        for unit, each in series.items()
        if unit in new and now - each.last < _RESTARTS_FORGOTTEN
    }
    for unit, count in new.items():
        if added := count - old.get(unit, 0) if count >= old.get(unit, 0) else count:
            so_far = found.get(unit, Restarts(0, max(then, now - _LONGEST_FIRST_INTERVAL), now))
            found[unit] = Restarts(so_far.times + added, so_far.since, now)
    return found


def _rate(rate: ErrorRate | None, link: Link) -> ErrorRate:
    if rate is None or link.errors < rate.start.errors or link.packets < rate.start.packets:
        return ErrorRate(link)
    errors, packets = link.errors - rate.start.errors, link.packets - rate.start.packets
    if errors < _WINDOW.errors and packets < _WINDOW.packets:
        return rate
    share = errors / (errors + packets)
    return ErrorRate(link, rate.bad_windows + 1 if share >= _BAD_SHARE else 0, round(100 * share))
