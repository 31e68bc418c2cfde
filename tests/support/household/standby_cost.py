"""What a standby costs at rest and after each backup, read from the kernel's counters."""

import os
import re
import time
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import NamedTuple

import psutil

from lab import machine
from tests.support.household.house import House

_DAY, _BACKUPS_A_DAY = 86_400, 24
# All that a member would not run: the watch, the receiver, and dormant servers.
_PROGRAMS = re.compile(r"standalone\.standby|postgres|^nginx|muster-dnsmasq")
_ALL = re.compile("")
_THREADS = {"standby", "cut-off"}


class _Counters(NamedTuple):
    cpu: float
    written: int
    memory: int


@dataclass(frozen=True)
class Cost:
    """Memory is the proportional set size. The `feed` is the control node's part."""

    megabytes: float
    percent_of_a_core: float
    megabytes_written_a_day: float
    feeds_percent_of_a_core: float
    load: float


@dataclass(frozen=True)
class RefreshCost:
    percent_of_a_core: float
    megabytes_written_a_day: float


def measure(house: House, standby: str, seconds: float) -> Cost:
    threads = _feeds_threads(house)
    before, feed_before = _counters(house, standby, _PROGRAMS), _feeds_seconds(threads)
    time.sleep(seconds)
    after, feed = _counters(house, standby, _PROGRAMS), _feeds_seconds(threads) - feed_before
    lasting = before.keys() & after.keys()
    cpu = sum(after[pid].cpu - before[pid].cpu for pid in lasting)
    written = sum(after[pid].written - before[pid].written for pid in lasting)
    return Cost(
        megabytes=round(sum(each.memory for each in after.values()) / 1e6),
        percent_of_a_core=round(100 * cpu / seconds, 2),
        megabytes_written_a_day=round(written / seconds * _DAY / 1e6, 1),
        feeds_percent_of_a_core=round(100 * feed / seconds, 2),
        load=round(os.getloadavg()[0], 1),
    )


def of_refreshes(house: House, standby: str) -> dict[str, RefreshCost]:
    """An upper bound for each PC: all that it does while the owner asks for a refresh."""
    before = {pc: _totals(house, pc) for pc in (house.control, standby)}
    house.muster("control-node", "standby", standby, "--yes")
    after = {pc: _totals(house, pc) for pc in before}
    return {
        pc: RefreshCost(
            round(100 * (after[pc].cpu - old.cpu) * _BACKUPS_A_DAY / _DAY, 2),
            round((after[pc].written - old.written) * _BACKUPS_A_DAY / 1e6),
        )
        for pc, old in before.items()
    }


def _totals(house: House, pc: str) -> _Counters:
    return _Counters(*map(sum, zip(*_counters(house, pc, _ALL).values(), strict=True)))


def _counters(house: House, pc: str, command: re.Pattern[str]) -> dict[int, _Counters]:
    """A process's counters include its children that have ended."""
    found = {}
    for each in _processes(house, pc, command):
        with suppress(psutil.NoSuchProcess):
            cpu, memory = sum(each.cpu_times()[:4]), each.memory_full_info().pss
            found[each.pid] = _Counters(cpu, each.io_counters().write_bytes, memory)
    return found


def _feeds_threads(house: House) -> list[Path]:
    apis = _processes(house, house.control, re.compile(r"netboot\.serve"))
    names = (name for api in apis for name in Path(f"/proc/{api.pid}/task").glob("*/comm"))
    found = [name.parent for name in names if name.read_text().strip() in _THREADS]
    assert len(_THREADS) == len(found)
    return found


def _feeds_seconds(threads: list[Path]) -> float:
    return sum(int((each / "schedstat").read_text().split()[0]) for each in threads) / 1e9


def _processes(house: House, pc: str, command: re.Pattern[str]) -> list[psutil.Process]:
    found, init = [], psutil.Process(machine.get_machine(house.lab, pc).leader_pid)
    for each in (init, *init.children(recursive=True)):
        with suppress(psutil.NoSuchProcess):
            found += [each] * bool(command.search(" ".join(each.cmdline())))
    assert found
    return found
