"""Retry and cancel jobs, both those still in the outbox and those with a Prefect flow run.

The API and the command line both use this module.
"""

from datetime import UTC, datetime, timedelta

from clients.prefect.client import Prefect
from fleet.machines.records import Job
from fleet.machines.registry import jobs
from fleet.machines.registry.database import Registry
from fleet.machines.states import JobState
from standalone.base.errors import IllegalTransition

_LATE = timedelta(hours=1)


def retry(registry: Registry, orchestrator: Prefect, job_id: str) -> Job:
    """Retry a failed or cancelled job: its flow run if Prefect still has one, else a new run.

    Raises IllegalTransition for any other job, and while the flow run has not ended, since a retry
    would start a second process. Also raises UnknownJob, ServiceUnreachable and Refused.
    """
    with registry.read() as session:
        job = jobs.get(session, job_id)
    _check_retry(job)
    run_id = job.flow_run_id
    run = orchestrator.runs([run_id]).get(run_id) if run_id else None
    if run is not None:
        if not run.has_ended:
            raise IllegalTransition(
                f"The flow run of job {job.id} has not ended: its state is {run.state_type}.",
                remedy=f"Follow it: muster job log -f {job.id}",
            )
        orchestrator.retry(run.id)
        with registry.read() as session:
            return jobs.get(session, job_id)
    with registry.write() as session:
        return jobs.requeued(session, job_id, now=datetime.now(UTC))


def cancel_late_runs(registry: Registry, orchestrator: Prefect) -> None:
    """Cancel the flow runs of jobs that were cancelled while the outbox submitted them.

    A submission that failed, such as by a timeout, may have created a run too. Raises
    ServiceUnreachable.
    """
    now = datetime.now(UTC)
    with registry.read() as session:
        cancelled = jobs.cancelled_in_outbox(session, since=now - _LATE)
    if not cancelled:
        return
    for job_id, run in orchestrator.runs_of_keys([job.id for job in cancelled]).items():
        if not run.has_ended:
            orchestrator.cancel(run.id)
        with registry.write() as session:  # last, so that a failure before it is tried again
            jobs.submitted(session, job_id, run.id, now=now)


def _check_retry(job: Job) -> None:
    """Raise IllegalTransition unless the job failed or was cancelled."""
    if job.state is JobState.SUCCEEDED:
        raise IllegalTransition(
            f"Job {job.id} succeeded, so there is nothing to retry.",
            remedy=f'To configure {job.machine_name} again: ./muster chat "provision '
            f'{job.machine_name}"',
        )
    if job.state in {JobState.QUEUED, JobState.RUNNING}:
        raise IllegalTransition(
            f"Job {job.id} of {job.machine_name} is already {job.state}.",
            remedy=f"Follow it: muster job log -f {job.id}",
        )


def _check_cancel(job: Job) -> None:
    """Raise IllegalTransition if the job has ended, unless it failed: it may be retrying."""
    if job.state in {JobState.SUCCEEDED, JobState.CANCELLED}:
        raise IllegalTransition(
            f"Job {job.id} of {job.machine_name} has ended ({job.state}), so there is nothing to "
            "cancel.",
            remedy=f"Read its log: muster job log {job.id}",
        )


def cancel(registry: Registry, orchestrator: Prefect, job_id: str) -> Job:
    """Cancel a job: immediately if it is still in the outbox, else by cancelling its flow run.

    Raises UnknownJob, IllegalTransition, ServiceUnreachable, Refused.
    """
    with registry.write() as session:
        # Lock the row, so that the outbox cannot submit the job between this check and the update.
        job = jobs.get(session, job_id, lock=True)
        _check_cancel(job)
        if job.flow_run_id is None:
            return jobs.ended(
                session, job_id, JobState.CANCELLED, now=datetime.now(UTC), reason="cancelled"
            )
    orchestrator.cancel(job.flow_run_id)
    return job
