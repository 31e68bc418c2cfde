"""Roll back a model server or other Nomad job to its last working version."""

from prefect.logging import get_run_logger

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.steps.cluster_jobs import JobName, change_job


@lifecycle_flow(name="roll-back-expert", flow_run_name="{name}")
def roll_back_expert(name: JobName) -> str:
    """Roll back a Nomad job to its previous working version.

    Args:
        name: The job, as the cluster names it.
    """
    found = change_job(
        current_run(), get_run_logger(), name, "roll back job", lambda jobs: jobs.roll_back(name)
    )
    return f"{name} runs. {found.sentence}" if found else f"{name} is back at its earlier version."
