"""Record a failed flow run in TODO.md and end its provisioning.

Used by the flow hooks and the record-failure flow. Reads from Prefect's API; idempotent.
"""

from collections.abc import Mapping
from contextlib import closing, suppress
from datetime import datetime
from typing import Any

from clients.prefect import failures
from clients.prefect.responses import FAILED_STATES
from fleet.applications.known_secrets import redactor
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.states import ProvisioningState
from standalone.base.errors import UnknownMachine, UnknownProvisioning

_PROVISIONING_PARAMETER = "job_id"
_MACHINE_PARAMETER = "machine"


class Work(Frozen):
    """A run's target, taken from its parameters: a provisioning, a named machine, or nothing
    that the registry tracks.
    """

    provisioning_id: str | None = None
    machine: str | None = None


def record(settings: Settings, flow_run_id: str) -> int:
    """End a failed run's provisioning, and add missing TODO.md entries for its attempts.

    Returns the number of entries written.
    """
    from clients.prefect.client import RetryingPrefect  # noqa: PLC0415 - not needed to begin a run

    with closing(RetryingPrefect(settings)) as prefect:
        run = prefect.runs([flow_run_id]).get(flow_run_id)
        if run is None or run.parent_task_run_id or run.flow in failures.NOT_RECORDED:
            return 0
        failed = failures.attempts(prefect.history(run.id))
        try:
            if run.state_type in FAILED_STATES and failed:
                # A run that never began has no hook, so only the reconciler would end its work.
                _, last = failed[-1]
                reason, work = failures.reason_of(last.message, last.name), work_of(run.parameters)
                with suppress(UnknownProvisioning, UnknownMachine):
                    end_work(
                        settings, run.id, work, ProvisioningState.FAILED, reason, last.timestamp
                    )
        finally:
            # They are owed also while the registry is away.
            written = failures.record(prefect, run, failed, settings, redactor(settings))
    return written


def settle_children(settings: Settings, flow_run_id: str, message: str) -> str:
    """Mark a dead run's subflows as Crashed, and return the run's own state."""
    from clients.prefect.client import RetryingPrefect  # noqa: PLC0415 - not needed to begin a run

    with closing(RetryingPrefect(settings)) as prefect:
        prefect.settle_children(flow_run_id, "CRASHED", message)
        return prefect.run(flow_run_id).state_type


def work_of(parameters: Mapping[str, Any]) -> Work:
    """Extract the target provisioning or machine from a run's parameters. Pure."""
    provisioning_id, machine = (
        parameters.get(_PROVISIONING_PARAMETER),
        parameters.get(_MACHINE_PARAMETER),
    )
    return Work(
        provisioning_id=None if provisioning_id is None else str(provisioning_id),
        machine=None if machine is None else str(machine),
    )


def end_work(
    settings: Settings,
    flow_run_id: str,
    work: Work,
    outcome: ProvisioningState,
    reason: str,
    at: datetime,
) -> None:
    """Record in the registry how and when a run's work ended. A late report does not affect a newer
    attempt. Raises UnknownProvisioning, UnknownMachine.
    """
    if work == Work():
        return
    from flows.runtime.records import opened  # noqa: PLC0415 - slow, and not needed to begin a run

    with opened(settings) as records:
        if work.provisioning_id is not None:
            records.provisioning_ended(work.provisioning_id, outcome, reason, at)
        # A cancellation is no evidence of a failure: the reconciler asks the machine.
        if work.machine is not None and outcome is not ProvisioningState.CANCELLED:
            records.manual_provisioning_ended(work.machine, flow_run_id, reason)
