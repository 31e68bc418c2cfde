"""The download of the recovery kit: the only stored secret that is sent to a browser."""

from fastapi import APIRouter, Request
from starlette.responses import Response

from agent_app.errors import ToolRefused
from agent_app.records import Caller
from agent_app.tools.backups import KIT_TOOL
from agent_app.web.api import kit_restore
from agent_app.web.context import UseKey, UseWeb
from catalogue.operation import Risk
from fleet.backups.repository import kit_text
from fleet.base.messages import localized

router = APIRouter(tags=["backups"])
router.include_router(kit_restore.router)


@router.post("/api/recovery-kit/{approval}", response_class=Response)
async def recovery_kit(approval: str, request: Request, web: UseWeb, key: UseKey) -> Response:
    """The recovery kit, once for each approved `download_recovery_kit` of this key."""
    services = web.services
    if not services.kit_grants.redeem(approval, key.requester):
        raise localized(ToolRefused, "recovery-kit-unapproved")
    caller = Caller(conversation="", turn=approval, requester=key.requester, approval=approval)
    to = request.client.host if request.client else ""
    kit = await services.on_main(services.api.recovery_kit(key.requester, to))
    await services.on_main(
        services.gate.audit.add(f"{KIT_TOOL}:sent", {}, caller, risk=Risk.READ, outcome="ok")
    )
    text = f"{key.requester} downloaded the recovery kit."
    services.hub.publish("log", "", level="warning", text=text)
    web.feeds.refresh()
    headers = {"Content-Disposition": 'attachment; filename="recovery_kit.json"'}
    return Response(kit_text(kit), media_type="application/octet-stream", headers=headers)


@router.post("/api/backups/kit-kept", status_code=204)
async def kit_kept(web: UseWeb, key: UseKey) -> None:
    """Note that the recovery kit is on another device, after a download onto Muster's computer."""
    await web.services.on_main(web.services.api.kit_kept(key.requester))
    web.feeds.refresh()
