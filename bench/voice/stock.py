"""pipecat's own Silero, Whisper, turn detection and Piper, with their default settings.

It gets Muster's 8-bit weights and voice, an instant answer, and no socket.
"""

import asyncio
import time
from collections.abc import Sequence

from pipecat.audio.vad.silero import SileroVADAnalyzer
from pipecat.frames import frames
from pipecat.pipeline.pipeline import Pipeline
from pipecat.pipeline.worker import PipelineWorker
from pipecat.processors.aggregators.llm_context import LLMContext
from pipecat.processors.aggregators.llm_response_universal import (
    LLMUserAggregator,
    LLMUserAggregatorParams,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor
from pipecat.services.piper.tts import PiperTTSService
from pipecat.services.whisper.stt import WhisperSTTService
from pipecat.workers.runner import WorkerRunner

from agent_app.speech.downloads import piper_files
from agent_app.speech.language import speech_language
from agent_app.speech.local import Whisper
from agent_app.speech.results import INPUT_RATE
from bench.voice.agent import ANSWER
from bench.voice.microphone import speaking
from clients import model_hub
from fleet.home.settings import Settings
from tests.support.speech import shared_engines

_MILESTONES = (
    frames.VADUserStoppedSpeakingFrame,
    frames.TranscriptionFrame,
    frames.LLMContextFrame,
    frames.TTSAudioRawFrame,
)


class _Probe(FrameProcessor):
    """Records when each kind of frame first passes, and stands in for the language model."""

    def __init__(self, times: dict[type, float]) -> None:
        super().__init__()
        self._times = times

    async def process_frame(self, frame: frames.Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        self._times.setdefault(type(frame), time.monotonic())
        is_question = isinstance(frame, frames.LLMContextFrame)
        await self.push_frame(frames.TTSSpeakFrame(ANSWER) if is_question else frame, direction)


async def turns(commands: Sequence[bytes]) -> list[list[float]]:
    """For each command: when its speech ended, and when each milestone was reached."""
    times: dict[type, float] = {}
    worker = PipelineWorker(_pipeline(times), enable_rtvi=False)
    runner = WorkerRunner(handle_sigint=False)
    await runner.add_workers(worker)
    running = asyncio.create_task(runner.run())

    async def send(pcm: bytes) -> None:
        await worker.queue_frame(frames.InputAudioRawFrame(pcm, INPUT_RATE, 1))

    rows = []
    try:
        for command in commands:
            times.clear()
            with speaking(send, command) as (_, end):
                async with asyncio.timeout(60):
                    while frames.TTSStoppedFrame not in times:
                        await asyncio.sleep(0.1)
            rows.append([end, *(times[kind] for kind in _MILESTONES)])
    finally:
        await runner.cancel()
        await running
    return rows


def _pipeline(times: dict[type, float]) -> Pipeline:
    whisper, voice = shared_engines().recognizer, speech_language("en").voice
    assert isinstance(whisper, Whisper)
    voices = model_hub.download(Settings.model_construct(), piper_files(voice)[-1]).parent
    vad = LLMUserAggregatorParams(vad_analyzer=SileroVADAnalyzer())
    stages = (
        WhisperSTTService(settings=WhisperSTTService.Settings(model=str(whisper.folder))),
        LLMUserAggregator(LLMContext(), params=vad),
        PiperTTSService(download_dir=voices, settings=PiperTTSService.Settings(voice=voice)),
    )
    return Pipeline([processor for stage in stages for processor in (stage, _Probe(times))])
