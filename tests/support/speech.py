"""Real speech for tests: Piper speaks and Whisper listens. Audio is mono 16-bit PCM."""

import atexit
from functools import cache

import numpy as np
import soxr

from agent_app.speech import formats
from agent_app.speech.engines import SpeechEngines
from agent_app.speech.results import INPUT_RATE, SAMPLE_BYTES
from fleet.base.processes.async_tasks import run_blocking
from fleet.home.settings import Settings

USER_VOICE = "en_US-john-medium"


@cache
def shared_engines() -> SpeechEngines:
    """One set of engines per test process, with the models in the default cache."""
    engines = SpeechEngines(Settings.model_construct())
    atexit.register(engines.close)
    return engines


@cache
def synthesize(text: str, voice: str = USER_VOICE, sample_rate: int = INPUT_RATE) -> bytes:
    return run_blocking(shared_engines().synthesize(text, "en", sample_rate, voice=voice))


def transcribe(pcm: bytes, sample_rate: int = INPUT_RATE) -> str:
    """What Whisper hears, without a prompt or corrections."""
    samples = soxr.resample(np.frombuffer(pcm, np.int16), sample_rate, INPUT_RATE)
    return run_blocking(shared_engines().transcribe(samples.tobytes())).text


def silence(seconds: float, sample_rate: int = INPUT_RATE) -> bytes:
    return bytes(int(seconds * sample_rate) * SAMPLE_BYTES)


def noise(seconds: float, sample_rate: int = INPUT_RATE) -> bytes:
    samples = np.random.default_rng(0).normal(0, 1500, int(seconds * sample_rate))
    return samples.astype(np.int16).tobytes()


def wav(pcm: bytes, sample_rate: int = INPUT_RATE) -> bytes:
    return formats.encode(pcm, sample_rate, "wav")
