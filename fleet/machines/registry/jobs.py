"""Provisioning jobs in the registry: the outbox queue and each flow run's outcome."""

from datetime import datetime

from sqlalchemy import func, select
from sqlalchemy.orm import Session, joinedload

from fleet.machines.records import Job
from fleet.machines.registry import events, machines, tokens
from fleet.machines.registry.tables import JobRow, MachineRow
from fleet.machines.states import (
    ACTIVE_JOB_STATES,
    JOB_TRANSITIONS,
    JobState,
    MachineState,
    check_job_transition,
)
from standalone.base.errors import IllegalTransition, UnknownJob

LONGEST_LIST = 500


def get(session: Session, job_id: str, *, lock: bool = False) -> Job:
    """Return a provisioning job by id. `lock` locks its row until the transaction ends.

    Raises UnknownJob.
    """
    return Job.model_validate(_row(session, job_id, lock=lock))


def unknown(job_id: str) -> UnknownJob:
    """The error for a job that does not exist, or that the caller may not see."""
    return UnknownJob(f"There is no job {job_id[:80]!r}.", remedy="See: muster job list")


def listing(
    session: Session,
    *,
    state: JobState | None = None,
    machine: str | None = None,
    before: str | None = None,
    limit: int = LONGEST_LIST,
) -> list[Job]:
    """List recent jobs, newest first; `machine` is a name or an id.

    `before` is a job id used as the pagination cursor. Raises UnknownJob.
    """
    named = joinedload(JobRow.machine, innerjoin=True).load_only(MachineRow.name)
    query = select(JobRow).options(named)
    query = query.order_by(JobRow.created_at.desc(), JobRow.id).limit(limit)
    if before is not None:
        last = _row(session, before)
        later = (JobRow.created_at == last.created_at) & (JobRow.id > last.id)
        query = query.where((JobRow.created_at < last.created_at) | later)
    if state is not None:
        query = query.where(JobRow.state == state)
    if machine is not None:
        query = query.join(JobRow.machine).where(
            (MachineRow.id == machine) | (MachineRow.name == machine)
        )
    return [Job.model_validate(row) for row in session.scalars(query)]


def beginning_with(session: Session, start: str) -> list[Job]:
    """Up to two jobs with this id prefix, enough to detect an ambiguous one."""
    query = select(JobRow).where(JobRow.id.startswith(start, autoescape=True)).limit(2)
    return [Job.model_validate(row) for row in session.scalars(query)]


def queued(session: Session, *, limit: int) -> list[Job]:
    """The oldest jobs that were not handed to Prefect yet."""
    query = (
        select(JobRow)
        .where(JobRow.state == JobState.QUEUED)
        .order_by(JobRow.created_at, JobRow.id)
        .limit(limit)
    )
    return [Job.model_validate(row) for row in session.scalars(query)]


def submitted(session: Session, job_id: str, flow_run_id: str, *, now: datetime) -> Job:
    """Record the flow run that was created for a job.

    The run may have started already; then the job keeps its newer state.
    """
    row = _row(session, job_id, lock=True)
    row.flow_run_id = flow_run_id
    row.submitted_at = row.submitted_at or now
    if row.state == JobState.QUEUED:
        row.state = JobState.SUBMITTED
        events.record(
            session,
            at=now,
            kind="submitted",
            message="handed to Prefect",
            machine_id=row.machine_id,
            job_id=row.id,
            data={"flow_run_id": flow_run_id},
        )
    return Job.model_validate(row)


def started(session: Session, job_id: str, flow_run_id: str, *, now: datetime) -> Job:
    """Mark the job as running in a flow run, and its machine as being configured.

    If another job's success already completed this job, its first run leaves it succeeded. Raises
    UnknownJob, IllegalTransition (a retired machine, or a job that was cancelled while the outbox
    submitted it).
    """
    row = _row(session, job_id, lock=True)
    if row.state == JobState.CANCELLED and row.flow_run_id is None:
        raise IllegalTransition(
            f"Job {row.id} was cancelled before it began.",
            remedy=f"Nothing was done. To run the job anyway: muster job retry {row.id}",
        )
    if row.state == JobState.SUCCEEDED and not row.attempts:
        row.attempts, row.flow_run_id = 1, flow_run_id
        return Job.model_validate(row)
    if row.state != JobState.RUNNING:
        check_job_transition(row.id, JobState(row.state), JobState.RUNNING)
        row.state = JobState.RUNNING
        row.attempts += 1
    row.flow_run_id = flow_run_id
    row.started_at, row.finished_at, row.error = now, None, None
    machines.transition(
        session,
        row.machine_id,
        MachineState.CONFIGURING,
        now=now,
        job_id=row.id,
        message=f"attempt {row.attempts}: being configured",
    )
    return Job.model_validate(row)


def succeeded(session: Session, job_id: str, *, now: datetime) -> Job:
    """Record that the machine is ready. Its other jobs succeed too, and its token is spent."""
    row = _row(session, job_id, lock=True)
    if row.state != JobState.SUCCEEDED:
        check_job_transition(row.id, JobState(row.state), JobState.SUCCEEDED)
        row.state, row.finished_at, row.error = JobState.SUCCEEDED, now, None
    machines.transition(
        session, row.machine_id, MachineState.READY, now=now, message="ready", job_id=row.id
    )
    settle_waiting(session, row.machine_id, now=now)
    tokens.spend_tokens(session, row.machine_id, now=now)
    return Job.model_validate(row)


