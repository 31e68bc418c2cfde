"""Start a run of a batch job now."""

from functools import partial
from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from flows.steps.cluster_jobs import JobName, on_jobs, redactor, report_job
from tasks.nomad.deployment import await_change


@lifecycle_flow(name="dispatch-job", flow_run_name="{name}")
def dispatch_job(
    name: JobName,
    meta: dict[str, str] = {},  # noqa: B006 - never written
    payload: Annotated[str, Field(max_length=16_384)] = "",
) -> str:
    """Dispatch a parameterized Nomad job, or run a periodic or batch job now.

    Args:
        name: The job, as the cluster names it.
        meta: The meta values of a parameterized job.
        payload: The payload of a parameterized job.
    """
    run, log = current_run(), get_run_logger()
    started = run_step(
        "dispatch job", lambda: on_jobs(run, lambda jobs: jobs.dispatch(name, meta, payload))
    )
    wait = partial(await_change, name=started, deployment=None, redact=redactor(run), log=log)
    run_step("wait for the run", lambda: on_jobs(run, wait), retry=True)
    return report_job(run, log, started).state.sentence
