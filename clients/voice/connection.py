"""The agent's voice socket: audio and RTVI messages in pipecat's protobuf frames."""

import json
import uuid
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from dataclasses import dataclass, field
from http import HTTPStatus
from importlib import import_module
from pathlib import Path
from typing import Any
from urllib.parse import urlencode

from loguru import logger
from websockets.asyncio.client import ClientConnection, connect
from websockets.exceptions import ConnectionClosed, InvalidStatus, InvalidURI, WebSocketException

from clients.agent_tls import tls_context, untrusted
from fleet.rooms.gate import CHUNK_SECONDS
from standalone.base.errors import SetupFailed

INPUT_RATE = 16_000
OUTPUT_RATE = 24_000
SAMPLE_BYTES = 2
CHUNK_BYTES = round(INPUT_RATE * CHUNK_SECONDS) * SAMPLE_BYTES


class Disconnected(SetupFailed):
    """The agent is unreachable; a retry may succeed."""


class Connection:
    """An open voice socket."""

    def __init__(self, socket: ClientConnection) -> None:
        logger.disable("pipecat")  # it logs a banner on import
        self._frame = import_module("pipecat.frames.protobufs.frames_pb2").Frame
        self._socket = socket

    async def send_audio(self, pcm: bytes) -> None:
        audio = {"audio": pcm, "sample_rate": INPUT_RATE, "num_channels": 1}
        with suppress(ConnectionClosed):  # `receive` reports it, after any last error message
            await self._socket.send(self._frame(audio=audio).SerializeToString())

    async def send(self, kind: str, **data: str) -> None:
        text = json.dumps({"label": "rtvi-ai", "id": uuid.uuid4().hex, "type": kind, "data": data})
        await self._socket.send(self._frame(message={"data": text}).SerializeToString())

    async def receive(self) -> tuple[str, Any]:
        """The next event's kind and data. The kind "audio" carries PCM."""
        frame = self._frame.FromString(await self._socket.recv(decode=False))
        if not frame.HasField("message"):
            return "audio", frame.audio.audio
        message = json.loads(frame.message.data)
        kind, data = message["type"], message.get("data")
        return data["kind"] if kind == "server-message" else kind, data


@dataclass(frozen=True)
class Endpoint:
    """Which agent and conversation to connect to."""

    url: str
    key: str = field(repr=False)
    ca_file: Path | None = None
    conversation: str = "main"
    language: str = "en"

    @asynccontextmanager
    async def connect(self, mode: str) -> AsyncIterator[Connection]:
        """Open the voice socket. Raises Disconnected if a retry may help, else SetupFailed."""
        query = {"conversation": self.conversation, "language": self.language, "mode": mode}
        url = f"ws{self.url.removeprefix('http')}/ws/voice?{urlencode(query)}"
        headers = {"Authorization": f"Bearer {self.key}"}
        tls = tls_context(self.ca_file) if url.startswith("wss:") else None
        try:
            async with connect(url, additional_headers=headers, ssl=tls, proxy=None) as socket:
                connection = Connection(socket)
                await connection.send("client-ready")
                yield connection
        except (OSError, WebSocketException) as error:
            raise untrusted(self.url, error) or self._explain(error) from error

    def _explain(self, error: Exception) -> SetupFailed:
        match error:
            case InvalidURI():
                return SetupFailed(
                    f"{self.url} is not a URL.", remedy="Use a URL that begins with https://."
                )
            case InvalidStatus() if error.response.status_code < HTTPStatus.TOO_MANY_REQUESTS:
                return SetupFailed(
                    f"{self.url} refused the connection (HTTP {error.response.status_code}).",
                    remedy="Check --key-file, --url, --conversation and --language.",
                )
        return Disconnected(
            f"No connection to the agent at {self.url}.",
            remedy="Start it with `./muster up`, or pass another agent's address with --url.",
        )
