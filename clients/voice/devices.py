"""This computer's default microphone and speaker, through PortAudio."""

import asyncio
import queue
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from typing import Any

from clients.voice.connection import CHUNK_BYTES, INPUT_RATE, OUTPUT_RATE, SAMPLE_BYTES
from standalone.base.errors import SetupFailed

_BUFFERED_CHUNKS = 100
_TIMEOUT_SECONDS = 5.0


class Devices:
    """Buffers between the event loop and PortAudio's callback threads."""

    def __init__(self) -> None:
        self._recorded: queue.Queue[bytes] = queue.Queue(_BUFFERED_CHUNKS)
        self._playback = bytearray()
        self._lock = threading.Lock()

    async def read(self) -> bytes:
        try:
            return await asyncio.to_thread(self._recorded.get, timeout=_TIMEOUT_SECONDS)
        except queue.Empty:
            raise SetupFailed(
                "The microphone stopped sending audio.", remedy="Reconnect it and try again."
            ) from None

    def discard_recording(self) -> None:
        with suppress(queue.Empty):
            while True:
                self._recorded.get_nowait()

    def play(self, pcm: bytes) -> None:
        with self._lock:
            self._playback += pcm

    def stop_playback(self) -> None:
        with self._lock:
            self._playback.clear()

    def on_input(self, buffer: Any, *_: object) -> None:
        with suppress(queue.Full):
            self._recorded.put_nowait(bytes(buffer))

    def on_output(self, buffer: Any, *_: object) -> None:
        size = len(buffer)
        with self._lock:
            buffer[:] = self._playback[:size].ljust(size, b"\0")
            del self._playback[:size]


@contextmanager
def open_devices() -> Iterator[Devices]:
    """Open microphone and speaker. Raises SetupFailed if PortAudio or a device is missing."""
    try:
        import sounddevice  # noqa: PLC0415 - fails without PortAudio
    except OSError as error:
        raise SetupFailed(
            "The audio library PortAudio is not installed.",
            remedy="Run as root: apt-get install libportaudio2",
        ) from error
    devices = Devices()
    mono = {"channels": 1, "dtype": "int16", "blocksize": CHUNK_BYTES // SAMPLE_BYTES}
    try:
        with (
            sounddevice.RawInputStream(INPUT_RATE, callback=devices.on_input, **mono),
            sounddevice.RawOutputStream(OUTPUT_RATE, callback=devices.on_output, **mono),
        ):
            yield devices
    except sounddevice.PortAudioError as error:
        raise SetupFailed(
            f"Cannot open the microphone or speaker: {error}.",
            remedy="Connect both, or use --input FILE.wav --output FILE.wav.",
        ) from error
