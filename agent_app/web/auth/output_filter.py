"""Removes the output of commands, and logs if need be, from the JSON that viewers read."""

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from agent_app.web.auth.access import KEY
from fleet.home.keys import Key, KeyRole
from fleet.machines.operations.output import json_visible_to


class OutputFilter:
    """ASGI middleware inside `Access`. It covers every GET route, so a new one starts closed.

    Conversations and tool results are left alone: the gate has filtered them.
    """

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        key = scope.get(KEY)
        if key and key.role is not KeyRole.OPERATOR and _reads_fleet_data(scope):
            send = _filtering(send, key)
        await self._app(scope, receive, send)


def _reads_fleet_data(scope: Scope) -> bool:
    path = scope["path"]
    is_own = path.startswith("/api/conversations/")
    return scope.get("method") == "GET" and path.startswith("/api/") and not is_own


def _filtering(send: Send, key: Key) -> Send:
    """Wrap `send`, so that it holds a JSON response back until its body is complete."""
    start: Message = {}
    body = bytearray()

    async def filtered(message: Message) -> None:
        is_start = message["type"] == "http.response.start"
        if is_start and MutableHeaders(scope=message).get("content-type") == "application/json":
            start.update(message)
        elif not start:
            await send(message)
        else:
            body.extend(message.get("body", b""))
            if not message.get("more_body"):
                visible = json_visible_to(key.role, body.decode(), logs=key.logs).encode()
                MutableHeaders(scope=start)["content-length"] = str(len(visible))
                await send(start)
                await send({"type": "http.response.body", "body": visible})

    return filtered
