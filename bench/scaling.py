"""Measure how many runs a minute end with one, two, four and eight at the same time."""

import asyncio
import time

from bench.callers import burst, enrol
from bench.figures import Figure
from bench.plane import Plane, control_plane, wait_for
from fleet.machines.registry import provisionings
from fleet.machines.states import ACTIVE_PROVISIONING_STATES

AT_ONCE = (1, 2, 4, 8)
MACHINES = 10
# Runs that are not counted; they fill the caches.
WARM_UP = 1
_SECONDS = 600


def measure(**variables: str) -> list[Figure]:
    """Let machines call home that do not exist, so a run is all that Muster itself does for one.

    Each leaves a second run, which records the failure.
    """
    figures = []
    for at_once in AT_ONCE:
        with control_plane(MUSTER_MAX_RUNS=str(at_once), **variables) as plane:
            _run(plane, "warm-up", WARM_UP)
            rate = 60 * MACHINES / _run(plane, "machine", MACHINES)
        figures.append(Figure(f"runs a minute, {at_once} at once", (rate,), "", "", 0))
    return figures


def _run(plane: Plane, prefix: str, count: int) -> float:
    """The seconds until the runs of `count` call homes have ended."""
    callers = enrol(plane, prefix, count)
    names = {caller.name for caller in callers}
    began = time.monotonic()
    asyncio.run(burst(callers, plane.settings.api_port, count))

    def all_ended() -> bool:
        with plane.registry.read() as session:
            found = [each for each in provisionings.listing(session) if each.machine_name in names]
        return not any(each.state in ACTIVE_PROVISIONING_STATES for each in found)

    wait_for(f"the end of {count} runs", all_ended, _SECONDS)
    return time.monotonic() - began
