"""`python -m runtime.console.screen`: a control node's address, and on Enter a sign-in link.

The unit muster-console runs it on tty1. A link goes to that terminal and nowhere else. The agent
decides when it may be shown, so a restart of this program changes nothing about a request.
"""

import sys
import time
from collections.abc import Callable
from datetime import UTC, datetime
from typing import Any
from urllib.parse import urlsplit

import httpx

from clients.http_check import answers
from fleet.backups import page_restore
from fleet.cluster import standby, takeover_texts
from fleet.home import active
from fleet.home.console_link import ConsoleLink
from fleet.home.control_node import SETTINGS, STANDBY
from fleet.home.local_keys import read_key
from fleet.home.pki.authority import authority_of, read_facts
from fleet.home.pki.page import https_urls, trust_url
from fleet.home.settings import Settings, load_settings
from runtime.console import pages
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.product import PRODUCT
from standalone.first_boot.terminal import Terminal
from standalone.standby import status

_REFRESH_SECONDS = 5.0
_ANSWER_SECONDS = 10.0
_CONFIRM_SECONDS = 60.0
_LINK_SECONDS = 60.0  # the agent may wait for its API, and for DNS


def entrance(settings: Settings) -> pages.Entrance:
    """The page by its IP address, since phones often fail to resolve `.local` names."""
    own = https_urls(settings, datetime.now(UTC))
    *names, url = own or [settings.agent_page_url]
    ca_file = authority_of(settings).browser_certificate
    is_own = bool(own) and ca_file.exists()
    return pages.Entrance(
        url=url,
        by_name=next(iter(names), None),
        trust_url=trust_url(settings) if is_own else None,
        sha256=read_facts(ca_file).fingerprint if is_own else "",
    )


def obstacle(settings: Settings) -> list[str] | None:
    """The page that says why nobody can sign in now, if that is so."""
    is_up = settings.agent and answers(f"{settings.agent_url}/healthz", _ANSWER_SECONDS)
    restore = page_restore.read()
    # A restore that is held up may need the owner on the page.
    if restore and restore.state == "running" and not (is_up and restore.error):
        failure = ["", restore.error, "Muster tries again by itself."] if restore.error else []
        step = f"Step: {restore.step or 'start'}"
        return pages.notice("Muster is being restored", step, *failure)
    if STANDBY.exists():
        return pages.notice("Muster is being restored or moved", "This screen changes afterwards.")
    if not settings.agent:
        return pages.notice("Muster runs without its page", "The setting `agent` is off.")
    if not is_up:
        return pages.notice(
            "Waiting for Muster to start",
            "After a boot or an update, this takes a few minutes on an old PC.",
            "If it lasts, restart the PC, or log in and run: sudo muster doctor",
        )
    return None


def offer_links(terminal: Terminal, settings: Settings) -> None:
    """Ask for a link at each Enter, and show it until another key is pressed or it has expired."""
    typed = b"\n"
    while b"\n" in typed and (made := _call(settings, "POST", "console/link")["link"]):
        url = f"{entrance(settings).url}/#{urlsplit(made['url']).fragment}"
        sys.stderr.write("A sign-in link was shown on the console.\n")
        end, typed = time.monotonic() + made["expires_in"], b""
        terminal.forget_keys()
        while not typed and (left := end - time.monotonic()) > 0:
            terminal.show(pages.link(url, left))
            typed = terminal.keys(min(left, _REFRESH_SECONDS))


def attend_standby(terminal: Terminal, settings: Settings, found: status.Status) -> None:
    """Show the standby's state once. A takeover needs two different keys."""
    terminal.show(pages.standby(found))
    if terminal.keys(_REFRESH_SECONDS).lower() != pages.TAKE_OVER_KEY or not found.can_take_over:
        return
    terminal.forget_keys()
    terminal.show(pages.takeover_question(takeover_texts.plan(settings, found)))
    if terminal.keys(_CONFIRM_SECONDS).lower() == pages.CONFIRM_KEY:
        sys.stderr.write("A takeover was asked for on the console.\n")
        status.ask_to_take_over()
        terminal.show(pages.notice("The takeover begins", "This takes some minutes."))
        terminal.keys(_REFRESH_SECONDS)


def serve(terminal: Terminal, load: Callable[[], Settings], goes_on: Callable[[], bool]) -> None:
    """Show the present state, since the address and the CA can change."""
    while goes_on():
        try:
            settings = load()
            if standing_by := status.read():
                attend_standby(terminal, settings, standing_by)
                continue
            if standby.may_have_taken_over(settings):
                active.require_active(settings)
            blocked = obstacle(settings)
            terminal.show(blocked or _present_page(settings))
            if b"\n" in terminal.keys(_REFRESH_SECONDS) and not blocked:
                offer_links(terminal, settings)
        except (MusterError, OSError, ValueError) as error:
            terminal.show(pages.notice("Muster cannot offer a sign-in", *str(error).splitlines()))
            terminal.keys(_REFRESH_SECONDS * 3)


def _present_page(settings: Settings) -> list[str]:
    state = ConsoleLink.model_validate(_call(settings, "GET", "console"))
    if state.phase == "notifying":
        state = ConsoleLink.model_validate(_call(settings, "POST", "console/link"))
    return pages.request(state, datetime.now(UTC)) or pages.welcome(entrance(settings))


def _call(settings: Settings, method: str, route: str) -> dict[str, Any]:
    """Ask the agent, with the owner's key. Raises SetupFailed."""
    headers = {"Authorization": f"Bearer {read_key(settings.chat_key_file)}"}
    try:
        with httpx.Client(headers=headers, trust_env=False, timeout=_LINK_SECONDS) as client:
            answer = client.request(method, f"{settings.agent_url}/api/{route}")
            return answer.raise_for_status().json()
    except httpx.HTTPError as error:
        raise SetupFailed(
            f"Muster's agent did not answer the screen ({type(error).__name__}).",
            remedy="If it lasts, restart the PC, or log in and run: sudo muster doctor",
        ) from error


def _installed() -> list[int]:
    files = (PRODUCT / "source.json", PRODUCT / ".checkout.tar", SETTINGS)
    return [file.stat().st_mtime_ns for file in files if file.exists()]


if __name__ == "__main__":
    # After an update it ends, and systemd starts the new code.
    at_start = _installed()
    serve(Terminal(), load_settings, lambda: _installed() == at_start)
