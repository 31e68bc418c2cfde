"""Middleware that answers failed boot script requests with a local-disk boot script."""

from starlette.types import ASGIApp, Message, Receive, Scope, Send

from netboot.boot import grub_route, script_route, start_route
from netboot.boot.rendering import GRUB_LOCAL_BOOT, LOCAL_BOOT, script
from netboot.metrics import Metrics

PATHS = {
    start_route.PATH: LOCAL_BOOT,
    script_route.PATH: LOCAL_BOOT,
    grub_route.PATH: GRUB_LOCAL_BOOT,
}
_OK = 200


class BootFallback:
    """ASGI middleware that always answers boot script requests with 200 and a script.

    iPXE ignores the body of any other status, and the PC would hang. GRUB would run that body.
    """

    def __init__(self, app: ASGIApp, metrics: Metrics) -> None:
        self._app = app
        self._metrics = metrics

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] != "http" or scope["path"] not in PATHS or scope["method"] != "GET":
            await self._app(scope, receive, send)
            return
        started = failed = False

        async def send_unless_failed(message: Message) -> None:
            nonlocal started, failed
            if message["type"] == "http.response.start" and message["status"] != _OK:
                failed = True
            if not failed:
                started = True
                await send(message)

        try:
            await self._app(scope, receive, send_unless_failed)
        except Exception:
            if started:
                raise
            failed = True
        if failed:
            self._metrics.note_boot("refused")
            await script(PATHS[scope["path"]])(scope, receive, send)
