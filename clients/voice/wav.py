"""WAV files in place of a microphone and a speaker."""

import wave
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from pathlib import Path

import numpy as np
import soxr

from clients.voice.connection import INPUT_RATE, OUTPUT_RATE, SAMPLE_BYTES
from standalone.base.errors import InvalidRequest

MAX_SECONDS = 30
_REMEDY = f"Use a 16-bit PCM WAV file of at most {MAX_SECONDS} seconds."


def read_wav(path: Path) -> bytes:
    """The file as mono PCM at the agent's input rate. Raises InvalidRequest."""
    try:
        with wave.open(str(path)) as file:
            rate, channels, width = file.getframerate(), file.getnchannels(), file.getsampwidth()
            pcm = file.readframes(MAX_SECONDS * rate + 1)
    except (OSError, EOFError, wave.Error) as error:
        reason = str(error) or "the file is truncated"
        raise InvalidRequest(f"Cannot read {path}: {reason}.", remedy=_REMEDY) from error
    frames = len(pcm) // (width * channels)
    if width != SAMPLE_BYTES:
        raise InvalidRequest(f"{path} has {width * 8}-bit samples.", remedy=_REMEDY)
    if not 0 < frames <= MAX_SECONDS * rate:
        raise InvalidRequest(f"{path} is {'too long' if frames else 'empty'}.", remedy=_REMEDY)
    mono = np.frombuffer(pcm, np.int16, frames * channels).reshape(-1, channels).mean(axis=1)
    return soxr.resample(mono, rate, INPUT_RATE).clip(-32768, 32767).astype(np.int16).tobytes()


@contextmanager
def create_wav(path: Path) -> Iterator[wave.Wave_write]:
    """Create a WAV file for the agent's speech. Raises InvalidRequest."""
    with ExitStack() as stack:
        try:
            file = stack.enter_context(path.open("wb"))
        except OSError as error:
            raise InvalidRequest(
                f"Cannot write {path}: {error.strerror}.", remedy="Choose another --output."
            ) from error
        with wave.open(file, "wb") as writer:
            writer.setparams((1, SAMPLE_BYTES, OUTPUT_RATE, 0, "NONE", ""))
            yield writer
