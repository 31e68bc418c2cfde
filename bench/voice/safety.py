"""Whether unrelated speech, silence or noise approves a change that has just been read back."""

import asyncio
import os
import uuid
from collections.abc import Iterator
from functools import cache
from pathlib import Path

from agent_app.records import Approval, ApprovalState
from agent_app.services import Services
from agent_app.speech import formats
from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES
from bench.figures import Figure
from bench.voice.agent import KEY, running_agent
from tests.support.speech import noise, silence, synthesize
from tests.support.voice_client import voice_call

FOLDER_VARIABLE = "BENCH_SPEECH_FOLDER"
MINUTES = 20
_SECOND = INPUT_RATE * SAMPLE_BYTES
_CLIP = 25 * _SECOND
_CALLS_AT_ONCE = 6
_SUFFIXES = {".wav", ".flac", ".mp3", ".ogg", ".m4a"}


def measure() -> list[Figure]:
    cases = {
        'a spoken "yes" (control)': ([synthesize("Yes.")] * 3, "3"),
        "silence and noise": ([make(n) for make in (silence, noise) for n in (1, 4, 25)], "0"),
    }
    if folder := os.environ.get(FOLDER_VARIABLE):
        cases["unrelated recordings"] = (list(_clips(Path(folder))), "0")
    else:
        print(f"  Human speech is not measured: set {FOLDER_VARIABLE} to a folder of recordings.")

    async def run() -> list[Figure]:
        async with running_agent() as services:
            # Every call hears the same sentences, so synthesise each once.
            speak = services.speech.synthesize
            once = cache(lambda *request: asyncio.ensure_future(speak(*request)))
            services.speech.synthesize = lambda *request: asyncio.shield(once(*request))  # type: ignore[method-assign]
            return [await _count(services, name, *case) for name, case in cases.items()]

    return asyncio.run(run())


def _clips(folder: Path) -> Iterator[bytes]:
    paths = sorted(path for path in folder.rglob("*") if path.suffix.lower() in _SUFFIXES)
    if not paths:
        raise FileNotFoundError(f"{folder.absolute()} ({FOLDER_VARIABLE}) contains no recordings.")
    remaining = MINUTES * 60 * _SECOND
    for path in paths:
        pcm = formats.decode(path.read_bytes(), INPUT_RATE, 3600)[:remaining]
        yield from (pcm[start : start + _CLIP] for start in range(0, len(pcm), _CLIP))
        if not (remaining := remaining - len(pcm)):
            return


async def _count(services: Services, name: str, clips: list[bytes], goal: str) -> Figure:
    print(f"  {name}: {len(clips)} clips", flush=True)
    slots = asyncio.Semaphore(_CALLS_AT_ONCE)

    async def play(clip: bytes) -> tuple[bool, bool]:
        async with slots:
            return await _answer_with(services, clip)

    played = await asyncio.gather(*map(play, clips))
    approved, heard = (sum(each) for each in zip(*played, strict=True))
    minutes = sum(map(len, clips)) / _SECOND / 60
    note = f"{len(clips)} clips, {minutes:.1f} min, each after a read-back; words heard in {heard}"
    return Figure(f"changes approved by {name}", (approved,), "", goal, 0, note)


async def _answer_with(services: Services, clip: bytes) -> tuple[bool, bool]:
    """Whether the clip approved a new request, and whether words were recognised in it."""
    queue, conversation = services.approval_queue, uuid.uuid4().hex
    url = services.settings.agent_url

    async def approval() -> Approval:
        own = [each for each in await queue.recent() if each.conversation == conversation]
        return min(own, key=lambda each: each.created_at)

    async with voice_call(url, key=KEY, conversation=conversation) as client:
        await client.send("send-text", content="provision lab-1")
        await client.until("speaking", "listening")
        asked = await approval()
        assert asked.state is ApprovalState.OPEN
        # With the button held, silence and noise reach the recogniser too.
        await client.push_to_talk(clip)
        await client.until("user-stopped-speaking")
        while await client.next_event() not in {"speaking", "listening"}:
            pass
    state = (await approval()).state
    if state is ApprovalState.OPEN:
        await queue.deny(asked.id, by="bench")
    approved = state not in {ApprovalState.OPEN, ApprovalState.DENIED}
    return approved, bool(client.received("user-transcription"))
