"""Routes by which a control node's screen asks for a sign-in link, and operators answer.

Nothing is awaited between reading the state and storing the next one, so requests cannot race.
"""

import asyncio
import os
from contextlib import suppress
from datetime import UTC, datetime, timedelta

from fastapi import APIRouter, Request

from agent_app.web.api.audit import audited
from agent_app.web.auth.links import SignInLink, link_for, require_sent_key
from agent_app.web.bodies import StrictBody
from agent_app.web.context import Requester, UseKey, UseWeb, Web
from fleet.base.messages import language_of, localized, translate, translations
from fleet.home import console_link
from fleet.home.console_link import BEFORE_FIRST_SIGN_IN, DELAY_SECONDS, ConsoleLink
from standalone.base.errors import InvalidRequest, MusterError

router = APIRouter(tags=["signing in"])
_SCREEN = "the screen"
_NEW_FOR = timedelta(days=1)


class ScreenAnswer(ConsoleLink):
    """The state, and the link if the screen may show one."""

    link: SignInLink | None = None


class Consent(StrictBody):
    """An operator's answer to the screen."""

    allow: bool


@router.get("/api/console")
async def state(web: UseWeb) -> ConsoleLink:
    """Whether somebody at the control node's screen has asked for a sign-in link."""
    return _read(web)


@router.post("/api/console/link")
async def ask(request: Request, web: UseWeb, key: UseKey) -> ScreenAnswer:
    """Take a link if one is allowed, or else ask for one. Needs an API key."""
    require_sent_key(request.scope)
    found = _read(web)
    if found.phase == "closed":
        with audited(request, _SCREEN, "ask_for_link", translations("console-title-ask")):
            found = _store(web, ConsoleLink(phase="notifying", asked_at=datetime.now(UTC)))
    if found.phase == "notifying":
        await _begin_delay(web, found)
        return ScreenAnswer(**dict(_read(web)))
    if found.phase not in {"free", "ready"}:
        return ScreenAnswer(**dict(found))
    with audited(request, _SCREEN, "show_link", translations("console-title-show")):
        if found.phase == "ready":
            _store(web, ConsoleLink())
            with suppress(MusterError):  # with consent, the API may be what needs repair
                await _notify(web, found, "shown")
        token = await web.sign_ins.make_link(key.id)
    link = await asyncio.to_thread(link_for, web.services.settings, token)
    return ScreenAnswer(**dict(_read(web)), link=link)


@router.post("/api/console/consent")
async def answer(consent: Consent, web: UseWeb, by: Requester, request: Request) -> ConsoleLink:
    """Let the screen show its link now, or refuse it for an hour."""
    verb = "allow" if consent.allow else "refuse"
    with audited(request, by, f"{verb}_link", translations(f"console-title-{verb}")):
        found, now = _read(web), datetime.now(UTC)
        if not found.is_asked:
            raise localized(InvalidRequest, "console-not-asked")
        return _store(web, found.allowed(now) if consent.allow else found.refused(now))


def note_sign_in(web: Web) -> None:
    """Record a sign-in, after which the screen must ask before it gets a link. Raises OSError."""
    stored = console_link.read(web.services.settings.home)
    if stored is None or stored.phase == "free":
        console_link.write(web.services.settings.home, ConsoleLink())


async def _begin_delay(web: Web, asked: ConsoleLink) -> None:
    """Notify the operators, and start the delay. If that fails, the screen will ask again."""
    delay = web.services.settings.scaled_wait(DELAY_SECONDS)
    with suppress(MusterError):
        await _notify(web, asked, "asked", minutes=round(delay / timedelta(minutes=1)))
        if _read(web) == asked:  # no operator has answered meanwhile
            _store(web, asked.notified(datetime.now(UTC) + delay))


async def _notify(web: Web, asked: ConsoleLink, what: str, **values: object) -> None:
    services = web.services
    language = services.settings.notify_language or language_of(os.environ)
    text = translate(f"console-notify-{what}", language, **values)
    key = f"console-{what}-{asked.asked_at:%Y%m%d%H%M%S%f}"
    await services.on_main(services.api.notify(key, text))


def _read(web: Web) -> ConsoleLink:
    home = web.services.settings.home
    if (stored := console_link.read(home)) is None:
        stored = ConsoleLink() if _is_in_use(web) else BEFORE_FIRST_SIGN_IN
        console_link.write(home, stored)
    return stored.at(datetime.now(UTC))


def _is_in_use(web: Web) -> bool:
    """Guess whether a home without a console record, as up to 0.7.0, is already in use.

    The age of its key counts too, because the owner may use only the command line.
    """
    if not web.sign_ins.is_empty or any(key.revocable for key in web.keys.listing()):
        return True
    own_key = web.services.settings.chat_key_file
    if not own_key.exists():
        return False
    return datetime.now(UTC) - datetime.fromtimestamp(own_key.stat().st_mtime, UTC) > _NEW_FOR


def _store(web: Web, new: ConsoleLink) -> ConsoleLink:
    console_link.write(web.services.settings.home, new)
    text = f"The screen's sign-in link is now: {new.phase}."
    web.services.hub.publish("log", "", level="info", text=text, console=new.phase)
    return new
