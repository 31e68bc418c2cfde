"""The run's side of a cancellation that waits: see clients/prefect/cancellation.py.

An unreachable Prefect fails no work here. Nobody can cancel a run meanwhile.
"""

import time
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from threading import Condition, Event

from prefect.logging import get_run_logger
from prefect.runtime import flow_run

from clients.errors import ServiceUnreachable
from clients.prefect.client import Prefect, RetryingPrefect
from fleet.machines.records import Machine
from flows.runtime.runs import Run
from standalone.base.errors import DeadlineExceeded

_KILLED_WITHIN_SECONDS = 300
# A process performs one run, and works on its machines in threads.
_finishing = set[str]()
_changed = Condition()
_may_be_requested = Event()


def begin(run: Run, machine: Machine) -> None:
    """Make any cancellation wait for this machine until `end`. Stops an already cancelled run."""
    if machine.id in _finishing:
        return
    _may_be_requested.set()
    with _changed:
        _finishing.add(machine.id)
    with _prefect(run) as prefect:
        prefect.begin_finishing(run.id, flow_run.run_count, machine.id, machine.name)
    if is_requested(run):
        end(run, machine)
        stop_if_requested(run)


def end(run: Run, machine: Machine) -> None:
    if machine.id not in _finishing:
        return
    with _prefect(run) as prefect:
        prefect.end_finishing(run.id, flow_run.run_count, machine.id)
    with _changed:
        _finishing.discard(machine.id)
        _changed.notify_all()


def has_outlasted_request(run: Run, machine: Machine) -> bool:
    return machine.id in _finishing and is_requested(run)


def is_requested(run: Run) -> bool:
    if _may_be_requested.is_set():
        with _prefect(run) as prefect:
            return prefect.run(run.id).is_being_cancelled
    return False


def stop_if_requested(run: Run, is_work_left: Callable[[], bool] = lambda: True) -> None:
    """If a cancellation is pending, wait for all machines, then cancel the run if work is left."""
    if not is_requested(run):
        return
    with _changed:
        _changed.wait_for(lambda: not _finishing)  # each of their steps has its own deadline
    if not is_work_left():
        return
    with closing(RetryingPrefect(run.settings)) as prefect:
        if prefect.run(run.id).state_type == "RUNNING":
            prefect.cancel(run.id)
    time.sleep(_KILLED_WITHIN_SECONDS)
    raise DeadlineExceeded("The run was cancelled, but its worker did not stop it.")


@contextmanager
def _prefect(run: Run) -> Iterator[Prefect]:
    try:
        with closing(Prefect(run.settings)) as prefect:
            yield prefect
    except ServiceUnreachable as error:
        get_run_logger().warning("%s", error.detail)
