"""The pages of a control node's screen, each within 80×25. Pure."""

import math
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from itertools import zip_longest

from fleet.base.messages import Text
from fleet.cluster import takeover_texts
from fleet.home.console_link import ConsoleLink
from runtime.terminal.sign_in import qr_lines
from standalone.first_boot.terminal import COLUMNS, LOGIN_HINT, ROWS, plain, wrapped
from standalone.standby.status import Status

TAKE_OVER_KEY, CONFIRM_KEY = b"t", b"y"
_NARROWEST_TEXT = 24


@dataclass(frozen=True)
class Entrance:
    """How a browser reaches the page. Without `trust_url`, it needs no CA of Muster's."""

    url: str
    by_name: str | None = None
    trust_url: str | None = None
    sha256: str = ""


def welcome(entrance: Entrance) -> list[str]:
    """What anybody may see."""
    head = [f"Muster is ready: {entrance.url}/"]
    head += [f"             or: {entrance.by_name}/"] if entrance.by_name else []
    foot = ["", f"Enter: a sign-in link   {LOGIN_HINT}"]
    if not entrance.trust_url:
        return [*wrapped(head), "", "To sign in, press Enter.", *foot]
    pairs = entrance.sha256.split(":")
    text = [
        "1. The first time on each phone or computer, install Muster's certificate. Scan this "
        "code, or open",
        "",
        f"  {entrance.trust_url}",
        "",
        "Its SHA-256 must be",
        "",
        *(f"  {':'.join(pairs[at : at + 8])}" for at in range(0, len(pairs), 8)),
        "",
        "2. To sign in, press Enter.",
    ]
    return _with_code([*wrapped(head), ""], entrance.trust_url, text, foot)


def link(url: str, seconds: float) -> list[str]:
    """A sign-in link that is valid for so long."""
    text = [
        "Sign in to Muster",
        "",
        "Scan this code, or type the link below into a browser.",
        "",
        f"It works once, for {max(1, round(seconds / 60))} min.",
        "",
        "Whoever uses it can do everything in Muster.",
    ]
    page, mark, token = url.partition("#sign-in=")
    # Where a person who types it can follow.
    lines = [url] if len(url) < COLUMNS else [page + mark, token]
    keys = f"Enter: a new link   Esc: hide it   {LOGIN_HINT}"
    return _with_code([], url, text, [*wrapped(lines), keys])


def request(state: ConsoleLink, now: datetime) -> list[str] | None:
    """What a request for a link waits for; None if there is no request."""
    minutes = math.ceil(((state.until or now) - now).total_seconds() / 60)
    consent = "An operator who is signed in can allow it at once on Muster's page, or refuse it."
    match state.phase:
        case "notifying":
            why = "Muster cannot notify its operators yet, and tries again. A delay follows."
            return notice("Waiting to notify the operators", why, "", consent)
        case "waiting":
            why = "This Muster is in use, so its page and its notifications report this request."
            return notice(f"Waiting {minutes} min for a sign-in link", why, "", consent)
        case "ready":
            return notice("Your sign-in link is ready", f"Press Enter within {minutes} min.")
        case "refused":
            return notice("An operator has refused the link", f"Ask again in {minutes} min.")
        case _:
            return None


def standby(found: Status) -> list[str]:
    """Whose standby this PC is, and what it is doing."""
    title = plain(f"This PC is the standby of {found.control or 'a control node'}")
    text = [each.to("en") for each in takeover_texts.state(found)]
    return _with_keys(notice(title, *text), "T: take over" if found.can_take_over else "")


def takeover_question(plan: Sequence[Text]) -> list[str]:
    text = [line for each in plan for line in (each.to("en"), "")][:-1]
    return _with_keys(notice("Take over now?", *text), "Y: take over   Any other key: cancel")


def _with_keys(page: Sequence[str], keys: str) -> list[str]:
    return [*page[:-1], f"{keys}   {page[-1]}".lstrip()]


def notice(title: str, *text: str) -> list[str]:
    """Why there is no link now."""
    return [title, "", *wrapped(map(plain, text))[: ROWS - 4], "", LOGIN_HINT]


def _with_code(
    head: Sequence[str], url: str, text: Sequence[str], foot: Sequence[str]
) -> list[str]:
    """The text beside the address's QR code; alone, if the code would not fit."""
    code = qr_lines(url)
    width, room = len(plain(code[0])), ROWS - len(head) - len(foot)
    if len(code) > room or COLUMNS - 3 - width < _NARROWEST_TEXT:
        return [*head, *wrapped(text), "", *foot]
    rows = zip_longest(code, wrapped(text, COLUMNS - 3 - width), fillvalue="")
    return [*head, *(f"{left or ' ' * width}  {right}" for left, right in rows), *foot]
