"""Provisionings in the registry: the outbox queue and each flow run's outcome."""

from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session, joinedload

from fleet.machines.records import Provisioning
from fleet.machines.registry import events, machines, tokens
from fleet.machines.registry.tables import MachineRow, ProvisioningRow
from fleet.machines.states import (
    ACTIVE_PROVISIONING_STATES,
    PROVISIONING_TRANSITIONS,
    MachineState,
    ProvisioningState,
    check_provisioning_transition,
)
from standalone.base.errors import IllegalTransition, UnknownProvisioning

LONGEST_LIST = 500


def get(session: Session, provisioning_id: str, *, lock: bool = False) -> Provisioning:
    """Return a provisioning by id. `lock` locks its row until the transaction ends.

    Raises UnknownProvisioning.
    """
    return Provisioning.model_validate(_row(session, provisioning_id, lock=lock))


def unknown(provisioning_id: str) -> UnknownProvisioning:
    """The error for a provisioning that does not exist, or that the caller may not see."""
    return UnknownProvisioning(
        f"There is no provisioning {provisioning_id[:80]!r}.",
        remedy="See: GET /api/v1/jobs, or muster runs list",
    )


def listing(
    session: Session,
    *,
    state: ProvisioningState | None = None,
    machine: str | None = None,
    before: str | None = None,
    limit: int = LONGEST_LIST,
) -> list[Provisioning]:
    """List recent provisionings, newest first; `machine` is a name or an id.

    `before` is a provisioning id used as the pagination cursor. Raises UnknownProvisioning.
    """
    named = joinedload(ProvisioningRow.machine, innerjoin=True).load_only(MachineRow.name)
    query = select(ProvisioningRow).options(named)
    query = query.order_by(ProvisioningRow.created_at.desc(), ProvisioningRow.id).limit(limit)
    if before is not None:
        last = _row(session, before)
        later = (ProvisioningRow.created_at == last.created_at) & (ProvisioningRow.id > last.id)
        query = query.where((ProvisioningRow.created_at < last.created_at) | later)
    if state is not None:
        query = query.where(ProvisioningRow.state == state)
    if machine is not None:
        query = query.join(ProvisioningRow.machine).where(
            (MachineRow.id == machine) | (MachineRow.name == machine)
        )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def beginning_with(session: Session, start: str) -> list[Provisioning]:
    """Up to two provisionings with this id prefix, enough to detect an ambiguous one."""
    query = (
        select(ProvisioningRow)
        .where(ProvisioningRow.id.startswith(start, autoescape=True))
        .limit(2)
    )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def queued(session: Session, *, limit: int) -> list[Provisioning]:
    """The oldest provisionings that were not handed to Prefect yet."""
    query = (
        select(ProvisioningRow)
        .where(ProvisioningRow.state == ProvisioningState.QUEUED)
        .order_by(ProvisioningRow.created_at, ProvisioningRow.id)
        .limit(limit)
    )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def submitted(
    session: Session, provisioning_id: str, flow_run_id: str, *, now: datetime
) -> Provisioning:
    """Record the flow run that was created for a provisioning.

    The run may have started already; then the provisioning keeps its newer state.
    """
    row = _row(session, provisioning_id, lock=True)
    row.flow_run_id = flow_run_id
    row.submitted_at = row.submitted_at or now
    if row.state == ProvisioningState.QUEUED:
        row.state = ProvisioningState.SUBMITTED
        events.record(
            session,
            at=now,
            kind="submitted",
            message="handed to Prefect",
            machine_id=row.machine_id,
            provisioning_id=row.id,
            data={"flow_run_id": flow_run_id},
        )
    return Provisioning.model_validate(row)


