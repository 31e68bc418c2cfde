"""Retry and cancel provisionings, both those still in the outbox and those with a Prefect flow run.

The API and the command line both use this module.
"""

from datetime import UTC, datetime, timedelta

from clients.prefect.client import Prefect
from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import ProvisioningState
from standalone.base.errors import IllegalTransition

_LATE = timedelta(hours=1)


def retry(registry: Registry, orchestrator: Prefect, provisioning_id: str) -> Provisioning:
    """Retry a failed or cancelled provisioning: its flow run if Prefect has one, else a new run.

    Raises IllegalTransition for any other provisioning, and while the flow run has not ended, since
    a retry would start a second process. Also raises UnknownProvisioning, ServiceUnreachable and
    Refused.
    """
    with registry.read() as session:
        provisioning = provisionings.get(session, provisioning_id)
    _check_retry(provisioning)
    run_id = provisioning.flow_run_id
    run = orchestrator.runs([run_id]).get(run_id) if run_id else None
    if run is not None:
        if not run.has_ended:
            raise IllegalTransition(
                f"The run of provisioning {provisioning.id} has not ended: it is {run.state_type}.",
                remedy=f"Follow it: muster runs logs -f {run.id}",
            )
        orchestrator.retry(run.id)
        with registry.read() as session:
            return provisionings.get(session, provisioning_id)
    with registry.write() as session:
        return provisionings.requeued(session, provisioning_id, now=datetime.now(UTC))


def cancel_late_runs(registry: Registry, orchestrator: Prefect) -> None:
    """Cancel the flow runs of provisionings that were cancelled while the outbox submitted them.

    A submission that failed, such as by a timeout, may have created a run too. Raises
    ServiceUnreachable.
    """
    now = datetime.now(UTC)
    with registry.read() as session:
        cancelled = provisionings.cancelled_in_outbox(session, since=now - _LATE)
    if not cancelled:
        return
    for provisioning_id, run in orchestrator.runs_of_keys([each.id for each in cancelled]).items():
        if not run.has_ended:
            orchestrator.cancel(run.id)
        with registry.write() as session:  # last, so that a failure before it is tried again
            provisionings.submitted(session, provisioning_id, run.id, now=now)


def _check_retry(provisioning: Provisioning) -> None:
    """Raise IllegalTransition unless the provisioning failed or was cancelled."""
    if provisioning.state is ProvisioningState.SUCCEEDED:
        raise IllegalTransition(
            f"Provisioning {provisioning.id} succeeded, so there is nothing to retry.",
            remedy=f'To configure {provisioning.machine_name} again: ./muster chat "provision '
            f'{provisioning.machine_name}"',
        )
    if provisioning.state in {ProvisioningState.QUEUED, ProvisioningState.RUNNING}:
        raise IllegalTransition(
            f"The provisioning of {provisioning.machine_name} is already {provisioning.state}.",
            remedy=f"See: muster runs list --on {provisioning.machine_name}",
        )


def _check_cancel(provisioning: Provisioning) -> None:
    """Raise IllegalTransition if it has ended, unless it failed: it may be retrying."""
    if provisioning.state in {ProvisioningState.SUCCEEDED, ProvisioningState.CANCELLED}:
        raise IllegalTransition(
            f"The provisioning of {provisioning.machine_name} has ended ({provisioning.state}), "
            "so there is nothing to cancel.",
            remedy=f"See: muster runs list --on {provisioning.machine_name}",
        )


def cancel(registry: Registry, orchestrator: Prefect, provisioning_id: str) -> Provisioning:
    """Cancel a provisioning: immediately if it is in the outbox, else by cancelling its flow run.

    Raises UnknownProvisioning, IllegalTransition, ServiceUnreachable, Refused.
    """
    with registry.write() as session:
        # Lock the row, so that the outbox cannot submit it between this check and the update.
        provisioning = provisionings.get(session, provisioning_id, lock=True)
        _check_cancel(provisioning)
        if provisioning.flow_run_id is None:
            return provisionings.ended(
                session,
                provisioning_id,
                ProvisioningState.CANCELLED,
                now=datetime.now(UTC),
                reason="cancelled",
            )
    orchestrator.cancel(provisioning.flow_run_id)
    return provisioning
