"""A voice client's WebSocket, as seen from the agent's event loop."""

import asyncio
import json
from collections.abc import Mapping
from contextlib import suppress
from typing import Any

from pipecat.frames.protobufs import frames_pb2
from starlette.types import Message
from starlette.websockets import WebSocket, WebSocketDisconnect, WebSocketState

from agent_app.voice import rtvi

NORMAL_CLOSURE = 1000
SPEECH_UNAVAILABLE = 4000
REPLACED = 4001
# About a minute of audio. A client that is further behind is disconnected.
_MAX_UNSENT = 1_500
_DISCONNECT: Message = {"type": "websocket.disconnect"}


class VoiceConnection:
    """The part of Starlette's WebSocket that pipecat's transport uses, safe to call from any loop.

    The socket belongs to the web server's loop, where this object is created and `pump` runs.
    """

    def __init__(self, socket: WebSocket) -> None:
        self.client_state = self.application_state = WebSocketState.CONNECTED
        self._socket = socket
        self._loop = asyncio.get_running_loop()
        # Messages to send, followed by the close code.
        self._outbox: asyncio.Queue[bytes | int] = asyncio.Queue()

    async def pump(self) -> None:
        """Send queued messages until either side closes the connection."""
        with suppress(WebSocketDisconnect, RuntimeError):
            while isinstance(item := await self._outbox.get(), bytes):
                await self._socket.send_bytes(item)
            await self._socket.close(item)
        self.client_state = WebSocketState.DISCONNECTED

    async def receive(self) -> Message:
        if self.client_state is WebSocketState.DISCONNECTED:
            return _DISCONNECT
        receiving = asyncio.run_coroutine_threadsafe(self._socket.receive(), self._loop)
        return await asyncio.wrap_future(receiving)

    async def send_bytes(self, data: bytes) -> None:
        self._enqueue(data)

    async def close(self, code: int = NORMAL_CLOSURE) -> None:
        self._enqueue(code)

    def send(self, message: Mapping[str, Any]) -> None:
        """Queue an RTVI message."""
        frame = frames_pb2.Frame(message={"data": json.dumps(message)})  # pyrefly: ignore[missing-attribute]
        self._enqueue(frame.SerializeToString())

    def send_event(self, kind: str, **data: Any) -> None:
        """Queue one of Muster's own events, for which RTVI has no message type."""
        self.send(rtvi.event("server-message", {"kind": kind, **data}))

    def fail(self, reason: str, code: int) -> None:
        """Report a fatal error and close."""
        self.send(rtvi.error(reason, fatal=True))
        self._enqueue(code)

    def _enqueue(self, item: bytes | int) -> None:
        if self.client_state is WebSocketState.DISCONNECTED:
            return
        if self._outbox.qsize() > _MAX_UNSENT:
            item = NORMAL_CLOSURE
        if isinstance(item, int):
            self.client_state = WebSocketState.DISCONNECTED
        with suppress(RuntimeError):  # the web server has stopped
            self._loop.call_soon_threadsafe(self._outbox.put_nowait, item)
