"""Which entries to run, in which order, and how many at once. All functions are pure."""

import math
from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from datetime import UTC, datetime

from tests.runner.entries import Entry
from tests.runner.passes import Pass

# tests/conftest.py divides the ports into this many shares.
MAX_WORKERS = 4
# Tests wait in bursts, so a little overbooking keeps the cores busy.
_OVERBOOKING = 1.25
_NEVER = datetime.min.replace(tzinfo=UTC)


@dataclass(frozen=True)
class Standing:
    """An entry, the files on which it depends, its last pass, and whether that still holds."""

    entry: Entry
    inputs: frozenset[str]
    last: Pass | None = None
    holds: bool = False

    @property
    def is_timed(self) -> bool:
        return bool(self.last and self.last.wall)

    @property
    def minutes(self) -> float:
        return self.last.wall / 60 if self.last and self.last.wall else self.entry.estimate

    @property
    def share(self) -> float:
        """The cores that it keeps busy; one until that is measured."""
        if self.entry.alone:
            return math.inf
        last = self.last
        return last.cpu / last.wall if last and last.cpu and last.wall else 1.0

    def covered(self, changed: frozenset[str]) -> frozenset[str]:
        """Deleted files are no inputs any more, but still match the paths."""
        return (self.inputs & changed) | self.entry.covers.among(changed)


@dataclass(frozen=True)
class Selection:
    """`uncovered` has the changed files whose entries were all deferred."""

    run: tuple[Standing, ...]
    deferred: tuple[Standing, ...] = ()
    uncovered: frozenset[str] = frozenset()


def for_change(standings: Sequence[Standing], changed: frozenset[str], budget: float) -> Selection:
    """Cover each changed file once and cheaply, within `budget` minutes; a greedy set cover.

    A pass that holds has covered its files already. All other affected entries are deferred.
    """
    covers = {each: files for each in standings if (files := each.covered(changed))}
    proven = _union(files for each, files in covers.items() if each.holds)
    needed, chosen = _union(covers.values()) - proven, list[Standing]()

    def left_by(run: Iterable[Standing]) -> frozenset[str]:
        return needed - _union(covers[each] for each in run)

    while True:
        left, spare = left_by(chosen), budget - sum(each.minutes for each in chosen)
        useful = [each for each in covers if covers[each] & left and each.minutes <= spare]
        if not useful:
            break
        chosen.append(min(useful, key=lambda each: each.minutes / len(covers[each] & left)))
        # The new entry may make earlier ones needless.
        for each in sorted(chosen, key=lambda each: -each.minutes):
            if left_by(others := [x for x in chosen if x != each]) == left_by(chosen):
                chosen = others
    deferred = [each for each in covers if each not in chosen and not each.holds]
    return Selection(longest_first(chosen), oldest_first(deferred), left_by(chosen))


def stale(standings: Iterable[Standing]) -> tuple[Standing, ...]:
    """The entries whose pass does not hold."""
    return oldest_first(each for each in standings if not each.holds)


def without_pass_since(standings: Iterable[Standing], since: datetime) -> tuple[Standing, ...]:
    """A pass that a failure has withdrawn does not count."""
    return longest_first(
        x for x in standings if not (x.last and x.last.digest and x.last.at >= since)
    )


def oldest_first(standings: Iterable[Standing]) -> tuple[Standing, ...]:
    """`metal` comes last, because it would keep all others waiting for hours."""
    return tuple(
        sorted(standings, key=lambda x: (x.entry.is_metal, x.last.at if x.last else _NEVER))
    )


def longest_first(standings: Iterable[Standing]) -> tuple[Standing, ...]:
    """Those that run alone come first, while nothing else runs."""
    return tuple(sorted(standings, key=lambda each: (not each.entry.alone, -each.minutes)))


def admit(waiting: Iterable[Standing], running: Sequence[Standing], cores: int) -> Standing | None:
    """The first waiting entry that fits beside the running ones. None overtakes an `alone` one."""
    if len(running) >= MAX_WORKERS:
        return None
    spare = cores * _OVERBOOKING - sum(each.share for each in running)
    # Laboratories need their CPU time in peaks, and three time out on two cores.
    is_full = sum(each.entry.has_laboratory for each in running) >= cores
    for each in waiting:
        if not running or (each.share <= spare and not (is_full and each.entry.has_laboratory)):
            return each
        if each.entry.alone:
            break
    return None


def _union(sets: Iterable[frozenset[str]]) -> frozenset[str]:
    return frozenset[str]().union(*sets)
