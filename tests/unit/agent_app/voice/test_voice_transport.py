"""What a client receives after an interruption, from pipecat's real output transport."""

import asyncio
import json
from unittest.mock import AsyncMock

import pytest
from pipecat.frames.frames import (
    AggregatedTextFrame,
    InterruptionFrame,
    TTSAudioRawFrame,
    TTSStoppedFrame,
)
from pipecat.frames.protobufs import frames_pb2
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.workers.runner import WorkerRunner

from agent_app.voice.announcer import PlaybackTracker
from agent_app.voice.call_state import CallState
from agent_app.voice.connection import VoiceConnection
from agent_app.voice.transport import OUTPUT_RATE, VoiceSerializer, voice_transport

# More iterations of the event loop than two chunks need to pass through the transport.
ITERATIONS = 16


def audio(label: bytes, chunks: int = 1) -> TTSAudioRawFrame:
    """Chunks of 40 ms that each begin with `label`."""
    return TTSAudioRawFrame(label.ljust(OUTPUT_RATE * 2 // 25) * chunks, OUTPUT_RATE, 1)


class FakeSocket:
    """Records audio by its label, and messages by their type."""

    def __init__(self) -> None:
        self._events: asyncio.Queue[str] = asyncio.Queue()
        self.close = AsyncMock()

    async def send_bytes(self, data: bytes) -> None:
        frame = frames_pb2.Frame.FromString(data)
        label = frame.audio.audio.decode().strip()
        self._events.put_nowait(label or json.loads(frame.message.data)["type"])

    async def until(self, name: str) -> list[str]:
        """Read up to this event, and return the events before it."""
        events = []
        while (event := await self._events.get()) != name:
            events.append(event)
        return events


@pytest.mark.parametrize(("is_paused", "interruptions"), [(False, 1), (True, 1), (False, 2)])
def test_only_new_speech_follows_an_interruption(is_paused: bool, interruptions: int) -> None:
    """Interrupts at each step of a chunk's way through the transport."""

    async def call() -> dict[int, list[str]]:
        socket, received = FakeSocket(), {}
        state = CallState(VoiceConnection(socket), "main", "owner", "en")
        serializer = VoiceSerializer(state, asyncio.Event(), AsyncMock())
        output = voice_transport(state, serializer).output()
        output._write_audio_sleep = AsyncMock()  # without pacing, no step depends on the clock
        worker = PipelineWorker(Pipeline([output, PlaybackTracker(state)]), enable_rtvi=False)
        runner = WorkerRunner(handle_sigint=False)
        await runner.add_workers(worker)

        async def speak() -> list[str]:
            caption = AggregatedTextFrame("New.", "sentence")
            await worker.queue_frames([caption, audio(b"new"), TTSStoppedFrame()])
            return await socket.until("bot-stopped-speaking")

        async with asyncio.timeout(60), asyncio.TaskGroup() as tasks:
            tasks.create_task(runner.run())
            tasks.create_task(state.connection.pump())
            await speak()
            for delay in range(ITERATIONS):
                if is_paused:
                    state.may_play.clear()
                for _ in range(interruptions):
                    await output.queue_frame(audio(b"old", chunks=4))
                    for _ in range(delay):
                        await asyncio.sleep(0)
                    await output.queue_frame(InterruptionFrame())
                for _ in range(interruptions):
                    await socket.until("bot-interrupted")
                received[delay] = await speak()
            await runner.cancel()
            await state.connection.close()
        return received

    expected = ["bot-output", "bot-started-speaking", "new"]
    assert dict.fromkeys(range(ITERATIONS), expected) == asyncio.run(call())