def started(
    session: Session, provisioning_id: str, flow_run_id: str, *, now: datetime
) -> Provisioning:
    """Mark the provisioning as running in a flow run, and its machine as being configured.

    If the success of another provisioning completed it, its first run leaves it
    succeeded. Raises UnknownProvisioning, IllegalTransition (a retired machine, or a provisioning
    that was cancelled while the outbox submitted it).
    """
    row = _row(session, provisioning_id, lock=True)
    if row.state == ProvisioningState.CANCELLED and row.flow_run_id is None:
        raise IllegalTransition(
            f"Provisioning {row.id} was cancelled before it began.",
            remedy=f"Nothing was done. To run it anyway: muster runs retry {row.machine.name}",
        )
    if row.state == ProvisioningState.SUCCEEDED and not row.attempts:
        row.attempts, row.flow_run_id = 1, flow_run_id
        return Provisioning.model_validate(row)
    if row.state != ProvisioningState.RUNNING:
        check_provisioning_transition(
            row.id, ProvisioningState(row.state), ProvisioningState.RUNNING
        )
        row.state = ProvisioningState.RUNNING
        row.attempts += 1
    row.flow_run_id = flow_run_id
    row.started_at, row.finished_at, row.error = now, None, None
    machines.transition(
        session,
        row.machine_id,
        MachineState.CONFIGURING,
        now=now,
        provisioning_id=row.id,
        message=f"attempt {row.attempts}: being configured",
    )
    return Provisioning.model_validate(row)


def succeeded(session: Session, provisioning_id: str, *, now: datetime) -> Provisioning:
    """Record that the machine is ready. Its other provisionings succeed; its token is spent."""
    row = _row(session, provisioning_id, lock=True)
    if row.state != ProvisioningState.SUCCEEDED:
        check_provisioning_transition(
            row.id, ProvisioningState(row.state), ProvisioningState.SUCCEEDED
        )
        row.state, row.finished_at, row.error = ProvisioningState.SUCCEEDED, now, None
    machines.transition(
        session,
        row.machine_id,
        MachineState.READY,
        now=now,
        message="ready",
        provisioning_id=row.id,
    )
    settle_waiting(session, row.machine_id, now=now)
    tokens.spend_tokens(session, row.machine_id, now=now)
    return Provisioning.model_validate(row)


def settle_waiting(session: Session, machine_id: str, *, now: datetime) -> None:
    """Mark a ready machine's waiting provisionings as succeeded.

    When a playbook reboots its machine, the machine calls home again and gets another provisioning.
    That provisioning would configure, and reboot, a machine that is ready.
    """
    query = select(ProvisioningRow).where(
        ProvisioningRow.machine_id == machine_id,
        ProvisioningRow.state.in_(ACTIVE_PROVISIONING_STATES),
    )
    for row in session.scalars(query.with_for_update(of=ProvisioningRow)):
        row.state, row.finished_at, row.error = ProvisioningState.SUCCEEDED, now, None
        events.record(
            session,
            at=now,
            kind="job-settled",
            machine_id=machine_id,
            provisioning_id=row.id,
            message="configured by the run that was under way when the machine booted",
        )


def ended(
    session: Session,
    provisioning_id: str,
    outcome: ProvisioningState,
    *,
    now: datetime,
    reason: str,
    attempt: int | None = None,
) -> Provisioning:
    """Record that the provisioning failed or was cancelled (`outcome`). Its machine fails with
    `reason`, unless it is ready, was not being configured, or has another running provisioning.

    Ignored if the provisioning has ended or the report is stale: `attempt` is not the current
    attempt or, if `attempt` is None, `now` is before the current attempt's start.
    """
    row = _row(session, provisioning_id, lock=True)
    old = ProvisioningState(row.state)
    if attempt is None:
        is_over = row.started_at is not None and now < row.started_at
    else:
        # Compare only numbers: after a clock was set back, times would keep it running.
        is_over = attempt != row.attempts
    if is_over or outcome not in PROVISIONING_TRANSITIONS[old]:
        return Provisioning.model_validate(row)
    row.state, row.finished_at, row.error = outcome, now, reason
    session.flush()
    events.record(
        session,
        at=now,
        kind=f"job-{outcome}",
        message=reason,
        machine_id=row.machine_id,
        provisioning_id=row.id,
    )
    if _fails_machine(session, row, old):
        machines.transition(
            session,
            row.machine_id,
            MachineState.FAILED,
            now=now,
            message=f"job {outcome}",
            reason=reason,
            provisioning_id=row.id,
        )
    return Provisioning.model_validate(row)


