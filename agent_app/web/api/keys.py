"""Routes to list, create, change and revoke API keys."""

from fastapi import APIRouter, Request

from agent_app.tools.own_host import submit
from agent_app.web.api.audit import audited
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, UseKey, UseWeb
from catalogue.requests import titles
from catalogue.subjects import own_host
from fleet.keys import Key, KeyRole, NewKey, outside_denied

router = APIRouter(tags=["keys"])


class KeyRequest(StrictBody):
    """The name and role of a new API key. A viewer reads logs, unless `logs` is false."""

    name: str
    role: KeyRole
    logs: bool = True


class KeyChange(StrictBody):
    """Whether a key may use model and speech servers outside the house."""

    outside: bool


@router.get("/api/keys")
async def keys(web: UseWeb) -> list[Key]:
    """List all API keys, without their secrets."""
    return web.keys.listing()


@router.post("/api/keys", status_code=201)
async def create(wanted: KeyRequest, web: UseWeb, requester: Requester, request: Request) -> NewKey:
    """Create an API key. Only this response contains its secret."""
    entry, given = own_host.create_key, wanted.model_dump(mode="json")
    with audited(request, requester, entry.tool, titles(entry, given)):
        key = await submit(web.services.settings, entry, **given, by=requester)
    web.services.hub.publish("log", "", level="info", text=f"{requester} created {key.requester}.")
    web.feeds.refresh()
    return key


@router.patch("/api/keys/{name}")
async def change(name: str, wanted: KeyChange, web: UseWeb, by: UseKey, request: Request) -> Key:
    """Allow or deny a key the servers outside the house.

    Only the key `owner`, and keys that are allowed themselves, can allow them.
    """
    entry = own_host.allow_outside if wanted.outside else own_host.deny_outside
    with audited(request, by.requester, entry.tool, titles(entry, {"name": name})):
        if wanted.outside and not (by.outside or by.id == web.keys.owner_id):
            raise outside_denied()
        key = await submit(web.services.settings, entry, name=name)
    web.feeds.refresh()
    return key


@router.delete("/api/keys/{name}", status_code=204)
async def revoke(name: str, web: UseWeb, requester: Requester, request: Request) -> None:
    """Revoke an API key, with its browser sessions, sign-in links and WebSockets."""
    entry = own_host.revoke_key
    with audited(request, requester, entry.tool, titles(entry, {"name": name})):
        key = await submit(web.services.settings, entry, name=name)
    web.services.hub.publish("log", "", level="info", text=f"{requester} revoked {key.requester}.")
    web.feeds.refresh()
