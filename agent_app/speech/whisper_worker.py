"""The process that runs faster-whisper."""

import math
from functools import cache
from pathlib import Path
from statistics import fmean
from typing import Any

import numpy as np
from faster_whisper import WhisperModel
from faster_whisper.tokenizer import Tokenizer
from faster_whisper.vad import VadOptions, get_speech_timestamps

from agent_app.speech.whisper_weights import convert
from agent_app.speech.worker import Message, serve, thread_count

_RATE = 16_000
_VAD = VadOptions(min_speech_duration_ms=90, speech_pad_ms=300)
# Whisper's time grows with its window, normally 30 s. A command fits into a shorter one.
_WINDOW_SECONDS = 10
_MAX_COMMAND_SECONDS = 7
_MAX_PROMPT_TOKENS = 160
_MAX_TOKENS_PER_SECOND = 8
_BEAMS = 5
# How far an alternative's mean log probability may be below that of the best reading.
_ALTERNATIVE_MARGIN = 0.4


@cache
def load(source: str, model: str) -> WhisperModel:
    if not Path(model).exists():
        convert(Path(source), Path(model))
    return WhisperModel(model, device="cpu", compute_type="int8", cpu_threads=thread_count())


def transcribe(
    audio: bytes, *, source: str, model: str, language: str | None, prompt: str, mode: str
) -> Message:
    whisper = load(source, model)
    if language and language not in whisper.supported_languages:
        return {"unknown_language": True}, b""
    samples = np.frombuffer(audio, np.int16).astype(np.float32) / 32768
    # Given no speech, Whisper invents some or repeats its prompt, which consists of commands.
    spans = get_speech_timestamps(samples, _VAD)
    if not spans:
        return {"text": "", "language": language or "en", "confidence": 0}, b""
    speech = samples[spans[0]["start"] : spans[-1]["end"]]
    result = None
    if mode != "dictation" and language and len(speech) <= _MAX_COMMAND_SECONDS * _RATE:
        result = _short_window(
            whisper, speech, language, prompt, 1 if mode == "command" else _BEAMS
        )
    if mode == "alternatives":
        return result or {}, b""
    return result or _full_window(whisper, samples, language, prompt), b""


def _short_window(
    whisper: WhisperModel, speech: np.ndarray, language: str, prompt: str, beams: int
) -> dict[str, Any] | None:
    """Transcribe in a short window; None if the decoder fails to stop, as sometimes happens."""
    tokenizer = Tokenizer(whisper.hf_tokenizer, True, task="transcribe", language=language)
    context = tokenizer.encode(f" {prompt}")[-_MAX_PROMPT_TOKENS:]
    start = whisper.get_prompt(tokenizer, context, without_timestamps=True)
    padded = np.pad(speech, (0, _WINDOW_SECONDS * _RATE - len(speech)))
    encoded = whisper.encode(whisper.feature_extractor(padded, padding=0))
    limit = math.ceil((len(speech) / _RATE + 1) * _MAX_TOKENS_PER_SECOND)
    (result,) = whisper.model.generate(
        encoded,
        [start],
        beam_size=beams,
        num_hypotheses=beams,
        max_length=len(start) + limit,
        return_scores=True,
    )
    tokens = result.sequences_ids[0]
    half = len(tokens) // 2
    if len(tokens) >= limit or tokens[:half] == tokens[half:]:
        return None
    texts = [
        tokenizer.decode(sequence).strip()
        for sequence, score in zip(result.sequences_ids, result.scores, strict=True)
        if score >= result.scores[0] - _ALTERNATIVE_MARGIN
    ]
    if beams > 1:
        return {"alternatives": texts}
    return {"text": texts[0], "language": language, "confidence": math.exp(result.scores[0])}


def _full_window(
    whisper: WhisperModel, samples: np.ndarray, language: str | None, prompt: str
) -> dict[str, Any]:
    found, info = whisper.transcribe(
        samples,
        language=language,
        initial_prompt=prompt or None,
        beam_size=1,
        temperature=0,
        condition_on_previous_text=False,
        vad_filter=True,
        vad_parameters=_VAD,
    )
    segments = list(found)
    return {
        "text": "".join(segment.text for segment in segments).strip(),
        "language": info.language,
        "confidence": math.exp(fmean(s.avg_logprob for s in segments)) if segments else 0,
        "segments": [{"start": s.start, "end": s.end, "text": s.text.strip()} for s in segments],
    }


if __name__ == "__main__":
    serve(transcribe)
