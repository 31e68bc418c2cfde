"""Middleware for a Muster that is not the active one: it shows its state, and serves no machine."""

from starlette.types import ASGIApp, Receive, Scope, Send

from fleet.home import active
from fleet.home.settings import Settings
from netboot.api.limits import BOOT_PREFIXES


class ReadOnly:
    """Raises NotActive for every change. A PC that asks for a boot script boots its own disk."""

    def __init__(self, app: ASGIApp, settings: Settings) -> None:
        self._app, self._settings = app, settings

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http":
            is_read = scope["method"] in {"GET", "HEAD"}
            if not is_read or scope["path"].startswith(BOOT_PREFIXES):
                active.require_active(self._settings)
        await self._app(scope, receive, send)
