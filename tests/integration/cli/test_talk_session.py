"""`muster talk` against a fake voice socket, and its wake word with real speech."""

import asyncio
import json
from collections.abc import Awaitable, Callable
from importlib import import_module
from pathlib import Path
from typing import Any

import pytest
from websockets.asyncio.server import ServerConnection, serve

from clients.voice.connection import CHUNK_BYTES, Endpoint
from clients.voice.devices import Devices
from clients.voice.session import talk_from_files, talk_live
from fleet.rooms.gate import Gate, wake_word_detector
from standalone.base.errors import SetupFailed
from tests.conftest import free_port
from tests.support import speech

Frame = import_module("pipecat.frames.protobufs.frames_pb2").Frame


def message(type_: str, **data: Any) -> bytes:
    return Frame(message={"data": json.dumps({"type": type_, "data": data})}).SerializeToString()


LISTENING = message("server-message", kind="voice-state", state="listening")


async def converse(
    agent: Callable[[ServerConnection], Awaitable[None]],
    client: Callable[[Endpoint], Awaitable[None]],
) -> None:
    port = free_port()
    async with serve(agent, "127.0.0.1", port):
        await client(Endpoint(f"http://127.0.0.1:{port}", "key"))


def test_files_are_sent_in_turn_and_the_answers_are_saved(tmp_path: Path) -> None:
    async def fake_echo(socket: ServerConnection) -> None:
        async for raw in socket:
            text = Frame.FromString(raw).message.data
            if "talk-start" not in text:
                await socket.send(LISTENING if text else raw)

    said, saved = tmp_path / "in.wav", tmp_path / "out.wav"
    said.write_bytes(speech.wav(speech.noise(0.2)))
    asyncio.run(converse(fake_echo, lambda agent: talk_from_files(agent, [said, said], saved)))
    assert saved.read_bytes().endswith(speech.noise(0.2) * 2)


def test_it_reconnects_after_a_cut_but_not_after_a_fatal_error() -> None:
    """rhasspy/wyoming-satellite#26"""
    heard = []

    class FakeDevices(Devices):
        async def read(self) -> bytes:
            await asyncio.sleep(0.02)
            return b"word"

    async def fake_agent(socket: ServerConnection) -> None:
        await socket.recv()
        await socket.send(LISTENING)
        heard.append(Frame.FromString(await socket.recv()).audio.audio)
        if len(heard) == 1:
            socket.transport.abort()
        else:
            await socket.send(message("error", error="Taken over.", fatal=True))

    with pytest.raises(SetupFailed, match="Taken over"):
        asyncio.run(converse(fake_agent, lambda agent: talk_live(agent, FakeDevices(), Gate(None))))
    assert [b"word", b"word"] == heard


def test_the_wake_word_fires_once_each_time() -> None:
    detect = wake_word_detector("hey_jarvis")
    for text, expected in (("Hey Jarvis.", 1), ("Update the cluster.", 0), ("Hey Jarvis.", 1)):
        pcm = speech.silence(2) + speech.synthesize(text) + speech.silence(1)
        chunks = (pcm[at : at + CHUNK_BYTES] for at in range(0, len(pcm), CHUNK_BYTES))
        assert expected == sum(map(detect, chunks))
