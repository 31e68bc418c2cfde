"""Stop a pooled model for the rest of a run. The API's process brings it back afterwards."""

from collections.abc import Collection
from contextlib import suppress

from catalogue.models.previews import pool_room
from catalogue.operation import Cluster
from clients.cluster import model_jobs, workload
from clients.cluster.model_jobs import ModelJob
from fleet.models import pool_pauses
from flows.runtime.runs import Run
from flows.steps.cluster.jobs import ask_nomad, on_jobs
from standalone.base.errors import DeadlineExceeded
from standalone.base.polling import wait_until
from tasks.base.retry import Log

_ENDING_SECONDS = 60.0


def pools_of(run: Run) -> list[ModelJob]:
    """The pools that are not stopped."""
    return [job for job in ask_nomad(run, model_jobs.read) if job.is_split]


def pause_on(run: Run, machine: str, log: Log, *, needs_plan: bool) -> bool:
    """Stop the pools that need this machine; return whether there are any, stopped or not."""
    pools = [job for job in pools_of(run) if machine in job.machines]
    paused = pool_pauses.read(run.settings)
    if not pools and not (paused and machine in paused.machines):
        return False
    pause(run, pools, log, needs_plan=needs_plan)
    return True


def pause(run: Run, pools: Collection[ModelJob], log: Log, *, needs_plan: bool) -> None:
    """Stop these pools, and wait until their memory is free."""
    names, machines = {job.name for job in pools}, {m for job in pools for m in job.machines}
    pool_pauses.add(run.settings, run.id, names, machines, needs_plan=needs_plan)
    for job in pools:
        then = "is planned anew" if needs_plan else "starts again when this run has ended"
        log.info("Stopping the pooled model %s. It %s.", job.model, then)
        on_jobs(run, lambda jobs, job=job: jobs.stop(job.name, keep=True))

    def has_ended() -> bool:
        return all(each.job not in names for each in ask_nomad(run, workload.allocations))

    with suppress(DeadlineExceeded):  # a machine that has just died reports no end
        wait_until(has_ended, what="the pooled model's end", timeout=_ENDING_SECONDS)


def make_room(run: Run, applications: Collection[str], machine: str, log: Log) -> None:
    """Stop a pool whose memory these applications need on the machine."""
    if pool_room.displaces(Cluster(run.settings, run.records.fleet()), applications, machine):
        pause_on(run, machine, log, needs_plan=True)
