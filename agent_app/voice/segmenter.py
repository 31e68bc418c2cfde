"""Cuts microphone audio into segments of speech, by voice activity or by the talk button."""

import asyncio
from dataclasses import dataclass
from enum import StrEnum

from pipecat.audio.vad.silero import SileroVADAnalyzer
from pipecat.audio.vad.vad_analyzer import VADAnalyzer, VADParams, VADState
from pipecat.frames.frames import (
    Frame,
    InputAudioRawFrame,
    SystemFrame,
    VADUserStartedSpeakingFrame,
    VADUserStoppedSpeakingFrame,
)
from pipecat.processors.frame_processor import FrameDirection, FrameProcessor

from agent_app.speech.results import INPUT_RATE
from fleet.base.messages import translate

MAX_SEGMENT_SECONDS = 30
# pipecat's defaults miss some single words, such as a short "yes".
VAD_PARAMS = VADParams(confidence=0.6, start_secs=0.1, stop_secs=0.2, min_volume=0.4)
# A segment ends when no audio has arrived for this long, as when the microphone is muted.
_MUTED_SECONDS = 1.0
_MUTED_WHILE_PRESSED_SECONDS = 10.0


class Control(StrEnum):
    """What a client can request with an RTVI `client-message`."""

    TALK_START = "talk-start"
    TALK_END = "talk-end"
    TALK_CANCEL = "talk-cancel"
    INTERRUPT = "interrupt"
    PING = "ping"


@dataclass
class ClientControlFrame(SystemFrame):
    """A client's control request, kept in sequence with the audio frames."""

    control: Control


def load_vad() -> VADAnalyzer:
    """Load the voice activity detector. Blocks."""
    vad = SileroVADAnalyzer(params=VAD_PARAMS)
    vad.set_sample_rate(INPUT_RATE)
    return vad


class Segmenter(FrameProcessor):
    """Marks where speech starts and stops. Without `vad`, only the talk button does."""

    def __init__(self, vad: VADAnalyzer | None, language: str) -> None:
        super().__init__()
        self.audio_consumed = asyncio.Event()
        self.audio_consumed.set()
        self._vad = vad
        self._language = language
        self._pressed = False
        self._in_segment = False
        self._too_long = False
        self._samples = 0
        self._mute_timer: asyncio.Task[None] | None = None

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        await super().process_frame(frame, direction)
        if isinstance(frame, InputAudioRawFrame):
            try:
                await self._on_audio(frame)
            finally:
                self.audio_consumed.set()
        elif isinstance(frame, ClientControlFrame):
            await self._on_control(frame)
        else:
            await self.push_frame(frame, direction)

    async def cleanup(self) -> None:
        self._in_segment = False
        self._reset_mute_timer()
        if self._vad is not None:
            await self._vad.cleanup()
        await super().cleanup()

    async def _on_audio(self, frame: InputAudioRawFrame) -> None:
        if self._pressed:
            await self.push_frame(frame)
        elif self._vad is not None:
            await self.push_frame(frame)
            activity = await self._vad.analyze_audio(frame.audio)
            if activity is VADState.QUIET:
                self._too_long = False
                await self._end_segment()
            elif activity is VADState.SPEAKING and not self._too_long:
                await self._start_segment()
        self._samples += frame.num_frames
        if self._in_segment and self._samples > MAX_SEGMENT_SECONDS * INPUT_RATE:
            # Part of a sentence must not run as a command, so all of it is dropped.
            self._too_long = True
            await self.push_frame(ClientControlFrame(Control.TALK_CANCEL))
            await self._end_segment()
            await self.push_error(
                translate("call-too-long", self._language, seconds=MAX_SEGMENT_SECONDS)
            )
        self._reset_mute_timer()

    async def _on_control(self, frame: ClientControlFrame) -> None:
        await self.push_frame(frame)
        if frame.control is Control.TALK_START:
            self._pressed = True
            await self._start_segment()
            self._reset_mute_timer()
        elif frame.control in {Control.TALK_END, Control.TALK_CANCEL}:
            await self._end_segment()
            if self._vad is not None:
                self._vad.set_params(VAD_PARAMS)  # resets it to quiet

    async def _start_segment(self) -> None:
        if not self._in_segment:
            self._in_segment, self._samples = True, 0
            await self.push_frame(VADUserStartedSpeakingFrame())

    async def _end_segment(self) -> None:
        if self._in_segment:
            self._in_segment = self._pressed = False
            self._reset_mute_timer()
            await self.push_frame(VADUserStoppedSpeakingFrame())

    def _reset_mute_timer(self) -> None:
        if self._mute_timer is not None:
            self._mute_timer.cancel()
        self._mute_timer = asyncio.create_task(self._end_if_muted()) if self._in_segment else None

    async def _end_if_muted(self) -> None:
        await asyncio.sleep(_MUTED_WHILE_PRESSED_SECONDS if self._pressed else _MUTED_SECONDS)
        if self.audio_consumed.is_set():
            await self.queue_frame(ClientControlFrame(Control.TALK_END))
