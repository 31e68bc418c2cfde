"""The process that runs Piper. Piper is GPL-3.0: the agent itself never imports it."""

import json
from functools import lru_cache
from pathlib import Path

import numpy as np
import onnxruntime
import soxr
from piper import PiperConfig, PiperVoice, SynthesisConfig

from agent_app.speech.worker import Message, serve, thread_count

# Leaves headroom for resampling.
_PEAK = 0.8 * 32767


@lru_cache(maxsize=3)
def load(model: str, language: str) -> PiperVoice:
    config = PiperConfig.from_dict(json.loads(Path(f"{model}.json").read_bytes()))
    if not config.espeak_voice.startswith(language):
        config.espeak_voice = language  # a foreign voice speaks the language with an accent
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = thread_count()
    options.enable_cpu_mem_arena = False  # the arena would keep the longest sentence's memory
    options.add_session_config_entry("session.intra_op.allow_spinning", "0")
    session = onnxruntime.InferenceSession(model, options, providers=["CPUExecutionProvider"])
    return PiperVoice(session=session, config=config)


def synthesize(
    _: bytes, *, model: str, language: str, text: str, sample_rate: int, speed: float
) -> Message:
    voice = load(model, language)
    # Without random variation, a name is pronounced the same way every time.
    config = SynthesisConfig(length_scale=1 / speed, noise_scale=0, noise_w_scale=0)
    sentences = (
        soxr.resample(chunk.audio_float_array, chunk.sample_rate, sample_rate)
        for chunk in voice.synthesize(text, config)
    )
    return {}, b"".join((samples * _PEAK).astype(np.int16).tobytes() for samples in sentences)


if __name__ == "__main__":
    serve(synthesize)
