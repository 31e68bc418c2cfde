"""Keeps browser sessions off the network's plain HTTP while the agent serves HTTPS itself.

Programs may still send a key there: many cannot be given a CA.
"""

from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from agent_app.web import problems
from agent_app.web.auth.access import SESSION, SESSION_PATH, refuse
from fleet.host.listening import is_loopback


def is_exposed(scope: Scope) -> bool:
    """Whether a request came from another computer without TLS. Pure."""
    peer = (scope.get("client") or ("",))[0]
    own = (scope.get("server") or (None,))[0]
    return scope.get("scheme") in {"http", "ws"} and peer != own and not is_loopback(peer)


class PlainHttp:
    """ASGI middleware behind `Access`. Instead of the page, it offers the steps to HTTPS."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        exposed = is_exposed(scope)
        if exposed and (scope.get(SESSION) or scope["path"] == SESSION_PATH):
            error = problems.WrongPlace(
                "Browsers on other computers sign in only over HTTPS.",
                remedy="`./muster sign-in` prints the steps and a link.",
            )
            await refuse(problems.answer_to(error) or problems.UNEXPECTED, scope, receive, send)
        elif exposed and (scope["type"], scope["path"]) == ("http", "/"):
            await RedirectResponse("trust")(scope, receive, send)
        else:
            await self._app(scope, receive, send)
