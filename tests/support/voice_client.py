"""A client of `/ws/voice` that records what it receives."""

import asyncio
import json
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any
from urllib.parse import urlencode

from pipecat.frames.protobufs import frames_pb2
from websockets.asyncio.client import ClientConnection, connect

TIMEOUT_SECONDS = 180.0
_FRAME_BYTES = 1_280  # 40 ms


class VoiceClient:
    """Reads only inside `until`. Events are named by RTVI type, state, or kind, or "audio"."""

    def __init__(self, socket: ClientConnection) -> None:
        self.socket = socket
        self.events: list[tuple[str, Any]] = []

    async def send(self, kind: str, **data: Any) -> None:
        message = {"label": "rtvi-ai", "type": kind, "id": "1", "data": data}
        frame = frames_pb2.Frame(message={"data": json.dumps(message)})
        await self.socket.send(frame.SerializeToString())

    async def control(self, name: str) -> None:
        await self.send("client-message", t=name)

    async def stream(self, pcm: bytes, sample_rate: int = 16_000) -> None:
        """Send audio as fast as the server accepts it."""
        for start in range(0, len(pcm), _FRAME_BYTES):
            chunk = pcm[start : start + _FRAME_BYTES]
            audio = {"audio": chunk, "sample_rate": sample_rate, "num_channels": 1}
            await self.socket.send(frames_pb2.Frame(audio=audio).SerializeToString())

    async def push_to_talk(self, pcm: bytes) -> None:
        await self.control("talk-start")
        await self.stream(pcm)
        await self.control("talk-end")

    async def until(self, *names: str) -> Any:
        """Read until these events have arrived, in this order; returns the last one's data."""
        try:
            async with asyncio.timeout(TIMEOUT_SECONDS):
                for name in names:
                    while await self.next_event() != name:
                        pass
        except TimeoutError:
            seen = [data.get("text", kind) for kind, data in self.events if kind != "audio"]
            raise AssertionError(f"Waited for {names}, received {seen}") from None
        return self.events[-1][1]

    def received(self, name: str) -> list[Any]:
        return [data for kind, data in self.events if kind == name]

    @property
    def audio(self) -> bytes:
        """The agent's speech, at 24 kHz."""
        return b"".join(self.received("audio"))

    @property
    def captions(self) -> str:
        return " ".join(data["text"] for data in self.received("bot-output"))

    async def next_event(self) -> str:
        frame = frames_pb2.Frame.FromString(await self.socket.recv(decode=False))
        if frame.HasField("audio"):
            self.events.append(("audio", frame.audio.audio))
        else:
            message = json.loads(frame.message.data)
            data = message.get("data", {})
            self.events.append((data.get("state") or data.get("kind") or message["type"], data))
        return self.events[-1][0]


@asynccontextmanager
async def voice_call(
    agent_url: str, *, key: str | None = None, wait: bool = True, **query: str
) -> AsyncIterator[VoiceClient]:
    """Connect, and with `wait` wait until the agent listens."""
    url = f"{agent_url.replace('http', 'ws', 1)}/ws/voice?{urlencode(query)}"
    headers = {"Authorization": f"Bearer {key}"} if key else {}
    async with connect(url, additional_headers=headers, proxy=None, max_queue=None) as socket:
        client = VoiceClient(socket)
        await client.send("client-ready")
        if wait:
            await client.until("bot-ready", "listening")
        yield client
