"""Keeps secrets off the network's plain HTTP while the agent serves HTTPS itself.

With `agent_https_only`, other computers get only the page that offers the CA there. Without it, the
owner has opened the port: programs may send a key, but browsers still cannot sign in.
"""

from starlette.responses import RedirectResponse
from starlette.types import ASGIApp, Receive, Scope, Send

from agent_app.web import problems
from agent_app.web.auth.access import SESSION_PATH, TRUST_PATHS, headers_of, refuse
from agent_app.web.auth.sign_ins import cookie_name, sent_cookie
from fleet.base.host.listening import is_loopback
from fleet.home.settings import Settings


def is_exposed(scope: Scope) -> bool:
    """Whether a request came from another computer without TLS. Pure."""
    peer = (scope.get("client") or ("",))[0]
    own = (scope.get("server") or (None,))[0]
    return scope.get("scheme") in {"http", "ws"} and peer != own and not is_loopback(peer)


class PlainHttp:
    """ASGI middleware before `Access`, so that a refused key is not even checked."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._app = app
        self._settings = settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if not is_exposed(scope):
            await self._app(scope, receive, send)
        elif (scope["type"], scope["path"]) == ("http", "/"):
            await RedirectResponse("trust")(scope, receive, send)
        elif error := self._refusal(scope):
            await refuse(problems.answer_to(error) or problems.UNEXPECTED, scope, receive, send)
        else:
            await self._app(scope, receive, send)

    def _refusal(self, scope: Scope) -> problems.WrongPlace | None:
        settings, path = self._settings, scope["path"]
        if scope["type"] == "http" and (path in TRUST_PATHS or path.startswith("/static/")):
            return None
        if settings.agent_https_only:
            return problems.WrongPlace(
                "Other computers reach Muster only over HTTPS.",
                remedy=f"Use https:// and port {settings.agent_tls_port}, and replace any key that "
                "was sent here. `./muster sign-in` prints the steps for a browser.",
            )
        if path == SESSION_PATH or sent_cookie(headers_of(scope), cookie_name(settings)):
            return problems.WrongPlace(
                "Browsers on other computers sign in only over HTTPS.",
                remedy="`./muster sign-in` prints the steps and a link.",
            )
        return None
