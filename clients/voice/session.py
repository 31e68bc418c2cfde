"""A spoken conversation, live or from files, with captions in the terminal."""

import asyncio
import os
from collections.abc import AsyncIterator, Callable, Sequence
from pathlib import Path
from typing import Any, Protocol

import typer

from clients.voice import sounds
from clients.voice.connection import CHUNK_BYTES, Connection, Disconnected, Endpoint
from clients.voice.wav import create_wav, read_wav
from fleet.rooms.gate import Gate
from standalone.base.errors import InvalidRequest, SetupFailed

_MAX_RETRY_SECONDS = 15


class Devices(Protocol):
    """A microphone that delivers chunks of CHUNK_BYTES, and a speaker that takes OUTPUT_RATE."""

    async def read(self) -> bytes: ...

    def discard_recording(self) -> None: ...

    def play(self, pcm: bytes) -> None: ...

    def stop_playback(self) -> None: ...


async def talk_from_files(endpoint: Endpoint, inputs: Sequence[Path], output: Path | None) -> None:
    """Send each file as one turn. Never retries, because that could repeat a command."""
    recordings = [(path, read_wav(path)) for path in inputs]
    with create_wav(output or Path(os.devnull)) as answers:
        async with endpoint.connect("push-to-talk") as connection:
            await _wait_until_ready(connection)
            for path, pcm in recordings:
                await connection.send("client-message", t="talk-start")
                for at in range(0, len(pcm), CHUNK_BYTES):
                    await connection.send_audio(pcm[at : at + CHUNK_BYTES])
                await connection.send("client-message", t="talk-end")
                async for kind, data in _until_listening(connection):
                    if kind == "audio":
                        answers.writeframes(data)
                    elif kind in {"voice-nothing-heard", "error"}:
                        raise InvalidRequest(
                            f"The agent did not reply to the recording {path}.",
                            remedy="The output above shows the reason.",
                        )


async def talk_live(
    endpoint: Endpoint,
    devices: Devices,
    gate: Gate,
    on_connection: Callable[[bool], None] = lambda _: None,
) -> None:
    """Run until cancelled, reconnecting with backoff. Raises SetupFailed on fatal errors.

    `on_connection` is told when the agent begins and ceases to listen.
    """
    delay = 1
    while True:
        try:
            async with endpoint.connect("hands-free") as connection:
                await _wait_until_ready(connection)
                delay, gate.state = 1, "listening"
                gate.sleep()
                devices.discard_recording()
                on_connection(True)
                typer.echo("Connected. Ctrl-C ends the conversation.")
                await _stream(connection, devices, gate)
        except Disconnected as error:
            on_connection(False)
            devices.stop_playback()
            typer.echo(f"{error.detail} Retrying in {delay} s.", err=True)
        await asyncio.sleep(delay)
        delay = min(delay * 2, _MAX_RETRY_SECONDS)


async def _stream(connection: Connection, devices: Devices, gate: Gate) -> None:
    tasks = [asyncio.create_task(job(connection, devices, gate)) for job in (_record, _play)]
    try:
        await asyncio.gather(*tasks)
    finally:
        for task in tasks:
            task.cancel()


async def _record(connection: Connection, devices: Devices, gate: Gate) -> None:
    while True:
        chunk = await devices.read()
        match gate.decide(chunk):
            case "wake":
                typer.echo("Listening.")
                if gate.state == "speaking":
                    devices.stop_playback()
                devices.play(sounds.WAKE)
                # An open gate has sent the wake word itself, which is no part of a request.
                await connection.send("client-message", t="talk-cancel")
                await connection.send("client-message", t="interrupt")
                for held in gate.held if gate.state != "speaking" else ():
                    await connection.send_audio(held)
            case "bid":
                await connection.send("client-message", t="talk-cancel")
            case "send":
                await connection.send_audio(chunk)
        if gate.is_wait_due():
            devices.play(sounds.WAIT)


async def _play(connection: Connection, devices: Devices, gate: Gate) -> None:
    while True:
        match await _receive(connection):
            case "audio" | "bot-interrupted", _ if gate.is_waking:
                pass
            case "audio", pcm:
                devices.play(pcm)
            case "bot-interrupted", _:
                devices.stop_playback()
            case "bot-output", {"text": text}:
                gate.will_say(text)
            case "voice-sound", {"sound": name}:
                devices.play(sound := sounds.RING if name == "ring" else sounds.MESSAGE)
                gate.will_play(sounds.seconds_of(sound), is_ring=name == "ring")
            case "voice-state", {"state": state}:
                gate.state = state


async def _wait_until_ready(connection: Connection) -> None:
    async for _ in _until_listening(connection):
        pass


async def _until_listening(connection: Connection) -> AsyncIterator[tuple[str, Any]]:
    while True:
        kind, data = await _receive(connection)
        if kind == "voice-state" and data["state"] == "listening":
            return
        yield kind, data


async def _receive(connection: Connection) -> tuple[str, Any]:
    """Receive an event and print its caption. Raises SetupFailed for a fatal error."""
    kind, data = await connection.receive()
    line = "".join(each if each.isprintable() else " " for each in _caption(kind, data))
    if kind == "error" and data["fatal"]:
        raise SetupFailed(line, remedy="`./muster chat` works without voice.")
    if line:
        typer.echo(line, err=kind not in {"user-transcription", "bot-output"})
    return kind, data


def _caption(kind: str, data: Any) -> str:
    match kind:
        case "user-transcription" if data["final"]:
            return f"You:    {data['text']}"
        case "bot-output":
            return f"Muster: {data['text']}"
        case "voice-progress" if (data["percent"] or 0) % 10 == 0:
            percent = f": {data['percent']} %" if data["percent"] else ""
            return f"{data['stage'].capitalize()} {data['model']}{percent}"
        case "voice-nothing-heard":
            return "No words were recognised."
        case "error":
            return data["error"]
    return ""
