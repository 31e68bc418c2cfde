"""The Nomad jobs of pooled models: the memory that they give up, and their restart."""

from collections.abc import Collection, Mapping
from typing import NamedTuple

from clients.cluster import pinned_jobs
from clients.cluster.job_addresses import readdress_split_model
from clients.cluster.model_jobs import own_jobs
from clients.cluster.nomad_jobs import Job, Jobs
from clients.cluster.nomad_responses import accepts_jobs
from fleet.cluster.jobs.model_names import is_split


class Room(NamedTuple):
    """The MiB on a machine that are free, and those that pooled models would give up."""

    free_mb: int
    pooled_mb: int = 0

    def displaces_pool(self, needed_mb: int) -> bool:
        """Whether so much memory fits only in a pooled model's place."""
        return self.free_mb < needed_mb <= self.free_mb + self.pooled_mb


def rooms(jobs: Jobs, *, besides: Collection[str] = ()) -> dict[str, Room]:
    """The room on each machine that accepts jobs, as if the jobs `besides` did not run."""
    pools = [name for name in own_jobs(jobs) if is_split(name)]
    used = jobs.memory(besides=besides)
    pooled = used - jobs.memory(besides=[*besides, *pools]) if pools else {}
    return {
        x.machine: Room((x.memory_bytes - used[x.machine]) >> 20, pooled.get(x.machine, 0) >> 20)
        for x in jobs.capacity()
    }


def is_crowded_out(jobs: Jobs, name: str) -> bool:
    """Whether all of a pool's machines take jobs, but other jobs have its memory."""
    job = jobs.unstopped(name)
    return _has_all_machines(jobs, job) and bool(jobs.plan(job).obstacles)


def resume(jobs: Jobs, name: str, addresses: Mapping[str, str]) -> None:
    """Start a stopped pool as it was, at its machines' present addresses. Raises NotFound.

    If one of its machines is away, Nomad starts that part when it returns.
    """
    job = jobs.unstopped(name)
    readdress_split_model(job.body, addresses)
    jobs.register(job, jobs.plan(job))


def retry_deployment(jobs: Jobs, name: str) -> bool:
    """Start a new deployment if the last one has failed, as it does while a machine is away.

    Nomad places no more parts for a failed deployment. Returns whether it started one.
    """
    found, latest = jobs.observe(name), jobs.latest(name)
    job = Job(name=name, body=found.spec)
    if found.spec["Stop"] or not (latest and latest.has_failed and _has_all_machines(jobs, job)):
        return False
    # With this index, Nomad refuses if somebody has stopped or changed the job meanwhile.
    plan = jobs.plan(job).model_copy(update={"index": found.spec["JobModifyIndex"]})
    jobs.register(job, plan, again=True)
    return True


def _has_all_machines(jobs: Jobs, job: Job) -> bool:
    able = {node["Name"] for node in jobs.nodes() if accepts_jobs(node)}
    return pinned_jobs.all_machines(job.body) <= able
