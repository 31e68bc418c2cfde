"""Configure a machine that has called home: the steps that several flows share."""

from collections.abc import Callable

from fleet.machines.records import Machine
from flows.run_playbook import run_playbook
from flows.runtime.runs import Run
from tasks.machines import provisioning as steps


def configure(run: Run, machine_id: str) -> Machine:
    """Run the configured playbook and verify the machine. The caller holds the machine lock.

    A retry of the run skips steps that have finished.
    """
    # Read again, because it may have changed while the run waited for the lock.
    machine = run.records.machine(machine_id)
    steps.pin_host_keys(run.settings, machine)
    steps.refresh_inventory(run.settings, machine, run.records.fleet)
    unless_lost(
        lambda: run_playbook(limit=machine.name), lambda: run_playbook.fn(limit=machine.name)
    )
    steps.verify(run.settings, machine)
    return machine


def unless_lost[T](step: Callable[[], T], again: Callable[[], T]) -> T:
    """The result of `step`, or of `again` if Prefect has lost the stored result.

    Prefect does not flush results to the disk, so a power cut can leave an empty file, or none, for
    a step that counts as finished.
    """
    try:
        return step()
    except ValueError:  # includes the errors of json and pydantic
        return again()
