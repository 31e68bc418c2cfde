"""Sign-in and sign-out routes: key holders create links, and browsers get cookies.

The cookie is set at `/session` without a Path attribute, so it applies to the page's directory
under any reverse proxy prefix.
"""

import asyncio
from datetime import datetime
from typing import Annotated

from fastapi import APIRouter, Body, Request, Response
from pydantic import BaseModel, Field

from agent_app.web.api import console
from agent_app.web.api.status import VERSION
from agent_app.web.api.time_zone import lacks_zone
from agent_app.web.auth.access import KEY, LOCAL, headers_of
from agent_app.web.auth.links import SignInLink, link_for, require_sent_key
from agent_app.web.auth.sign_ins import cookie_name, sent_cookie
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Use, UseKey, UseWeb, Web
from agent_app.web.problems import KeyNeeded, LinkUsed, OtherSession
from fleet.home.keys import Key, KeyRole

router = APIRouter(tags=["signing in"])


class LinkToken(StrictBody):
    """The token in a link, after `#sign-in=`.

    With `keeps_session`, a browser that is signed in with another key gets 409 `other-session`,
    and the link stays valid.
    """

    token: str = Field(min_length=1, max_length=200)
    keeps_session: bool = False


class Session(BaseModel):
    """A browser that is signed in."""

    requester: str
    expires_at: datetime


class Me(BaseModel):
    """The caller's API key, and the features available to that key.

    Older records name the owner by `owner_id`. With `needs_zone`, the page offers its time zone.
    """

    name: str
    requester: str
    owner_id: str | None
    role: KeyRole
    logs: bool
    needs_zone: bool
    voice: bool
    vision: bool
    prefect_url: str
    version: str


@router.get("/api/me")
async def me(services: Use, web: UseWeb, key: UseKey) -> Me:
    """The name and role of this key or browser session."""
    settings = services.settings
    return Me(
        name=key.name,
        requester=key.requester,
        owner_id=web.keys.owner_id,
        role=key.role,
        logs=key.logs,
        needs_zone=key.role is KeyRole.OPERATOR and lacks_zone(settings),
        voice=bool(settings.voice) and key.role is not KeyRole.MODELS,
        vision=any(tool.name == "vision" for tool in services.gate.tools_for(key.role)),
        prefect_url=settings.prefect_url,
        version=VERSION,
    )


@router.post("/api/sign-in-links", status_code=201)
async def make_link(request: Request, web: UseWeb, key: UseKey) -> SignInLink:
    """Create a sign-in link. Needs an API key: a browser session cannot sign others in."""
    require_sent_key(request.scope)
    token = await web.sign_ins.make_link(key.id)
    return await asyncio.to_thread(link_for, web.services.settings, token)


@router.post("/session", status_code=201)
async def sign_in(
    request: Request,
    response: Response,
    web: UseWeb,
    link: Annotated[LinkToken | None, Body()] = None,
) -> Session:
    """Sign this browser in, by a link's token or by a key in the header."""
    if link is not None:
        if link.keeps_session:
            await _refuse_other_session(request, web, link.token)
        made = await web.sign_ins.exchange(link.token)
    elif (key := request.scope.get(KEY)) is not None:
        made = await web.sign_ins.sign_in(key.id)
    else:
        raise KeyNeeded(
            "Signing in requires an API key or the token from a sign-in link.",
            remedy="`./muster sign-in` prints a sign-in link.",
        )
    holder = made and _key(web, made.requester)
    if made is None or holder is None:
        raise LinkUsed(
            "This sign-in link was used already, or is too old.",
            remedy="`./muster sign-in` prints a new one. If Muster's own screen offers one, press "
            "Enter there.",
        )
    settings = web.services.settings
    console.note_sign_in(web)
    origins = headers_of(request.scope).get("origin", [settings.agent_page_url])
    response.set_cookie(
        cookie_name(settings),
        made.token,
        max_age=settings.sign_in_life,
        path=None,
        secure=origins[0].lower().startswith("https:"),
        httponly=True,
        samesite="strict",
    )
    return Session(requester=holder.requester, expires_at=made.expires_at)


def _key(web: Web, key_id: str | None) -> Key | None:
    return LOCAL if key_id == LOCAL.id else web.keys.get(key_id) if key_id else None


async def _refuse_other_session(request: Request, web: Web, token: str) -> None:
    cookie = sent_cookie(headers_of(request.scope), cookie_name(web.services.settings))
    present = _key(web, cookie and web.sign_ins.holder(cookie))
    invited = _key(web, await web.sign_ins.link_holder(token))
    if present and invited and present.id != invited.id:
        raise OtherSession(f"This link is for {invited.name}, and not for {present.name}.")


@router.delete("/session", status_code=204)
async def sign_out(request: Request, response: Response, web: UseWeb) -> None:
    """Sign this browser out."""
    name = cookie_name(web.services.settings)
    token = sent_cookie(headers_of(request.scope), name)
    if token is not None:
        await web.sign_ins.sign_out(token)
    response.set_cookie(name, "", max_age=0, path=None, httponly=True, samesite="strict")
