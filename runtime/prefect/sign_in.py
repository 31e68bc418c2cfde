"""Signs browsers in to Prefect's UI with the links of `clients/prefect/access.py`.

The UI keeps its password in the browser's local storage, which only a page of the same origin can
write. So this layer serves such a page at the addresses that Muster links to.
"""

import re
import time
from collections.abc import Callable
from pathlib import Path

from starlette.datastructures import Headers
from starlette.responses import HTMLResponse, PlainTextResponse, Response
from starlette.types import ASGIApp, Receive, Scope, Send

from clients.prefect.access import TICKET_SECONDS, encoded, issued_at

_PAGE = Path(__file__).with_suffix(".html")
_LINKED = re.compile(r"/(runs/flow-run/[\w-]+)?")
_NOT_STORED = {"Cache-Control": "no-store"}


class SignIn:
    """ASGI middleware: serves the sign-in page, and exchanges a ticket for the password, once."""

    def __init__(self, app: ASGIApp, login: str, clock: Callable[[], float] = time.time) -> None:
        self._app = app
        self._login = login
        self._clock = clock
        self._page = _PAGE.read_text(encoding="utf-8")
        # Used tickets are forgotten at a restart, so none from before it counts.
        self._started = int(clock())
        self._used: set[str] = set()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        method, answer = scope.get("method"), self._app
        if method == "POST" and scope["path"] == "/sign-in":
            answer = self._redeem(Headers(scope=scope).get("x-ticket", ""))
        elif method == "GET" and _LINKED.fullmatch(scope["path"]):
            answer = HTMLResponse(self._page, headers=_NOT_STORED)
        await answer(scope, receive, send)

    def _redeem(self, ticket: str) -> Response:
        issued = issued_at(self._login, ticket)
        oldest = max(self._started, self._clock() - TICKET_SECONDS)
        if issued is None or issued < oldest or ticket in self._used:
            return PlainTextResponse("This link was used already, or is too old.", 401)
        self._used.add(ticket)
        return PlainTextResponse(encoded(self._login), headers=_NOT_STORED)
