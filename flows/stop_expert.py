"""Stop a model server or other Nomad job."""

from prefect.logging import get_run_logger

from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run
from flows.runtime.step import run_step
from flows.steps.cluster_jobs import JobName, on_jobs


@lifecycle_flow(name="stop-expert", flow_run_name="{name}")
def stop_expert(name: JobName) -> str:
    """Stop a job on the cluster. Its versions are kept, so it can be deployed again.

    Args:
        name: The job, as the cluster names it.
    """
    run_step("stop job", lambda: on_jobs(current_run(), lambda jobs: jobs.stop(name)))
    get_run_logger().info("%s is stopped.", name)
    return f"{name} is stopped."
