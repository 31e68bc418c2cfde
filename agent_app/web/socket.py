"""The WebSocket `/ws`: streams the agent's signals, and accepts chat messages and decisions.

Sends JSON: each signal unchanged (`kind`, `seq`, …), and these extra kinds: `hello` (the newest
`seq`, and the `epoch` that sequence numbers belong to), `gap` (how many signals a slow client
missed), `heartbeat`, `data` for watched paths, and a `reply` to each message. Receives: {type:
chat|draft|approve|deny|interrupt|ping|watch, id?, …}, or RTVI as `protocols.rtvi` allows. After
RTVI's client-ready, the client is sent RTVI messages.
"""

import asyncio
import json
import time
from collections.abc import Mapping
from contextlib import suppress
from typing import Annotated, Any, Literal

from fastapi import APIRouter, Query, WebSocket
from pydantic import Field, TypeAdapter, ValidationError
from starlette.websockets import WebSocketDisconnect

from agent_app.events import Watcher
from agent_app.records import Origin, Signal
from agent_app.voice import rtvi
from agent_app.web import problems
from agent_app.web.api.chat import MAIN
from agent_app.web.api.status import VERSION
from agent_app.web.auth.access import key_of
from agent_app.web.auth.roles import as_seen_by, require, require_route, stored_name
from agent_app.web.bodies import StrictBody
from agent_app.web.context import CONVERSATION_PATTERN, UseWeb, Web
from agent_app.web.live import MAX_PATHS, Subscription, url_of
from fleet.base.plain_text import storable
from fleet.base.processes.async_tasks import cancel_all
from fleet.base.web.problems import REQUEST_ID, document
from fleet.home.keys import Key, KeyRole
from standalone.base.errors import InvalidRequest, MusterError

HEARTBEAT_SECONDS = 20.0
LARGEST_MESSAGE = 128 * 1024
MOST_SOCKETS = 200
_TRY_LATER = 1013
_GOING_AWAY = 1001

router = APIRouter()


class _Message(StrictBody):
    id: str = Field(default="", max_length=64)


class Chat(_Message):
    type: Literal["chat"]
    text: str = Field(min_length=1)
    conversation: str = Field(default=MAIN, pattern=CONVERSATION_PATTERN)


class Draft(_Message):
    type: Literal["draft"]
    text: str
    conversation: str = Field(default=MAIN, pattern=CONVERSATION_PATTERN)


class Approve(_Message):
    type: Literal["approve"]
    approval: str = Field(pattern=r"^[A-Za-z0-9-]{1,64}$")
    typed: str | None = Field(default=None, max_length=300)
    digest: str | None = Field(default=None, max_length=64)


class Deny(_Message):
    type: Literal["deny"]
    approval: str = Field(pattern=r"^[A-Za-z0-9-]{1,64}$")


class Interrupt(_Message):
    type: Literal["interrupt"]
    conversation: str = Field(default=MAIN, pattern=CONVERSATION_PATTERN)


class Ping(_Message):
    type: Literal["ping"]


class Watch(_Message):
    type: Literal["watch"]
    paths: list[Annotated[str, Field(pattern=r"^/api/[!-~]+$", max_length=1_000)]] = Field(
        max_length=MAX_PATHS
    )


Inbound = Chat | Draft | Approve | Deny | Interrupt | Ping | Watch
_INBOUND: TypeAdapter[Inbound] = TypeAdapter(Annotated[Inbound, Field(discriminator="type")])


def parse(text: str) -> Inbound | rtvi.Inbound:
    """Parse and validate an incoming message. Raises InvalidRequest. Pure."""
    try:
        message = json.loads(text)
    except (ValueError, RecursionError) as error:
        raise InvalidRequest("A message must be a JSON object.") from error
    if not isinstance(message, dict):
        raise InvalidRequest("A message must be a JSON object.")
    if rtvi.is_rtvi(message):
        return rtvi.parse(message)
    try:
        return _INBOUND.validate_python(message)
    except ValidationError as error:
        raise InvalidRequest(
            "Invalid message.",
            remedy="Send {type: chat|draft|approve|deny|interrupt|ping|watch} with its fields.",
        ) from error


