"""The time of each test file, in `tests/times.json`. `./muster test times` writes it.

CPU time counts pytest's process and its descendants, also laboratory machines. A shared server's
start counts for the first file that uses it.
"""

import json
from collections.abc import Iterable, Mapping
from pathlib import Path
from typing import NamedTuple

from standalone.base.atomic_files import atomic_write
from tests.runner import junit

FILE = "tests/times.json"


class Seconds(NamedTuple):
    cpu: float = 0.0
    wall: float = 0.0


def read(checkout: Path) -> dict[str, Seconds]:
    """The times by file, each named by its path below tests/."""
    recorded = json.loads((checkout / FILE).read_bytes())
    return {file: Seconds(**seconds) for file, seconds in recorded.items()}


def record(checkout: Path, reports: Iterable[Path]) -> None:
    """Take the times from these JUnit reports. Files that did not run keep theirs."""
    measured: dict[str, Seconds] = {}
    for file, cpu, wall in (each for report in reports for each in junit.read_times(report)):
        so_far = measured.get(file, Seconds())
        measured[file] = Seconds(so_far.cpu + cpu, so_far.wall + wall)
    known = read(checkout) | measured
    _write(checkout, {file: known[file] for file in known if (checkout / "tests" / file).exists()})


def _write(checkout: Path, times: Mapping[str, Seconds]) -> None:
    """One line for each file keeps merges simple."""
    lines = (
        f'  {json.dumps(file)}: {{"cpu": {cpu:.1f}, "wall": {wall:.1f}}}'
        for file, (cpu, wall) in sorted(times.items())
    )
    atomic_write(checkout / FILE, "{\n" + ",\n".join(lines) + "\n}\n")
