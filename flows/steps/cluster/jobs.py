"""Steps on Nomad jobs that several flows share."""

import asyncio
from collections.abc import Callable
from typing import Annotated

from pydantic import Field

from clients.cluster import connection, workload
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from fleet.applications import known_secrets
from fleet.cluster.jobs.deployments import JobReport
from flows.runtime.runs import Run
from flows.runtime.step import run_step
from standalone.base.errors import StillStarting
from standalone.base.redaction import Redactor
from tasks.base.retry import Log

JobName = Annotated[str, Field(pattern=r"^[^\x00-\x1f\x7f]+$", max_length=200)]


def ask_nomad[T](run: Run, work: Callable[[Nomad], T]) -> T:
    return asyncio.run(connection.on_nomad(run.settings, run.records.fleet(), work))


def on_jobs[T](run: Run, work: Callable[[Jobs], T]) -> T:
    """Call `work` with the cluster's Nomad jobs client, and return its result."""
    return workload.on_jobs(run.settings, run.records.fleet(), work)


def waiting_step[T](name: str, wait: Callable[[], T], *, retry: bool = True) -> T:
    """A step that waits for a job. It has not failed if it raises StillStarting."""

    def outcome() -> tuple[T] | tuple[None, StillStarting]:
        try:
            return (wait(),)
        except StillStarting as notice:
            return None, notice

    if len(found := run_step(name, outcome, retry=retry)) == 1:
        return found[0]
    raise found[1]


def report_job(run: Run, log: Log, name: str) -> JobReport:
    """Log where a job runs, or why it does not."""
    report = run_step(
        "report where it runs", lambda: on_jobs(run, lambda jobs: jobs.report(name)), retry=True
    )
    for sentence in report.sentences:
        log.info("%s", redactor(run)(sentence))
    return report


def redactor(run: Run) -> Redactor:
    """A redactor that removes the known secrets from a job's output."""
    return known_secrets.redactor(run.settings)
