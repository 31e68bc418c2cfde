"""Change the instance count of a model server or other Nomad job."""

from typing import Annotated

from prefect.logging import get_run_logger
from pydantic import Field

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.cluster_jobs import JobName, change_job


@lifecycle_flow(name="scale-expert", flow_run_name="{name}")
def scale_expert(
    name: JobName,
    count: Annotated[int, Field(ge=0, le=1000, examples=[2])],
    group: str | None = None,
) -> str:
    """Set the number of instances of a Nomad job, until its next deployment.

    Args:
        name: The job, as the cluster names it.
        count: How many instances there shall be.
        group: The task group, if the job has several.
    """
    found = change_job(
        current_run(),
        get_run_logger(),
        name,
        "scale job",
        lambda jobs: jobs.scale(name, count, group),
    )
    return f"{name} runs. {found.sentence}" if found else f"{name}: {count} instances."