def requeued(session: Session, provisioning_id: str, *, now: datetime) -> Provisioning:
    """Put an ended provisioning back into the outbox, because it has no flow run any more.

    Raises IllegalTransition when the provisioning is running or succeeded.
    """
    row = _row(session, provisioning_id, lock=True)
    check_provisioning_transition(row.id, ProvisioningState(row.state), ProvisioningState.QUEUED)
    row.state, row.flow_run_id, row.finished_at, row.error = (
        ProvisioningState.QUEUED,
        None,
        None,
        None,
    )
    events.record(
        session,
        at=now,
        kind="requeued",
        message="queued again",
        machine_id=row.machine_id,
        provisioning_id=row.id,
    )
    return Provisioning.model_validate(row)


def cancelled_in_outbox(
    session: Session, *, since: datetime, limit: int = 100
) -> list[Provisioning]:
    """The provisionings cancelled after `since` without a known flow run, newest first."""
    query = (
        select(ProvisioningRow)
        .where(
            ProvisioningRow.state == ProvisioningState.CANCELLED,
            ProvisioningRow.flow_run_id.is_(None),
        )
        .where(ProvisioningRow.finished_at >= since)
        .order_by(ProvisioningRow.finished_at.desc())
        .limit(limit)
    )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def unfinished(session: Session) -> list[Provisioning]:
    """Provisionings that Prefect has and that have not ended, as far as the registry knows."""
    query = select(ProvisioningRow).where(
        ProvisioningRow.state.in_([ProvisioningState.SUBMITTED, ProvisioningState.RUNNING])
    )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def of_retired(session: Session) -> list[Provisioning]:
    """The unfinished provisionings of machines that were retired."""
    query = (
        select(ProvisioningRow)
        .join(ProvisioningRow.machine)
        .where(ProvisioningRow.state.in_([ProvisioningState.SUBMITTED, ProvisioningState.RUNNING]))
        .where(MachineRow.state == MachineState.RETIRED)
    )
    return [Provisioning.model_validate(row) for row in session.scalars(query)]


def counts(session: Session) -> dict[str, int]:
    """How many provisionings are in each state."""
    tally = {str(state): 0 for state in ProvisioningState}
    found = session.execute(
        select(ProvisioningRow.state, func.count()).group_by(ProvisioningRow.state)
    )
    return tally | {state: count for state, count in found}  # noqa: C416 - rows are no mapping


def _fails_machine(session: Session, row: ProvisioningRow, old: ProvisioningState) -> bool:
    """Whether a provisioning that just ended from state `old` should also fail its machine."""
    state = MachineState(row.machine.state)
    if old in {ProvisioningState.QUEUED, ProvisioningState.SUBMITTED}:  # no run has worked on it
        waits = state is MachineState.CALLED_HOME
        return waits and not machines.has_active_provisioning(session, row.machine_id)
    works = state in {MachineState.CALLED_HOME, MachineState.CONFIGURING}
    return works and not any_running(session, row.machine_id, besides=row.id)


def any_running(session: Session, machine_id: str, *, besides: str = "") -> bool:
    """Whether a provisioning of the machine is running, other than the provisioning `besides`."""
    query = select(ProvisioningRow.id).where(
        ProvisioningRow.machine_id == machine_id,
        ProvisioningRow.state == ProvisioningState.RUNNING,
        ProvisioningRow.id != besides,
    )
    return session.scalar(query.limit(1)) is not None


def _row(session: Session, provisioning_id: str, *, lock: bool = False) -> ProvisioningRow:
    query = select(ProvisioningRow).where(ProvisioningRow.id == provisioning_id)
    if lock:
        # Read again: the row may have changed while this transaction waited for the lock.
        query = query.with_for_update(of=ProvisioningRow).execution_options(populate_existing=True)
    row = session.scalar(query)
    if row is None:
        raise unknown(provisioning_id)
    return row
