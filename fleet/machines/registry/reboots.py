"""Jobs of machines that reboot while they are configured: each boot calls home and adds a job."""

from collections.abc import Sequence
from datetime import datetime

from sqlalchemy import select
from sqlalchemy.orm import Session

from fleet.machines.records import Job
from fleet.machines.registry import jobs
from fleet.machines.registry.tables import JobRow
from fleet.machines.states import JobState

_MOST_BOOTS = 10


def superseded(unfinished: Sequence[Job]) -> list[Job]:
    """The provisioning jobs that a later boot of their machine replaced. Pure.

    If these jobs all ran, a boot loop would occupy every worker. Each machine keeps its newest job
    and its first running job, which holds the machine's lock.
    """
    of_machine: dict[str, list[Job]] = {}
    for job in sorted(unfinished, key=lambda job: job.created_at):
        of_machine.setdefault(job.machine_id, []).append(job)
    return [
        job
        for waiting in of_machine.values()
        for job in waiting[:-1]
        if job is not min(waiting, key=_began)
    ]


def failed_boots(session: Session, job_id: str) -> int:
    """Count the consecutive runs before this job that were interrupted by a reboot.

    The previous run may not have recorded its end yet.
    """
    job = jobs.get(session, job_id)
    query = (
        select(JobRow)
        .where(JobRow.machine_id == job.machine_id, JobRow.created_at < job.created_at)
        .order_by(JobRow.created_at.desc())
    )
    count = 0
    for row in session.scalars(query.limit(_MOST_BOOTS)):
        earlier = Job.model_validate(row)
        if not _was_at_work(earlier, job.created_at):
            break
        job, count = earlier, count + 1
    return count


def _was_at_work(job: Job, at: datetime) -> bool:
    """Whether the provisioning job was running at time `at` and has not succeeded."""
    if job.state not in {JobState.FAILED, JobState.RUNNING} or job.started_at is None:
        return False
    return job.started_at <= at and (job.finished_at is None or at <= job.finished_at)


def _began(job: Job) -> tuple[bool, datetime]:
    return job.state is not JobState.RUNNING, job.started_at or job.created_at
