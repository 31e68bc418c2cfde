"""From the end of speech to the first sound, beside pipecat's stock pipeline; barge-in; memory."""

import asyncio
import subprocess
import sys
import time

import psutil

from agent_app.services import Services
from bench.figures import Figure
from bench.voice import stock
from bench.voice.agent import KEY, running_agent
from bench.voice.microphone import speaking
from tests.support.speech import synthesize
from tests.support.voice_client import voice_call

# The first one warms up and is not counted.
COMMANDS = [f"Show the status of lab {n}." for n in (1, 2, 3)] + [
    f"How is lab {n}?" for n in (1, 2, 3)
]
# This voice makes no pause inside a command, so each command is one segment.
VOICE = "en_US-ljspeech-medium"
# Each stage, and the event that ends it. The second transcription is the final one.
STAGES = {
    "detecting silence": "user-stopped-speaking",
    "recognition": "user-transcription",
    "ending the turn": "user-transcription",
    "answer and synthesis": "audio",
}
_LOADED_AT_START = """
import sys, agent_app.app
print(len({"av", "ctranslate2", "faster_whisper", "piper"} & set(sys.modules)))
"""


def measure() -> list[Figure]:
    return asyncio.run(_measure([synthesize(command, VOICE) for command in COMMANDS]))


async def _measure(commands: list[bytes]) -> list[Figure]:
    libraries = int(subprocess.check_output([sys.executable, "-c", _LOADED_AT_START]))
    async with running_agent() as services:
        unused = _megabytes(services)
        turns = [await _turn(services, f"turn-{n}", pcm) for n, pcm in enumerate(commands)][1:]
        used = _megabytes(services)
    ours = _by_stage("Muster", [times for times, _ in turns])
    theirs = _by_stage("stock pipecat", (await stock.turns(commands))[1:])
    ratio = ours[0].median / theirs[0].median
    best = f"{ours[0].median / min(theirs[0].samples):.2f} of the fastest stock turn"
    imported = f"{libraries} speech libraries imported at start"
    return [
        *ours,
        *theirs,
        Figure("Muster / stock pipecat", (ratio,), "×", "≤ 0.5", note=best),
        Figure("barge-in", tuple(seconds * 1000 for _, seconds in turns), "ms", "≤ 200 ms", 0),
        Figure("speech processes before first use", (unused,), "MB", "0", 0, imported),
        Figure("speech processes in use", (used,), "MB", "", 0, "resident"),
    ]


async def _turn(services: Services, conversation: str, command: bytes) -> tuple[list[float], float]:
    """The times of one hands-free turn, and how long its answer takes to stop when spoken over."""
    objection = synthesize("No, wait a moment.")
    url = services.settings.agent_url
    async with voice_call(url, key=KEY, conversation=conversation) as client:
        with speaking(client.stream, command) as (_, end):
            times = [end]
            for event in STAGES.values():
                await client.until(event)
                times.append(time.monotonic())
        with speaking(client.stream, objection) as (start, _):
            await client.until("bot-interrupted")
            return times, time.monotonic() - start


def _by_stage(who: str, rows: list[list[float]]) -> list[Figure]:
    assert all(row[0] < row[1] for row in rows), f"{who} split a command at a pause"
    total = tuple(row[-1] - row[0] for row in rows)
    return [Figure(f"{who}: end of speech → first sound", total, "s", "")] + [
        Figure(f"… {stage}", tuple(row[n + 1] - row[n] for row in rows), "s", "")
        for n, stage in enumerate(STAGES)
    ]


def _megabytes(services: Services) -> float:
    return sum(psutil.Process(pid).memory_info().rss for pid in services.speech.pids.values()) / 1e6
