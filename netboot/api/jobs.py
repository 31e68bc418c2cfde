"""API routes for provisioning jobs: list, show, log, retry, cancel."""

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response
from starlette.responses import PlainTextResponse

from catalogue.home import own_host
from clients.prefect.responses import LogLine
from fleet.base.web.pages import link_next_page
from fleet.machines.records import Job
from fleet.machines.registry import jobs, machines
from fleet.machines.states import JobState, MachineState
from netboot.access import ForOperators, Reader, job_for_reader
from netboot.api.changes import By, submit
from netboot.dispatch import job_control
from netboot.problems import NoRunYet, documented
from netboot.services import REFERENCE, JobId, MachineFilter, Use, utc_now
from standalone.base.redaction import Redactor

router = APIRouter(prefix="/api/v1/jobs", tags=["jobs"])


Before = Annotated[
    str | None,
    Query(pattern=REFERENCE, description="A job's id. Only jobs that follow it in the list."),
]


class JobStatus(Job):
    """A job together with the state of its machine."""

    machine_state: MachineState


@router.get(
    "", dependencies=[ForOperators], responses=documented(401, 404, 408, 413, 422, 429, 500)
)
def list_jobs(
    request: Request,
    response: Response,
    services: Use,
    state: JobState | None = None,
    machine: MachineFilter = None,
    before: Before = None,
    limit: Annotated[int, Query(ge=1, le=jobs.LONGEST_LIST)] = jobs.LONGEST_LIST,
) -> list[Job]:
    """List recent jobs, newest first. The `Link` header points to the next page, if any."""
    with services.registry.read() as session:
        found = jobs.listing(session, state=state, machine=machine, before=before, limit=limit)
    if len(found) == limit:
        link_next_page(request, response, before=found[-1].id)
    return found


@router.get("/{job_id}", responses=documented(401, 403, 404, 408, 413, 422, 429, 500))
def show_job(job_id: JobId, services: Use, token: Reader) -> JobStatus:
    """One job and its machine's state. Operators may read every job, machines only their own."""
    with services.registry.read() as session:
        job = job_for_reader(session, token, job_id, now=utc_now())
        state = machines.get(session, job.machine_id).state
    return JobStatus(**job.model_dump(), machine_state=state)


@router.get(
    "/{job_id}/log",
    dependencies=[ForOperators],
    response_class=PlainTextResponse,
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503)
    | {200: {"content": {"text/plain": {"schema": {"type": "string"}}}}},
)
def show_log(
    request: Request,
    job_id: JobId,
    services: Use,
    offset: Annotated[int, Query(ge=0, le=10**9, description="Leave out so many lines.")] = 0,
    limit: Annotated[int | None, Query(ge=1, le=10**6, description="Lines at most.")] = None,
) -> PlainTextResponse:
    """Prefect's log of the job's flow run and its child runs, oldest line first.

    With `limit`, the header `Link` leads to the lines that follow.
    """
    with services.registry.read() as session:
        job = jobs.get(session, job_id)
    if job.flow_run_id is None:
        raise NoRunYet(
            f"Job {job.id} is {job.state} and has no flow run at Prefect.",
            remedy="Muster submits queued jobs as soon as Prefect is reachable.",
        )
    lines = services.orchestrator.logs(job.flow_run_id, offset=offset, limit=limit)
    redact = Redactor()
    text = PlainTextResponse("".join(f"{redact(_line(line))}\n" for line in lines))
    if len(lines) == limit:
        link_next_page(request, text, offset=offset + len(lines))
    return text


@router.post(
    "/{job_id}/retry",
    dependencies=[ForOperators],
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503),
)
def retry_job(job_id: JobId, services: Use, by: By) -> Job:
    """Retry a failed or cancelled job, as Retry in Prefect's UI does."""
    work = partial(job_control.retry, services.registry, services.orchestrator, job_id)
    done = submit(services, by, own_host.retry_provisioning, {"name": job_id, "work": work})
    services.wake_outbox()
    return done.value


@router.post(
    "/{job_id}/cancel",
    dependencies=[ForOperators],
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503),
)
def cancel_job(job_id: JobId, services: Use, by: By) -> Job:
    """Cancel a job. If it is running, its worker needs a moment to stop it."""
    work = partial(job_control.cancel, services.registry, services.orchestrator, job_id)
    return submit(services, by, own_host.cancel_provisioning, {"name": job_id, "work": work}).value


def _line(line: LogLine) -> str:
    return f"{line.timestamp:%F %T} {line.message}"
