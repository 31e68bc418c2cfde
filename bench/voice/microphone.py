"""A simulated microphone, which delivers audio in real time."""

import asyncio
import time
from collections.abc import Awaitable, Callable, Iterator
from contextlib import contextmanager
from itertools import count

import numpy as np

from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES
from tests.support.speech import silence

_FRAME_SECONDS = 0.02
_LEAD_SECONDS = 0.5
_AUDIBLE = 500


@contextmanager
def speaking(send: Callable[[bytes], Awaitable[None]], pcm: bytes) -> Iterator[tuple[float, float]]:
    """Send speech, then silence. Yields the times of its first and last audible sample."""
    pcm = silence(_LEAD_SECONDS) + pcm
    audible = np.flatnonzero(abs(np.frombuffer(pcm, np.int16)) > _AUDIBLE) / INPUT_RATE
    size = int(_FRAME_SECONDS * INPUT_RATE) * SAMPLE_BYTES
    begun = time.monotonic()

    async def record() -> None:
        for n in count(1):
            await asyncio.sleep(begun + n * _FRAME_SECONDS - time.monotonic())
            await send(pcm[(n - 1) * size : n * size].ljust(size, b"\0"))

    recording = asyncio.create_task(record())
    try:
        yield begun + audible[0], begun + audible[-1]
    finally:
        recording.cancel()
