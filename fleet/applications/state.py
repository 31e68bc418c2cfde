"""An application's one state. Nomad only knows that its runner is alive. Pure."""

from collections.abc import Sequence
from typing import Literal

from fleet.applications.activity import Activity
from fleet.cluster.jobs.deployments import Health, JobState
from fleet.cluster.jobs.details import Usage

Absence = Literal["machine_off", "machine_drained", "machine_busy"]
"""The owner has asked for the drain, or a run needs it and will end it."""


def judged(
    job: JobState, containers: Sequence[Usage], *, is_new: bool, is_paused: bool
) -> JobState:
    """It has `failed` in the cases that raise the condition `job_down`."""
    if not job.is_application or job.health in {"dead", "failed"}:
        return job
    troubled = [each for each in containers if each.health not in {"healthy", "done"}]
    health: Health
    if not job.running:
        health = "failed" if job.waiting and not job.allocations else "starting"
    elif not containers:
        health = "starting" if is_new else "unknown"
    elif not troubled:
        health = "running"
    elif is_paused and all(each.health == "unhealthy" for each in troubled):
        health = "paused"
    else:
        health = "failed" if any(each.is_down for each in troubled) else "starting"
    if health != "failed":
        return job.model_copy(update={"health": health})
    failed_on = tuple({each.machine for each in troubled})
    return job.model_copy(update={"health": health, "running": 0, "failed_on": failed_on})


def explained(job: JobState, activity: Activity | None, absence: Absence | None) -> JobState:
    """Add what Muster is doing to it, and why its machine runs no jobs.

    Containers that have just reported prove that the machine still runs them.
    """
    if activity and activity != "deploying":
        return job.model_copy(update={"health": activity, "failed_on": ()})
    if absence and not job.is_stopped and job.health not in {"running", "paused"}:
        gone = {"running": 0, "allocations": (), "failed_on": ()}
        return job.model_copy(update={"health": absence} | gone)
    if activity and job.health == "failed" and not (job.allocations or job.failed_on):
        return job.model_copy(update={"health": "starting"})  # Nomad has yet to place it
    return job
