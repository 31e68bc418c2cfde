"""Cut the power at random moments between the first call home and `ready`, and see how it ends.

Machines lose it one by one, or the host and all its machines at once. The variables
MUSTER_BENCH_CUTS and MUSTER_BENCH_SEED choose how many cuts of each there are, and when;
MUSTER_BENCH_MACHINES, how many machines are configured at a time.
"""

import os
import random
import re
import subprocess
import tempfile
import time
from collections.abc import Callable, Iterator, Sequence
from contextlib import closing, contextmanager
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

import psutil

from bench.disk import Disk, disk_in
from bench.figures import Figure
from bench.plane import Plane, running_plane, settings_in, wait_for
from clients.prefect.client import Prefect
from fleet.base.processes import marked
from fleet.home.settings import CHECKOUT, Settings
from fleet.machines.records import Machine, Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.registry.database import open_registry
from fleet.machines.states import ACTIVE_PROVISIONING_STATES, MachineState
from lab import machine as laboratory
from lab.machine_processes import find_processes
from lab.processes import kill_and_wait
from lab.store import list_records
from lab.teardown import cleanup_leftovers
from netboot.dispatch import provisioning_control
from standalone.base.errors import UnknownMachine

_MACHINES = int(os.environ.get("MUSTER_BENCH_MACHINES", "5"))
_READY_SECONDS = 1800.0
# How long a machine stays failed, with no active provisioning, before a person presses Retry.
_PATIENCE = 60.0
_NAMES = tuple(f"lab-{number}" for number in range(1, _MACHINES + 1))


class End(StrEnum):
    """How a machine ended that had lost its power."""

    ALONE = "ready by itself"
    RETRIED = "ready after one Retry"
    HARMED = "called ready, but not configured"
    NEVER = "not ready"


@dataclass(frozen=True)
class Cut:
    """A power cut `after` seconds from the first call home; `seconds` from there until the end."""

    after: float
    end: End
    seconds: float


def measure() -> list[Figure]:
    """Configure a few machines at the same time, again and again; prints a line for each cut."""
    seed = int(os.environ.get("MUSTER_BENCH_SEED", "1"))
    wanted = int(os.environ.get("MUSTER_BENCH_CUTS", "10"))
    chance = random.Random(seed)
    usual = _undisturbed()
    print(f"the first is ready {usual:.0f} s after the first call home", flush=True)
    kinds: dict[str, Callable[[random.Random, float], Sequence[Cut]]] = {
        "a machine's power cut": _machines_cut,
        "the power of host and machines cut": _house_cut,
    }
    return [
        figure_of(what, _some(what, wanted, cuts, chance, usual), seed)
        for what, cuts in kinds.items()
    ]


def figure_of(what: str, cuts: Sequence[Cut], seed: int) -> Figure:
    """The table's row. Pure."""
    ends = ", ".join(f"{sum(cut.end is end for cut in cuts)} {end}" for end in End)
    seconds = tuple(cut.seconds for cut in cuts)
    return Figure(f"{what} → ready", seconds, "s", "", 0, f"{ends}; seed {seed}")


def _some(
    what: str,
    wanted: int,
    cuts: Callable[[random.Random, float], Sequence[Cut]],
    chance: random.Random,
    usual: float,
) -> Sequence[Cut]:
    made: list[Cut] = []
    while len(made) < wanted:
        for cut in cuts(chance, usual):
            print(f"{what}, {cut.after:.1f} s: {cut.end}, {cut.seconds:.0f} s", flush=True)
            made.append(cut)
    return made


def _undisturbed() -> float:
    """The seconds during which all machines are at work."""
    with _house() as (settings, _), _running(settings) as plane:
        began = _first_call(plane)
        return min(at for _, at in _settled(plane).values()) - began


def _machines_cut(chance: random.Random, usual: float) -> Sequence[Cut]:
    """Each machine loses its power once, at a moment of its own after its call home."""
    moments = {name: chance.uniform(0, usual) for name in _NAMES}
    called: dict[str, float] = {}
    cut_at: dict[str, float] = {}
    with _house() as (settings, _), _running(settings) as plane:
        while moments.keys() - cut_at:
            for name in sorted(moments.keys() - cut_at):
                machine, provisioning = _look(plane, name)
                if provisioning is not None:
                    called.setdefault(name, time.monotonic())
                if machine is not None and machine.state is MachineState.READY:
                    del moments[name]  # it was quicker
                elif name in called and time.monotonic() - called[name] >= moments[name]:
                    laboratory.crash(settings, name)
                    cut_at[name] = time.monotonic()
                    laboratory.boot(settings, name)
            time.sleep(0.1)
        ends = _settled(plane)
    return [
        Cut(at - called[name], ends[name][0], ends[name][1] - at) for name, at in cut_at.items()
    ]


