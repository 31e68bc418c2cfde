"""API routes for provisionings. Paths, parameters and operation ids call them jobs."""

from functools import partial
from typing import Annotated

from fastapi import APIRouter, Query, Request, Response
from starlette.responses import PlainTextResponse

from catalogue.home import own_host
from clients.prefect.responses import LogLine
from fleet.base.web.pages import link_next_page
from fleet.machines.records import Provisioning
from fleet.machines.registry import machines, provisionings
from fleet.machines.states import MachineState, ProvisioningState
from netboot.access import ForOperators, Reader, provisioning_for_reader
from netboot.api.changes import By, submit
from netboot.dispatch import provisioning_control
from netboot.problems import NoRunYet, documented
from netboot.services import REFERENCE, MachineFilter, ProvisioningId, Use, utc_now
from standalone.base.redaction import Redactor

router = APIRouter(prefix="/api/v1/jobs", tags=["jobs"])


Before = Annotated[
    str | None,
    Query(pattern=REFERENCE, description="A job's id. Only jobs that follow it in the list."),
]


class ProvisioningStatus(Provisioning):
    """A provisioning together with the state of its machine."""

    machine_state: MachineState


@router.get(
    "",
    name="list_jobs",
    dependencies=[ForOperators],
    responses=documented(401, 404, 408, 413, 422, 429, 500),
)
def list_provisionings(
    request: Request,
    response: Response,
    services: Use,
    state: ProvisioningState | None = None,
    machine: MachineFilter = None,
    before: Before = None,
    limit: Annotated[int, Query(ge=1, le=provisionings.LONGEST_LIST)] = provisionings.LONGEST_LIST,
) -> list[Provisioning]:
    """List recent provisionings, newest first. The `Link` header points to any next page."""
    with services.registry.read() as session:
        found = provisionings.listing(
            session, state=state, machine=machine, before=before, limit=limit
        )
    if len(found) == limit:
        link_next_page(request, response, before=found[-1].id)
    return found


@router.get(
    "/{job_id}", name="show_job", responses=documented(401, 403, 404, 408, 413, 422, 429, 500)
)
def show_provisioning(job_id: ProvisioningId, services: Use, token: Reader) -> ProvisioningStatus:
    """One provisioning and its machine's state. Operators may read all, machines only their own."""
    with services.registry.read() as session:
        provisioning = provisioning_for_reader(session, token, job_id, now=utc_now())
        state = machines.get(session, provisioning.machine_id).state
    return ProvisioningStatus(**provisioning.model_dump(), machine_state=state)


@router.get(
    "/{job_id}/log",
    dependencies=[ForOperators],
    response_class=PlainTextResponse,
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503)
    | {200: {"content": {"text/plain": {"schema": {"type": "string"}}}}},
)
def show_log(
    request: Request,
    job_id: ProvisioningId,
    services: Use,
    offset: Annotated[int, Query(ge=0, le=10**9, description="Leave out so many lines.")] = 0,
    limit: Annotated[int | None, Query(ge=1, le=10**6, description="Lines at most.")] = None,
) -> PlainTextResponse:
    """Prefect's log of the provisioning's flow run and its child runs, oldest line first.

    With `limit`, the header `Link` leads to the lines that follow.
    """
    with services.registry.read() as session:
        provisioning = provisionings.get(session, job_id)
    if provisioning.flow_run_id is None:
        raise NoRunYet(
            f"Provisioning {provisioning.id} is {provisioning.state} and has no run at Prefect.",
            remedy="Muster submits queued provisionings as soon as Prefect is reachable.",
        )
    lines = services.orchestrator.logs(provisioning.flow_run_id, offset=offset, limit=limit)
    redact = Redactor()
    text = PlainTextResponse("".join(f"{redact(_line(line))}\n" for line in lines))
    if len(lines) == limit:
        link_next_page(request, text, offset=offset + len(lines))
    return text


@router.post(
    "/{job_id}/retry",
    name="retry_job",
    dependencies=[ForOperators],
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503),
)
def retry_provisioning(job_id: ProvisioningId, services: Use, by: By) -> Provisioning:
    """Retry a failed or cancelled provisioning, as Retry in Prefect's UI does."""
    work = partial(provisioning_control.retry, services.registry, services.orchestrator, job_id)
    done = submit(services, by, own_host.retry_provisioning, {"name": job_id, "work": work})
    services.wake_outbox()
    return done.value


@router.post(
    "/{job_id}/cancel",
    name="cancel_job",
    dependencies=[ForOperators],
    responses=documented(401, 404, 408, 409, 413, 422, 429, 500, 502, 503),
)
def cancel_provisioning(job_id: ProvisioningId, services: Use, by: By) -> Provisioning:
    """Cancel a provisioning. If it is running, its worker needs a moment to stop it."""
    work = partial(provisioning_control.cancel, services.registry, services.orchestrator, job_id)
    return submit(services, by, own_host.cancel_provisioning, {"name": job_id, "work": work}).value


def _line(line: LogLine) -> str:
    return f"{line.timestamp:%F %T} {line.message}"
