"""What an operator needs to add a machine: the stick, and the enrolment line."""

from collections.abc import AsyncIterator
from contextlib import AsyncExitStack

from fastapi import APIRouter
from starlette.responses import Response, StreamingResponse

from agent_app.web.api.machines import Name
from agent_app.web.context import Requester, Use
from clients.muster_api import MusterApi
from fleet.base.frozen import Frozen
from standalone.base.errors import InvalidRequest

router = APIRouter(tags=["machines"])


class EnrolmentLine(Frozen):
    """The command to run on a machine as root. It contains a token for one enrolment."""

    command: str


@router.get("/api/stick", response_class=StreamingResponse)
async def stick(services: Use) -> Response:
    """The image of the USB stick that makes a PC report to this Muster and wait."""
    async with AsyncExitStack() as stack:
        # The shared client belongs to the agent's event loop, and this may be another one.
        api = MusterApi(services.settings)
        stack.push_async_callback(api.close)
        image = await stack.enter_async_context(api.stick())
        opened = stack.pop_all()

    async def chunks() -> AsyncIterator[bytes]:
        async with opened:
            async for chunk in image.chunks:
                yield chunk

    headers = {"Content-Disposition": 'attachment; filename="muster.iso"'}
    # With the length, a browser notices a download that broke off.
    headers |= {"Content-Length": image.length} if image.length else {}
    return StreamingResponse(chunks(), media_type="application/octet-stream", headers=headers)


@router.post("/api/enrolment-lines/{name}", status_code=201)
async def enrolment_line(name: Name, services: Use, requester: Requester) -> EnrolmentLine:
    """Create the line for a machine that was added and has never called home.

    Earlier lines for this machine stop working.
    """
    machine = await services.on_main(services.api.machine(name))
    if machine.boot_id or machine.booted_at or machine.ready_at or machine.ssh_host_keys:
        raise InvalidRequest(
            f"{machine.name} is known to Muster already, so the page shows no line for it.",
            remedy=f"To enrol it again: muster machine token {machine.name}",
        )
    command = await services.on_main(services.api.enrolment_command(machine.id))
    text = f"{requester} created an enrolment line for {machine.name}."
    services.hub.publish("log", "", level="info", text=text)
    return EnrolmentLine(command=command)
