"""Routes to connect Home Assistant, to look at it, to tick its devices, and to disconnect it."""

import asyncio

from fastapi import APIRouter, Request
from pydantic import Field

from agent_app.conversation.house import link
from agent_app.conversation.house.link import HouseStatus
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, Use
from fleet.base.messages import translations

router = APIRouter(tags=["house"])


class HouseForm(StrictBody):
    """Home Assistant's address in the house, and a long-lived access token."""

    url: str = Field(max_length=2_000, repr=False)
    token: str = Field(max_length=2_000, repr=False)


class HouseTicks(StrictBody):
    """The ids of the choices that rooms and household keys may now reach, and may no longer."""

    allow: tuple[str, ...] = Field(default=(), max_length=10_000)
    deny: tuple[str, ...] = Field(default=(), max_length=10_000)


@router.get("/api/house")
async def house(services: Use) -> HouseStatus:
    """Ask the connected Home Assistant for its devices. Without one, `url` is null."""
    return await link.status(services.settings)


@router.post("/api/house")
async def connect_house(
    form: HouseForm, services: Use, requester: Requester, request: Request
) -> HouseStatus:
    """Try Home Assistant and, if it answers, use it from now on."""
    candidates = link.connections_to(form.url, form.token)
    title = translations("house-connect", url=candidates[-1].url)
    with audited(request, requester, "connect_house", title):
        found = await link.connect(services.settings, candidates)
    await asyncio.to_thread(services.gate.redact.refresh)
    return found


@router.patch("/api/house", status_code=204)
async def tick_devices(
    ticks: HouseTicks, services: Use, requester: Requester, request: Request
) -> None:
    """Choose what rooms and household keys reach besides lights, media and readings."""
    allow, deny = (", ".join(each) or "–" for each in (ticks.allow, ticks.deny))
    title = translations("house-tick", allow=allow, deny=deny)
    with audited(request, requester, "tick_devices", title):
        await link.tick(services.settings, allow=ticks.allow, deny=ticks.deny)


@router.delete("/api/house", status_code=204)
async def disconnect_house(services: Use, requester: Requester, request: Request) -> None:
    """Stop using Home Assistant, and delete its token."""
    with audited(request, requester, "disconnect_house", translations("house-disconnect")):
        await asyncio.to_thread(link.disconnect, services.settings)