def settle_waiting(session: Session, machine_id: str, *, now: datetime) -> None:
    """Mark a ready machine's waiting jobs as succeeded.

    When a playbook reboots its machine, the machine calls home again and gets another job. That
    job would configure, and reboot, a machine that is ready.
    """
    query = select(JobRow).where(
        JobRow.machine_id == machine_id, JobRow.state.in_(ACTIVE_JOB_STATES)
    )
    for row in session.scalars(query.with_for_update(of=JobRow)):
        row.state, row.finished_at, row.error = JobState.SUCCEEDED, now, None
        events.record(
            session,
            at=now,
            kind="job-settled",
            machine_id=machine_id,
            job_id=row.id,
            message="configured by the run that was under way when the machine booted",
        )


def ended(
    session: Session,
    job_id: str,
    outcome: JobState,
    *,
    now: datetime,
    reason: str,
    attempt: int | None = None,
) -> Job:
    """Record that the job failed or was cancelled (`outcome`). Its machine fails with `reason`,
    unless it is ready, was not being configured, or has another running job.

    Ignored if the job has ended or the report is stale: `attempt` is not the current attempt or, if
    `attempt` is None, `now` is before the current attempt's start.
    """
    row = _row(session, job_id, lock=True)
    old = JobState(row.state)
    if attempt is None:
        is_over = row.started_at is not None and now < row.started_at
    else:
        # Compare only numbers: after a clock was set back, times would keep the job running.
        is_over = attempt != row.attempts
    if is_over or outcome not in JOB_TRANSITIONS[old]:
        return Job.model_validate(row)
    row.state, row.finished_at, row.error = outcome, now, reason
    session.flush()
    events.record(
        session,
        at=now,
        kind=f"job-{outcome}",
        message=reason,
        machine_id=row.machine_id,
        job_id=row.id,
    )
    if _fails_machine(session, row, old):
        machines.transition(
            session,
            row.machine_id,
            MachineState.FAILED,
            now=now,
            message=f"job {outcome}",
            reason=reason,
            job_id=row.id,
        )
    return Job.model_validate(row)


def requeued(session: Session, job_id: str, *, now: datetime) -> Job:
    """Put an ended job back into the outbox, because it has no flow run any more.

    Raises IllegalTransition when the job is running or succeeded.
    """
    row = _row(session, job_id, lock=True)
    check_job_transition(row.id, JobState(row.state), JobState.QUEUED)
    row.state, row.flow_run_id, row.finished_at, row.error = JobState.QUEUED, None, None, None
    events.record(
        session,
        at=now,
        kind="requeued",
        message="queued again",
        machine_id=row.machine_id,
        job_id=row.id,
    )
    return Job.model_validate(row)


def cancelled_in_outbox(session: Session, *, since: datetime, limit: int = 100) -> list[Job]:
    """The jobs that were cancelled after `since` without a known flow run, newest first."""
    query = (
        select(JobRow)
        .where(JobRow.state == JobState.CANCELLED, JobRow.flow_run_id.is_(None))
        .where(JobRow.finished_at >= since)
        .order_by(JobRow.finished_at.desc())
        .limit(limit)
    )
    return [Job.model_validate(row) for row in session.scalars(query)]


def unfinished(session: Session) -> list[Job]:
    """Jobs that were handed to Prefect and have not ended, as far as the registry knows."""
    query = select(JobRow).where(JobRow.state.in_([JobState.SUBMITTED, JobState.RUNNING]))
    return [Job.model_validate(row) for row in session.scalars(query)]


def of_retired(session: Session) -> list[Job]:
    """The unfinished jobs of machines that were retired."""
    query = (
        select(JobRow)
        .join(JobRow.machine)
        .where(JobRow.state.in_([JobState.SUBMITTED, JobState.RUNNING]))
        .where(MachineRow.state == MachineState.RETIRED)
    )
    return [Job.model_validate(row) for row in session.scalars(query)]


def counts(session: Session) -> dict[str, int]:
    """How many jobs are in each state."""
    tally = {str(state): 0 for state in JobState}
    found = session.execute(select(JobRow.state, func.count()).group_by(JobRow.state))
    return tally | {state: count for state, count in found}  # noqa: C416 - rows are no mapping


def _fails_machine(session: Session, row: JobRow, old: JobState) -> bool:
    """Whether a job that just ended from state `old` should also fail its machine."""
    state = MachineState(row.machine.state)
    if old in {JobState.QUEUED, JobState.SUBMITTED}:  # no run has worked on it
        waits = state is MachineState.CALLED_HOME
        return waits and not machines.has_active_job(session, row.machine_id)
    works = state in {MachineState.CALLED_HOME, MachineState.CONFIGURING}
    return works and not any_running(session, row.machine_id, besides=row.id)


def any_running(session: Session, machine_id: str, *, besides: str = "") -> bool:
    """Whether a job of the machine is running, other than the job `besides`."""
    query = select(JobRow.id).where(
        JobRow.machine_id == machine_id, JobRow.state == JobState.RUNNING, JobRow.id != besides
    )
    return session.scalar(query.limit(1)) is not None


def _row(session: Session, job_id: str, *, lock: bool = False) -> JobRow:
    query = select(JobRow).where(JobRow.id == job_id)
    if lock:
        # Read again: the row may have changed while this transaction waited for the lock.
        query = query.with_for_update(of=JobRow).execution_options(populate_existing=True)
    row = session.scalar(query)
    if row is None:
        raise unknown(job_id)
    return row
