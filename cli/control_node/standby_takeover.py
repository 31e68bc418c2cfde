"""`muster take-over` on a standby: ask its watch to take over, and follow that to the end."""

import sys
from functools import partial

import typer

from clients.http_check import answers
from fleet.base.messages import localized, translate
from fleet.cluster import takeover_texts
from fleet.home import control_node
from fleet.home.settings import Settings, load_settings
from runtime.terminal.render import print_json
from runtime.terminal.steps import shown_steps
from standalone.base.errors import DeadlineExceeded, InvalidRequest, SetupFailed
from standalone.base.polling import attempts
from standalone.standby import status
from standalone.standby.status import Status

_PAUSE_SECONDS, _ANSWER_SECONDS = 1.0, 10.0


def take_over_here(found: Status, *, plan: bool, yes: bool, as_json: bool) -> None:
    """Ask for a takeover and wait for it, or only wait if one is already running.

    Raises MusterError or Abort.
    """
    settings, tell = load_settings(), partial(typer.echo, err=as_json)
    _require_possible(found)
    lines = [
        each.to("en")
        for each in (*takeover_texts.state(found), *takeover_texts.plan(settings, found))
    ]
    tell("\n".join(lines))
    if plan:
        if as_json:
            print_json({"former": found.control, "preview": "\n".join(lines)})
        return
    if not found.is_taking_over:
        _confirm(yes=yes)
        found = _ask(found)
    step = shown_steps(as_json=as_json)
    with step("restore the copy"):
        _wait_for_commit(settings, found)
    with step("start Muster"):
        settings = load_settings()
        _wait_for_muster(settings)
    tell(translate("standby-here-done", "en", url=settings.agent_page_url))
    if as_json:
        print_json({"former": found.control, "url": settings.agent_page_url})


def _require_possible(found: Status) -> None:
    if found.verdict == "following" and not found.is_taking_over:
        raise localized(InvalidRequest, "standby-here-answers", host=found.control)
    if not takeover_texts.has_copy(found):
        raise localized(InvalidRequest, "standby-here-no-copy")


def _confirm(*, yes: bool) -> None:
    if yes:
        return
    if not sys.stdin.isatty():
        raise InvalidRequest(
            "Nothing was changed: there is no terminal to ask on.", remedy="Add --yes."
        )
    typer.confirm("Take over?", abort=True, err=True)


def _ask(shown: Status) -> Status:
    """Request the takeover, and return the status from just before the request.

    The status is read again because the owner may have taken a long time to confirm.
    """
    before = status.read() or shown
    try:
        if control_node.STANDBY.exists():
            status.ask_to_take_over()
    except OSError as error:
        raise localized(SetupFailed, "standby-here-unasked", error=error.strerror) from error
    return before


def _wait_for_commit(settings: Settings, before: Status) -> None:
    """Wait until the standby marker is removed, which shows that the takeover is committed.

    A missing status file proves nothing, since it also disappears when the watch restarts.
    """
    for _ in attempts(settings.run_timeout, pause=_PAUSE_SECONDS):
        if not control_node.STANDBY.exists():
            return
        if (now := status.read()) and not now.is_taking_over:
            _require_possible(now)
            if now.error and now.attempts != before.attempts:
                words = {"host": now.control, "error": now.error}
                raise localized(SetupFailed, "standby-here-failed", **words)
    raise localized(DeadlineExceeded, "standby-here-slow")


def _wait_for_muster(settings: Settings) -> None:
    url = f"{settings.agent_url if settings.agent else settings.api_url}/healthz"
    waiting = attempts(settings.run_timeout, pause=_PAUSE_SECONDS)
    if not any(answers(url, _ANSWER_SECONDS) for _ in waiting):
        raise localized(DeadlineExceeded, "standby-here-slow")
