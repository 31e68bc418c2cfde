"""Track the flow run and outcome of provisioning by hand, which has no row in the outbox."""

from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Machine
from fleet.machines.registry import events, machines, provisionings, tokens
from fleet.machines.registry.tables import EventRow
from fleet.machines.states import MachineState

PROVISIONING = "provisioning"


def started(session: Session, machine_id: str, flow_run_id: str, *, now: datetime) -> Machine:
    """Record that a flow run configures the machine.

    Raises UnknownMachine, IllegalTransition (a machine that has not called home).
    """
    machine = machines.transition(
        session, machine_id, MachineState.CONFIGURING, now=now, message="being provisioned by hand"
    )
    events.record(
        session,
        at=now,
        kind=PROVISIONING,
        message="provisioning by hand started",
        machine_id=machine.id,
        data={"flow_run_id": flow_run_id},
    )
    return machine


def succeeded(session: Session, machine_id: str, *, now: datetime) -> Machine:
    """Record that the machine is ready. Its waiting provisionings succeed, and the token that it
    called home with is spent.
    """
    machines.transition(
        session, machine_id, MachineState.CONFIGURING, now=now, message="provisioned by hand"
    )
    provisionings.settle_waiting(session, machine_id, now=now)
    tokens.spend_tokens(session, machine_id, now=now, used_only=True)
    return machines.transition(session, machine_id, MachineState.READY, now=now, message="ready")


def ended(
    session: Session, reference: str, flow_run_id: str, *, now: datetime, reason: str
) -> Machine:
    """Record that the run failed or was cancelled. Its machine fails for `reason`.

    Nothing changes unless the machine is being configured, this run was the last to provision it,
    and none of its provisionings is running. Raises UnknownMachine.
    """
    machine = machines.get(session, reference)
    if not _is_left_by(session, machine, flow_run_id):
        return machine
    return machines.transition(
        session,
        machine.id,
        MachineState.FAILED,
        now=now,
        message="provisioning failed",
        reason=reason,
    )


def still_ready(session: Session, machine_id: str, flow_run_id: str, *, now: datetime) -> None:
    """Record that the run was cancelled, and that its machine has passed its check afterwards."""
    if _is_left_by(session, machines.get(session, machine_id), flow_run_id):
        message = "provisioning cancelled; the machine still passes its check"
        machines.transition(session, machine_id, MachineState.READY, now=now, message=message)


def was_ready(session: Session, machine_id: str) -> bool:
    """Whether the machine was ready when its present configuration began."""
    began = events.latest(session, MachineState.CONFIGURING, machine_id)
    return began is not None and (began.data or {}).get("from") == MachineState.READY


def unfinished(session: Session) -> list[tuple[Machine, str]]:
    """Return the machines being provisioned manually, each with its flow run."""
    found: list[tuple[Machine, str]] = []
    for machine in machines.listing(session):
        if machine.state is MachineState.CONFIGURING and not provisionings.any_running(
            session, machine.id
        ):
            run_id = provisioned_by(session, machine.id)
            found += [(machine, run_id)] if run_id else []
    return found


def provisioned_by(session: Session, machine_id: str) -> str | None:
    """Return the flow run of the machine's latest manual provisioning, or None."""
    newest = session.scalar(
        select(EventRow)
        .where(EventRow.machine_id == machine_id, EventRow.kind == PROVISIONING)
        .order_by(EventRow.id.desc())
        .limit(1)
    )
    return None if newest is None else str((newest.data or {}).get("flow_run_id"))


def _is_left_by(session: Session, machine: Machine, flow_run_id: str) -> bool:
    is_ours = provisioned_by(session, machine.id) == flow_run_id
    works = machine.state is MachineState.CONFIGURING
    return is_ours and works and not provisionings.any_running(session, machine.id)
