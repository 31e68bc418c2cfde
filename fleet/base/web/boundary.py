"""Outer middleware for web applications: request ids, safe headers, limits for bodies.

Every exception becomes a response; an unexpected one becomes a problem document with status 500.
"""

import asyncio
import random
import uuid
from collections.abc import Callable, Mapping
from dataclasses import dataclass

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from fleet.base.web.problems import REQUEST_ID, BodyTooLarge, BodyTooSlow, Problems, respond
from standalone.base.errors import MusterError

BODY_SECONDS = 30.0
_WITH_HEADERS = frozenset({"http.response.start", "websocket.http.response.start"})
_STARTS = _WITH_HEADERS | {"websocket.accept"}


class Boundary:
    """ASGI middleware that sets the request id (also as the header X-Request-ID), adds `headers`
    that a response lacks, and turns exceptions into problem documents.
    """

    def __init__(self, app: ASGIApp, problems: Problems, headers: Mapping[str, str]) -> None:
        self._app = app
        self._problems = problems
        self._headers = headers

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] not in {"http", "websocket"}:
            await self._app(scope, receive, send)
            return
        # Request ids are not secret. `uuid4` would read the system's random source, which releases
        # the GIL.
        request_id = str(uuid.UUID(int=random.getrandbits(128), version=4))
        scope[REQUEST_ID] = request_id
        started = False

        async def send_safely(message: Message) -> None:
            nonlocal started
            started = started or message["type"] in _STARTS
            if message["type"] in _WITH_HEADERS:
                headers = MutableHeaders(scope=message)
                headers["X-Request-ID"] = request_id
                for name, value in self._headers.items():
                    headers.setdefault(name, value)
            await send(message)

        try:
            await self._app(scope, receive, send_safely)
        except Exception as error:
            answer = self._problems.answer_to_any(error, scope)
            if started:
                # A part of the response is already sent. Closing the connection is the only way to
                # show the client that it is incomplete.
                raise
            if scope["type"] == "websocket":
                await send({"type": "websocket.close", "code": 1011})
                return
            await respond(answer, scope)(scope, receive, send_safely)


@dataclass(frozen=True)
class BodyLimit:
    """ASGI middleware that reads the request body, up to `limit_of(path)` bytes, before the
    application runs. If the limit is None, the route must read and limit the body itself.

    Received bytes are counted, so the limit also holds for chunked bodies. Raises BodyTooLarge,
    with `remedy`, and BodyTooSlow after `seconds`.
    """

    app: ASGIApp
    limit_of: Callable[[str], int | None]
    remedy: str = "Send less."
    seconds: float = BODY_SECONDS

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        path = scope.get("path", "")
        limit = self.limit_of(path) if scope["type"] == "http" else None
        if limit is None:
            await self.app(scope, receive, send)
            return
        self._check(_announced(scope), path, limit)
        try:
            async with asyncio.timeout(self.seconds):
                body = await self._read(receive, path, limit)
        except TimeoutError as error:
            raise BodyTooSlow(
                f"The body was not complete after {self.seconds:.0f} s.",
                remedy="Send the request again.",
            ) from error
        if body is None:
            return  # the client has disconnected
        await self.app(scope, _replay(body, receive), send)

    async def _read(self, receive: Receive, path: str, limit: int) -> bytes | None:
        chunks: list[bytes] = []
        size = 0
        while True:
            message = await receive()
            if message["type"] != "http.request":
                return None
            chunk = message.get("body", b"")
            size += len(chunk)
            self._check(size, path, limit)
            chunks.append(chunk)
            if not message.get("more_body", False):
                return b"".join(chunks)

    def too_large(self, path: str, limit: int) -> MusterError:
        del path
        return BodyTooLarge(f"The body exceeds {limit} bytes.", remedy=self.remedy)

    def _check(self, size: int, path: str, limit: int) -> None:
        if size > limit:
            raise self.too_large(path, limit)


def _replay(body: bytes, receive: Receive) -> Receive:
    """A `receive` that first returns the body that was read, then continues with the original."""
    first: Message | None = {"type": "http.request", "body": body, "more_body": False}

    async def receive_again() -> Message:
        nonlocal first
        if first is None:
            return await receive()
        message, first = first, None
        return message

    return receive_again


def _announced(scope: Scope) -> int:
    for name, value in scope["headers"]:
        if name == b"content-length" and value.isdigit():
            return int(value[:20])
    return 0