@router.websocket("/ws")
async def ws(
    socket: WebSocket,
    web: UseWeb,
    since: Annotated[int | None, Query(ge=0, le=2**62)] = None,
    conversation: Annotated[str | None, Query(pattern=CONVERSATION_PATTERN)] = None,
) -> None:
    """Stream the signals after `since` (default: now), optionally for one conversation."""
    await socket.accept()
    if len(web.sockets) >= MOST_SOCKETS:
        await socket.close(_TRY_LATER, "Too many are connected.")
        return
    connection = Connection(socket, web, key_of(socket.scope), conversation)
    web.sockets.add(connection)
    try:
        await connection.serve(since)
    finally:
        web.sockets.discard(connection)


class Connection:
    """One client's socket."""

    def __init__(self, socket: WebSocket, web: Web, key: Key, conversation: str | None) -> None:
        self._socket = socket
        self._web = web
        self._key = key
        self._requester = key.requester
        self._subscription = Subscription(web.feeds, key.role, logs=key.logs)
        self._conversation = conversation
        self._speaks_rtvi = False
        self._sent_at = 0.0
        self._sending = asyncio.Lock()

    async def serve(self, since: int | None) -> None:
        """Send and receive messages until either side closes the WebSocket."""
        with self._web.services.hub.watching(since) as watcher:
            tasks = [
                asyncio.create_task(work)
                for work in (
                    self._send_all(watcher),
                    self._send_data(),
                    self._receive_all(),
                    self._close_with_server(),
                )
            ]
            try:
                await asyncio.wait(tasks, return_when=asyncio.FIRST_COMPLETED)
            finally:
                self._subscription.watch(())
                ended = await cancel_all(*tasks)
        for error in ended:
            gone = (WebSocketDisconnect, asyncio.CancelledError, RuntimeError)
            if isinstance(error, BaseException) and not isinstance(error, gone):
                raise error

    async def _close_with_server(self) -> None:
        await self._web.closing.wait()
        await self._socket.close(_GOING_AWAY, "The agent stops.")

    async def _send_all(self, watcher: Watcher) -> None:
        hub, epoch = self._web.services.hub, self._web.epoch
        await self._send(
            {"kind": "hello", "seq": hub.seq, "epoch": epoch, "requester": self._requester}
        )
        while True:
            signal = await _next(watcher)
            lost = watcher.taken_gap()
            if lost and not self._speaks_rtvi:
                await self._send({"kind": "gap", "lost": lost})
            if signal is not None and (visible := as_seen_by(self._key, signal)):
                await self._send_signal(visible)
            # Signals that this client may not see must not delay its heartbeat.
            is_due = signal is None or time.monotonic() - self._sent_at >= HEARTBEAT_SECONDS
            if is_due and not self._speaks_rtvi:
                await self._send({"kind": "heartbeat", "seq": hub.seq})

    async def _send_data(self) -> None:
        while True:
            text = await self._subscription.next()
            async with self._sending:
                await self._socket.send_text(text)

    async def _send_signal(self, signal: Signal) -> None:
        if signal.kind in {"run", "approval"}:
            self._web.feeds.refresh_for(signal.seq)
        if self._conversation not in {None, signal.conversation}:
            return
        if not self._speaks_rtvi:
            await self._send(signal.model_dump(mode="json"))
        elif (message := rtvi.outbound(signal)) is not None:
            await self._send(message)

    async def _send(self, message: Mapping[str, Any]) -> None:
        async with self._sending:
            await self._socket.send_text(json.dumps(message, ensure_ascii=False))
        self._sent_at = time.monotonic()

    async def _receive_all(self) -> None:
        while True:
            received = await self._socket.receive()
            if received["type"] == "websocket.disconnect":
                return
            if not await self._take(received.get("text")):
                return

    async def _take(self, text: str | None) -> bool:
        """Handle one message; returns False if the client asked to disconnect."""
        message_id, is_rtvi = "", False
        try:
            if text is None:
                raise InvalidRequest("This socket accepts JSON text only. Send audio to /ws/voice.")
            message_id, is_rtvi = _id_of(text)
            message = parse(text)
            if isinstance(message, rtvi.Disconnect):
                await self._socket.close()
                return False
            await self._send(await self._reply(message))
        except MusterError as error:
            await self._send(self._refusal(message_id, error, is_rtvi=is_rtvi))
        return True

    def _refusal(self, message_id: str, error: MusterError, *, is_rtvi: bool) -> dict[str, Any]:
        redact = self._socket.app.state.redact
        if is_rtvi:
            return rtvi.error_response(message_id, redact(str(error)))
        answer = problems.answer_to(error) or problems.UNEXPECTED
        request_id = self._socket.scope.get(REQUEST_ID, "")
        problem = document(answer, request_id, redact)
        return {"kind": "reply", "id": message_id, "ok": False, "problem": problem}

    async def _reply(self, message: Inbound | rtvi.Inbound) -> dict[str, Any]:
        match message:
            case rtvi.ClientReady():
                self._speaks_rtvi = True
                return rtvi.bot_ready(message, VERSION)
            case rtvi.SendText(content=content):
                turn = await self._web.say(
                    self._key, self._conversation or MAIN, content, Origin.VOICE
                )
                answered = rtvi.ClientMessage(id=message.id, t="send-text")
                return rtvi.server_response(answered, {"turn": turn})
            case rtvi.ClientMessage():
                # Approvals are not accepted this way: an RTVI client does not show their previews.
                if message.t != "ping":
                    raise InvalidRequest("The only client-message here is `ping`.")
                return rtvi.server_response(message, {"seq": self._web.services.hub.seq})
            case rtvi.Disconnect():
                return rtvi.error_response(message.id, "The connection ends.")
            case _:
                data = await self._do(message)
                return {"kind": "reply", "id": message.id, "ok": True, "data": data}

    async def _do(self, message: Inbound) -> dict[str, Any]:
        services = self._web.services
        if isinstance(message, Approve | Deny):
            require(self._key, KeyRole.OPERATOR)
        match message:
            case Watch():
                for path in message.paths:
                    require_route(self._key, "GET", url_of(path).path)
                self._subscription.watch(message.paths)
            case Chat():
                turn = await self._web.say(self._key, message.conversation, message.text)
                return {"turn": turn}
            case Draft():
                name, key = stored_name(self._key, message.conversation), self._key
                reading = services.conversations.draft(
                    name, message.text, role=key.role, outside=key.outside
                )
                await services.on_main(reading)
            case Approve():
                work = services.approval_queue.approve(
                    message.approval,
                    by=self._requester,
                    typed=message.typed,
                    digest=message.digest,
                )
                return (await services.on_main(work)).model_dump(mode="json")
            case Deny():
                work = services.approval_queue.deny(message.approval, by=self._requester)
                return (await services.on_main(work)).model_dump(mode="json")
            case Interrupt():
                name = stored_name(self._key, message.conversation)
                await services.on_main(services.stop(name, by=self._requester))
            case Ping():
                return {"seq": services.hub.seq}
        return {}


async def _next(watcher: Watcher) -> Signal | None:
    """The next signal, or None after HEARTBEAT_SECONDS without one."""
    with suppress(TimeoutError):
        async with asyncio.timeout(HEARTBEAT_SECONDS):
            return await watcher.next()
    return None


def _id_of(text: str) -> tuple[str, bool]:
    """Return a message's id, for the error response, and whether it has the RTVI label."""
    with suppress(ValueError, RecursionError):
        message = json.loads(text)
        if isinstance(message, dict):
            found = message.get("id")
            named = storable(found[:64]) if isinstance(found, str) else ""
            return named, rtvi.is_rtvi(message)
    return "", False
