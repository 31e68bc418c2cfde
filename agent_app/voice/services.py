"""The pipecat processors around the shared speech engines."""

from collections.abc import AsyncGenerator, Awaitable, Callable, Sequence
from dataclasses import dataclass
from typing import Any

from pipecat.frames.frames import (
    AggregatedTextFrame,
    DataFrame,
    ErrorFrame,
    Frame,
    InterruptionFrame,
    LLMFullResponseEndFrame,
    LLMTextFrame,
    TranscriptionFrame,
    TTSAudioRawFrame,
    TTSSpeakFrame,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor
from pipecat.services.settings import STTSettings, TTSSettings
from pipecat.services.stt_service import SegmentedSTTService
from pipecat.services.tts_service import TTSService
from pipecat.utils.time import time_now_iso8601

from agent_app.speech.engines import SpeechEngines
from agent_app.speech.results import INPUT_RATE
from agent_app.voice.spoken_text import SpokenAnswer, clauses, for_speech
from standalone.base.errors import MusterError

CurrentLanguage = Callable[[], str]
Vocabulary = Callable[[], Awaitable[tuple[Sequence[str], Sequence[str]]]]
"""Returns the names of the machines, and other names such as those of jobs."""

# pipecat gives up on a sentence after 3 s without audio: too short to restart a killed process.
_SYNTHESIS_TIMEOUT_SECONDS = 60


@dataclass
class NothingHeardFrame(DataFrame):
    """A segment of audio contained no speech."""


class MusterSTTService(SegmentedSTTService):
    """Emits a TranscriptionFrame per segment, or NothingHeardFrame on silence or failure."""

    def __init__(
        self,
        engines: SpeechEngines,
        language: CurrentLanguage = lambda: "en",
        vocabulary: Vocabulary | None = None,
        **options: Any,
    ) -> None:
        super().__init__(
            sample_rate=INPUT_RATE,
            settings=STTSettings(model=None, language=None),
            ttfs_p99_latency=1,
            **options,
        )
        self._engines = engines
        self._current_language = language
        self._vocabulary = vocabulary

    @property
    def wants_wav_segments(self) -> bool:
        return False

    async def run_stt(self, audio: bytes) -> AsyncGenerator[Frame]:
        frame: Frame = NothingHeardFrame()
        try:
            machines, names = await self._vocabulary() if self._vocabulary else ((), ())
            heard = await self._engines.transcribe(
                audio, self._current_language(), machines=machines, names=names
            )
        except MusterError as error:
            yield ErrorFrame(str(error), exception=error)
        else:
            if text := heard.text:
                frame = TranscriptionFrame(text, self._user_id, time_now_iso8601(), result=heard)
        frame.interruptible = False  # the end of the turn waits for every segment
        yield frame


class MusterTTSService(TTSService):
    """Synthesises clause by clause, to reduce the time to first audio."""

    def __init__(
        self, engines: SpeechEngines, language: CurrentLanguage = lambda: "en", **options: Any
    ) -> None:
        super().__init__(
            push_start_frame=True,
            push_stop_frames=True,
            stop_frame_timeout_s=_SYNTHESIS_TIMEOUT_SECONDS,
            max_consecutive_zero_audio_contexts=0,  # keep trying: the engines recover
            settings=TTSSettings(model=None, voice=None, language=None),
            **options,
        )
        self._engines = engines
        self._current_language = language

    async def run_tts(self, text: str, context_id: str) -> AsyncGenerator[Frame]:
        language = self._current_language()
        try:
            for clause in clauses(text):
                if audio := await self._engines.synthesize(clause, language, self.sample_rate):
                    yield TTSAudioRawFrame(audio, self.sample_rate, 1, context_id=context_id)
        except MusterError as error:
            yield ErrorFrame(str(error), exception=error)

    async def on_turn_context_completed(self) -> None:
        # After a sentence without audio, pipecat would wait for audio that arrives separately.
        self._is_yielding_frames_synchronously = True
        await super().on_turn_context_completed()


class SpeechFilter(FrameProcessor):
    """Rewrites answers for speech. Never shortens a TTSSpeakFrame (e.g. an approval prompt)."""

    def __init__(self, language: CurrentLanguage = lambda: "en", *, by_ear: bool = False) -> None:
        super().__init__()
        self._by_ear = by_ear
        self._current_language = language
        self._answer: SpokenAnswer | None = None

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        match frame:
            case LLMTextFrame() if not frame.skip_tts:
                language = self._current_language()
                self._answer = self._answer or SpokenAnswer(language, by_ear=self._by_ear)
                await self._speak(self._answer.feed(frame.text))
                return
            case LLMFullResponseEndFrame() if self._answer:
                answer, self._answer = self._answer, None
                await self._speak(answer.finish())
            case InterruptionFrame():
                self._answer = None
            case TTSSpeakFrame():
                frame.text = for_speech(frame.text, self._current_language(), limit=None)
        await self.push_frame(frame, direction)

    async def _speak(self, sentences: Sequence[str]) -> None:
        for sentence in sentences:
            await self.push_frame(AggregatedTextFrame(sentence, "sentence"))