def _house_cut(chance: random.Random, usual: float) -> Sequence[Cut]:
    """Everything loses its power at the same moment, and what was not on the disk yet."""
    after = chance.uniform(0, usual)
    with _house() as (settings, disk):
        with _running(settings) as plane:
            began = _first_call(plane)
            time.sleep(max(0.0, began + after - time.monotonic()))
            at_work = [name for name in _NAMES if not _is_ready(plane, name)]
            plane.registry.close()
            _cut_all(settings, disk, plane.up)
        cut_at = time.monotonic()
        with _running(settings) as plane:
            ends = _settled(plane)
            harmed = _harmed(settings)
    # Those that were ready before count only if that is no longer true.
    return [
        Cut(after, End.HARMED if name in harmed else end, at - cut_at)
        for name, (end, at) in ends.items()
        if name in at_work or name in harmed
    ]


def _harmed(settings: Settings) -> set[str]:
    """The machines on which the playbook still finds something to change."""
    done = subprocess.run(
        [CHECKOUT / "muster", "ansible", "playbook", "playbook.yaml"],
        env=os.environ | settings.to_environment(),
        cwd=CHECKOUT,
        capture_output=True,
        text=True,
        check=False,
    )
    told = dict(re.findall(r"^(lab-\d+) .* changed=(\d+)", done.stdout, re.MULTILINE))
    if told.keys() != set(_NAMES):
        raise RuntimeError(done.stdout[-3000:] + done.stderr[-1000:])
    if harmed := {name for name, changed in told.items() if int(changed)}:
        changes = re.findall(r"TASK \[.*\](?:.|\n)*?^changed: .*", done.stdout, re.MULTILINE)
        print("\n".join(change[-2000:] for change in changes), flush=True)
    return harmed


def _cut_all(settings: Settings, disk: Disk, up: int) -> None:
    """Cut the power of the disk first, so that nobody can write that the others are gone."""
    records = list_records(settings)
    of_machines = [mark for one in records for mark in find_processes(settings, one).all()]
    disk.cut()
    own = marked.marked(marked.HOME_MARK, str(settings.home))
    marked.end([psutil.Process(up), *own], grace=10, at_once=True)
    kill_and_wait(of_machines, what="the machines")
    disk.repair()
    cleanup_leftovers(settings)


@contextmanager
def _house() -> Iterator[tuple[Settings, Disk]]:
    with (
        tempfile.TemporaryDirectory(prefix="muster-bench-") as folder,
        disk_in(Path(folder)) as disk,
    ):
        settings = settings_in(disk.path / "home")
        try:
            yield settings, disk
        finally:
            cleanup_leftovers(settings)


@contextmanager
def _running(settings: Settings) -> Iterator[Plane]:
    """The control plane and its machines, until the end."""
    output = settings.home.parent.parent / "up.out"
    with running_plane(settings, output, "--lab", str(_MACHINES)) as up:
        registry = open_registry(settings.registry_url)
        with closing(registry):
            yield Plane(settings, registry, up.pid)


def _first_call(plane: Plane) -> float:
    wait_for("a call home", lambda: any(_look(plane, name)[1] for name in _NAMES), _READY_SECONDS)
    return time.monotonic()


def _is_ready(plane: Plane, name: str) -> bool:
    machine, _ = _look(plane, name)
    return machine is not None and machine.state is MachineState.READY


def _settled(plane: Plane) -> dict[str, tuple[End, float]]:
    """How each machine ends, and when. Retry is pressed once where one has failed for good."""
    ends: dict[str, tuple[End, float]] = {}
    failed: dict[str, float] = {}
    retried: set[str] = set()
    deadline = time.monotonic() + _READY_SECONDS
    while len(ends) < _MACHINES:
        now = time.monotonic()
        for name in sorted(set(_NAMES) - ends.keys()):
            machine, provisioning = _look(plane, name)
            state = machine.state if machine else None
            if state is MachineState.READY:
                ends[name] = (End.RETRIED if name in retried else End.ALONE, now)
            elif now > deadline:
                ends[name] = (End.NEVER, now)
            elif state is not MachineState.FAILED or _is_active(provisioning):
                failed.pop(name, None)
            elif now - failed.setdefault(name, now) > _PATIENCE:
                print(
                    f"{name} has failed: {provisioning.error if provisioning else machine}",
                    flush=True,
                )
                if name in retried or provisioning is None:
                    ends[name] = (End.NEVER, now)
                else:
                    retried.add(name)
                    failed.pop(name)
                    _retry(plane, provisioning)
        time.sleep(1)
    return ends


def _retry(plane: Plane, provisioning: Provisioning) -> None:
    with closing(Prefect(plane.settings)) as orchestrator:
        provisioning_control.retry(plane.registry, orchestrator, provisioning.id)


def _is_active(provisioning: Provisioning | None) -> bool:
    return provisioning is not None and provisioning.state in ACTIVE_PROVISIONING_STATES


def _look(plane: Plane, name: str) -> tuple[Machine | None, Provisioning | None]:
    """The machine, and its newest provisioning."""
    with plane.registry.read() as session:
        try:
            machine = machines.get(session, name)
        except UnknownMachine:
            return None, None
        newest = provisionings.listing(session, machine=name, limit=1)
        return machine, newest[0] if newest else None
