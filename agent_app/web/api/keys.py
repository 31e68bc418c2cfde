"""Routes to list, create and revoke API keys."""

import asyncio

from fastapi import APIRouter, Request

from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, UseWeb
from fleet.keys import Key, KeyRole, NewKey

router = APIRouter(tags=["keys"])


class KeyRequest(StrictBody):
    """The name and role of a new API key."""

    name: str
    role: KeyRole


@router.get("/api/keys")
async def keys(web: UseWeb) -> list[Key]:
    """List all API keys, without their secrets."""
    return web.keys.listing()


@router.post("/api/keys", status_code=201)
async def create(wanted: KeyRequest, web: UseWeb, requester: Requester, request: Request) -> NewKey:
    """Create an API key. Only this response contains its secret."""
    with audited(request, requester, "create_key", f"Create the {wanted.role} key {wanted.name}"):
        key = await asyncio.to_thread(web.keys.create, wanted.name, wanted.role, by=requester)
    web.services.hub.publish("log", "", level="info", text=f"{requester} created {key.requester}.")
    web.feeds.refresh()
    return key


@router.delete("/api/keys/{name}", status_code=204)
async def revoke(name: str, web: UseWeb, requester: Requester, request: Request) -> None:
    """Revoke an API key, with its browser sessions, sign-in links and WebSockets."""
    with audited(request, requester, "revoke_key", f"Revoke the key {name}"):
        key = await asyncio.to_thread(web.keys.revoke, name)
    web.services.hub.publish("log", "", level="info", text=f"{requester} revoked {key.requester}.")
    web.feeds.refresh()
