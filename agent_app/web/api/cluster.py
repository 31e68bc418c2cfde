"""The cluster: its members, capacity, jobs and their logs."""

import asyncio
from collections.abc import Mapping
from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request

from agent_app.web.api.audit import audited
from agent_app.web.context import Requester, Use, UseWeb, Web
from clients.cluster.job_details import JobDetails
from clients.cluster.job_overview import JobOverview
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from fleet.applications import job_files
from fleet.applications.job_history import History
from fleet.base.frozen import Frozen
from fleet.base.messages import translations
from fleet.cluster import credentials
from fleet.cluster.jobs import names as job_names
from fleet.cluster.jobs.deployments import Capacity, JobReport, JobState, TaskLog, is_musters
from fleet.cluster.jobs.details import TaskEvent, Usage
from fleet.cluster.servers import members
from fleet.cluster.status import Member

router = APIRouter(tags=["cluster"])
# A query parameter, because the names of periodic jobs' runs contain a slash.
JobName = Annotated[str, Query(min_length=1, max_length=200)]
Lines = Annotated[int, Query(ge=1, le=1_000)]
MachineName = Annotated[str | None, Query(max_length=253)]


class Cluster(Frozen):
    """`members` is empty without a cluster. `may_fail` counts servers that the quorum can spare.

    While a cluster has been begun and is not formed, `left` says what is missing, in each language.
    """

    members: tuple[Member, ...]
    leader: str | None
    may_fail: int
    is_healthy: bool
    left: Mapping[str, str] = {}


class ListedJob(JobState):
    """`is_musters` tells Muster's own jobs, such as its language models, from the owner's."""

    is_musters: bool


@router.get("/api/cluster")
async def cluster(web: UseWeb) -> Cluster:
    """The members and their leader."""
    services = web.services
    machines = await services.on_main(services.api.machines())
    if members(machines) and not credentials.is_formed(services.settings):
        progress = await services.on_main(services.api.progress())
        if left := progress.left.get("cluster"):
            return Cluster(members=(), leader=None, may_fail=0, is_healthy=False, left=left)
    status = await web.cluster.status(machines)
    return Cluster(
        members=status.members,
        leader=status.leader.name if status.leader else None,
        may_fail=status.may_fail if status.leader else 0,
        is_healthy=status.is_healthy,
    )


@router.get("/api/cluster/capacity")
async def capacity(web: UseWeb) -> list[Capacity]:
    """The CPU and memory of each machine, and how much jobs have reserved."""
    return await web.cluster.on_nomad(lambda nomad: Jobs(nomad).capacity(), without_cluster=[])


@router.get("/api/cluster/jobs")
async def jobs(web: UseWeb, stopped: bool = False) -> list[ListedJob]:
    """List the Nomad jobs with their machines and addresses; with `stopped`, those too."""
    found = await (await _overview(web, without_cluster=[])).listing(stopped=stopped)
    return [ListedJob(**dict(job), is_musters=is_musters(job.name)) for job in found]


@router.get("/api/cluster/job")
async def job(name: JobName, web: UseWeb) -> JobReport:
    """Return one Nomad job, with the reason if it is not running."""
    report = await (await _overview(web)).report(name)
    return report.model_copy(update={"troubles": tuple(map(history(web).redact, report.troubles))})


async def _overview(web: Web, without_cluster: list[JobState] | None = None) -> JobOverview:
    settings, ask = (
        web.services.settings,
        partial(web.cluster.on_nomad, without_cluster=without_cluster),
    )
    has_applications = await asyncio.to_thread(job_names.applications, settings.home)
    fleet = await web.services.on_main(web.services.api.machines()) if has_applications else []
    return JobOverview(settings, fleet, history(web), ask)


@router.get("/api/cluster/job/events")
async def events(name: JobName, web: UseWeb) -> list[TaskEvent]:
    """What has happened to a job's tasks, newest first."""
    return await web.cluster.on_nomad(lambda nomad: JobDetails(nomad, history(web)).events(name))


@router.get("/api/cluster/job/usage")
async def usage(name: JobName, web: UseWeb) -> list[Usage]:
    """The CPU and memory that a job's running tasks use, and have reserved."""
    return await web.cluster.on_nomad(lambda nomad: JobDetails(nomad, history(web)).usage(name))


@router.get("/api/cluster/volumes")
async def volumes(web: UseWeb) -> dict[str, list[str]]:
    """The machines that offer each host volume."""
    return await web.cluster.on_nomad(lambda nomad: JobDetails(nomad).volumes(), without_cluster={})


@router.get("/api/cluster/logs")
async def logs(
    job: JobName, web: UseWeb, lines: Lines = 200, machine: MachineName = None
) -> list[TaskLog]:
    """The last lines of stdout and stderr of each of a job's tasks, with secrets masked."""
    kept = history(web)
    reader = LogReader(job, kept.redact, lines=lines, machine=machine, history=kept)
    return await web.cluster.on_nomad(reader.read)


@router.post("/api/cluster/logs/reveal")
async def reveal_logs(
    job: JobName, web: UseWeb, by: Requester, request: Request, lines: Lines = 1_000
) -> list[TaskLog]:
    """The same lines with their passwords. The audit log records who has read them."""
    with audited(request, by, "reveal_log", translations("log-revealed", job=job)):
        reader = LogReader(job, str, lines=lines, history=history(web))
        return await web.cluster.on_nomad(reader.read)


@router.get("/api/cluster/templates")
async def templates(services: Use) -> list[str]:
    """The names of the site's job files, which can be deployed."""
    return await asyncio.to_thread(job_files.names, services.settings.site)


def history(web: Web) -> History:
    return History(web.services.settings.home, web.services.gate.redact)
