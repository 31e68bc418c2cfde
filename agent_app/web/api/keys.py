"""Routes to list, create, change and revoke API keys, and to invite their holders."""

import asyncio
from functools import partial

from fastapi import APIRouter, Request
from pydantic import Field, SecretStr

from agent_app.errors import translated
from agent_app.records import is_author
from agent_app.tools.own_host import submit
from agent_app.web.api.audit import audited
from agent_app.web.auth.access import LOCAL
from agent_app.web.auth.links import Invitation, invitation_for
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, UseKey, UseWeb
from catalogue.home import own_host
from catalogue.home.editable import phones
from catalogue.requests import titles
from fleet.base.messages import LANGUAGES, localized, translations
from fleet.home.keys import Forbidden, Key, KeyRole, NewKey, outside_denied, wants_logs
from standalone.base.errors import InvalidRequest, MusterError
from standalone.base.remote_text import sanitize

router = APIRouter(tags=["keys"])


class KeyRequest(StrictBody):
    """The name and role of a new API key. A viewer reads logs only with `logs`."""

    name: str
    role: KeyRole
    logs: bool | None = None


class KeyChange(StrictBody):
    """Whether a key may use model and speech servers outside the house."""

    outside: bool


class Phone(StrictBody):
    """An Apprise URL, or "" to remove it. The test message is in the `language`."""

    address: SecretStr = Field(max_length=2_000)
    language: str = Field(default="en", pattern=f"^({'|'.join(LANGUAGES)})$")


@router.get("/api/keys")
async def keys(web: UseWeb) -> list[Key]:
    """List all API keys, without their secrets."""
    return web.keys.listing()


@router.post("/api/keys", status_code=201)
async def create(wanted: KeyRequest, web: UseWeb, requester: Requester, request: Request) -> NewKey:
    """Create an API key. Only this response contains its secret."""
    entry, given = own_host.create_key, wanted.model_dump(mode="json")
    with audited(request, requester, entry.tool, titles(entry, given)):
        given["logs"] = wants_logs(wanted.role, wanted.logs)
        key = await submit(web.services.settings, entry, **given, by=requester)
    web.services.hub.publish("log", "", level="info", text=f"{requester} created {key.requester}.")
    web.feeds.refresh()
    return key


@router.post("/api/keys/{name}/invitation", status_code=201)
async def invite(name: str, web: UseWeb, by: UseKey, request: Request) -> Invitation:
    """Create a link that signs one browser in with this named key.

    Nobody gains a right by it: an operator or a household key is invited only by the owner or by
    the key's creator, and a key that may use servers outside the house only by one that may too.
    """
    title = translations("access-title-invite", name=sanitize(name, 60))
    with audited(request, by.requester, "invite", title):
        key, is_owner = web.keys.named(name), by.id in {web.keys.owner_id, LOCAL.id}
        if not key.revocable or key.role is KeyRole.MODELS:
            raise localized(InvalidRequest, "access-invite-not-named", name=key.name)
        is_creator = key.created_at and is_author(by, key.created_by, key.created_at)
        is_own = is_owner or by.id == key.id or is_creator
        if key.role is not KeyRole.VIEWER and not is_own:
            raise localized(Forbidden, "access-invite-denied", name=key.name)
        if key.outside and not (by.outside or is_owner):
            raise outside_denied()
        token = await web.sign_ins.make_link(key.id)
    return await asyncio.to_thread(invitation_for, web.services.settings, token)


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


@router.get("/api/phones")
async def phone_addresses(web: UseWeb) -> dict[str, str]:
    """The keys' own notification addresses, masked, by the key's id."""
    return await asyncio.to_thread(phones.addresses, web.services.settings)


@router.put("/api/keys/{name}/phone", status_code=204)
async def change_phone(
    name: str, wanted: Phone, web: UseWeb, requester: Requester, request: Request
) -> None:
    """Set a person's notification address, once it has accepted a test message."""
    entry, settings = own_host.change_phone, web.services.settings
    with audited(request, requester, entry.tool, titles(entry, {"name": name})):
        phones.require_person(key := web.keys.named(name))
        work = partial(phones.disconnect, settings, key)
        if url := wanted.address.get_secret_value().strip():
            work = partial(phones.connect, settings, key, url, wanted.language)
        try:
            await submit(settings, entry, name=key.name, work=work)
        except MusterError as error:
            raise translated(error, wanted.language) from None


@router.delete("/api/keys/{name}", status_code=204)
async def revoke(name: str, web: UseWeb, requester: Requester, request: Request) -> None:
    """Revoke an API key, with its browser sessions, sign-in links and WebSockets."""
    entry = own_host.revoke_key
    with audited(request, requester, entry.tool, titles(entry, {"name": name})):
        key = await submit(web.services.settings, entry, name=name)
    web.services.hub.publish("log", "", level="info", text=f"{requester} revoked {key.requester}.")
    web.feeds.refresh()
