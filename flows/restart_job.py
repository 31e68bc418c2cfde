"""Restart a Nomad job, one instance at a time."""

from functools import partial

from prefect.logging import get_run_logger

from catalogue.deployments import PREFECT_USER
from clients.cluster import workload
from fleet.errors import InvalidRequest
from fleet.operations.impact import Allocation
from fleet.remote_text import sanitize
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import Run, current_run
from flows.runtime.step import run_step
from flows.steps.cluster_jobs import JobName
from flows.steps.maintenance import ask_nomad, maintenance_lock
from flows.steps.target import wait_until

_HEALTHY_SECONDS = 900.0


@lifecycle_flow(name="restart-job", flow_run_name="{name}")
def restart_job(name: JobName, requested_by: str = PREFECT_USER) -> str:
    """Replace each instance of a Nomad job, and wait for a healthy one before the next.

    Args:
        name: The job, as the cluster names it.
        requested_by: Who asked, for the log.
    """
    run, log = current_run(), get_run_logger()
    log.info("Restarting %s, asked by %s.", name, sanitize(requested_by))
    with maintenance_lock(run):
        instances = run_step("find instances", lambda: _instances(run, name), retry=True)
        if not instances:
            raise InvalidRequest(
                f"The cluster runs no service or system job {name}.",
                remedy=f"See: muster cluster jobs. To start it: muster deploy {name}",
            )
        # Unhealthy ones first, so that a job that cannot start keeps its working instances.
        for each in sorted(instances, key=lambda each: each.is_healthy):
            run_step(f"replace the instance on {each.machine}", partial(_replace, run, each))
    log.info("%s has restarted.", name)
    return f"{name} has restarted."


def _instances(run: Run, name: str) -> list[Allocation]:
    found = ask_nomad(run, workload.allocations)
    return [each for each in found if each.job == name and each.kind in {"service", "system"}]


def _replace(run: Run, old: Allocation) -> None:
    before = {each.id for each in _instances(run, old.job)}
    if old.id not in before:
        return
    ask_nomad(run, lambda nomad: workload.replace_allocation(nomad, old))
    wait_until(
        lambda: any(each.is_healthy and each.id not in before for each in _instances(run, old.job)),
        _HEALTHY_SECONDS,
        f"The new instance of {old.job} is not healthy",
        f"See why: muster cluster jobs {old.job}",
    )
