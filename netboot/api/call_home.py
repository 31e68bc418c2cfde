"""POST /api/v1/call-home: a machine reports that it has booted and is ready to be configured."""

from fastapi import APIRouter, Request
from pydantic import BaseModel

from fleet.base.frozen import example
from fleet.machines.registry import enrolment
from fleet.machines.registry.reports import CallHome
from netboot.access import Token
from netboot.metrics import CALL_HOME_PATH
from netboot.problems import documented
from netboot.services import Use, utc_now
from standalone.base.errors import InvalidRequest, TokenUnknown

router = APIRouter(tags=["machines"])


class CallHomeAnswer(BaseModel):
    """`status_url` is a path on this API that the machine can read with its token."""

    model_config = example(
        job_id="5f1c4f0e-3c0b-4a7e-9d3e-2f6f1d1f9a11",
        machine_id="0c3a8f5e-58a5-4a9f-8f0e-6f2f3f3a7b42",
        status_url="/api/v1/jobs/5f1c4f0e-3c0b-4a7e-9d3e-2f6f1d1f9a11",
    )

    job_id: str
    machine_id: str
    status_url: str


@router.post(
    CALL_HOME_PATH,
    status_code=202,
    response_model=CallHomeAnswer,
    responses=documented(400, 401, 403, 408, 409, 413, 422, 429, 500),
)
async def call_home(
    report: CallHome, request: Request, services: Use, token: Token
) -> CallHomeAnswer:
    """Queue the provisioning that configures the calling machine, and return once it is committed.

    Repeated calls from the same boot return the same provisioning, until a new token enrols the
    machine again. `address` and `hostname` are only recorded, when they differ from the registry's;
    they are never used to reach the machine.
    """
    peer = _peer(request)
    now = utc_now()
    outcome = await services.writer.run_refusable(
        lambda session: enrolment.call_home(session, token, report, peer=peer, now=now),
        TokenUnknown,
    )
    if outcome.new:
        services.wake_outbox()
    provisioning = outcome.provisioning
    return CallHomeAnswer(
        job_id=provisioning.id,
        machine_id=provisioning.machine_id,
        status_url=f"/api/v1/jobs/{provisioning.id}",
    )


def _peer(request: Request) -> str:
    if request.client is None:
        raise InvalidRequest(
            "The request has no client address, so the machine cannot be reached over SSH.",
            remedy="Call home over TCP, not through a Unix socket.",
        )
    return request.client.host
