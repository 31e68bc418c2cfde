"""pipecat's WebSocket transport and protobuf format, restricted to what a client may send."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import cast

from google.protobuf.message import DecodeError
from pipecat.audio.filters.base_audio_filter import BaseAudioFilter
from pipecat.frames.frames import (
    FilterControlFrame,
    Frame,
    InputAudioRawFrame,
    InputTransportMessageFrame,
    InterruptionFrame,
    OutputAudioRawFrame,
)
from pipecat.processors.frame_processor import FrameProcessor
from pipecat.serializers.protobuf import ProtobufFrameSerializer
from pipecat.transports.websocket.fastapi import FastAPIWebsocketParams, FastAPIWebsocketTransport
from starlette.websockets import WebSocket

from agent_app.speech.results import INPUT_RATE
from agent_app.voice import rtvi
from agent_app.voice.call_state import CallState
from standalone.base.errors import InvalidRequest, MusterError

OUTPUT_RATE = 24_000
# A paused write waits until the user's words have been recognised.
_WRITE_TIMEOUT_SECONDS = 600.0


class StaleAudioFilter(BaseAudioFilter):
    """Drops all audio that reached the output transport before an interruption.

    pipecat only empties its queue. A chunk that has just left the queue would still play, and
    the agent would count as speaking again, with no TTSStoppedFrame left to end that.
    """

    def __init__(self) -> None:
        self._end_marker: FilterControlFrame | None = None

    @property
    def is_dropping(self) -> bool:
        """Whether the chunk that the transport is handling belongs to interrupted speech."""
        return self._end_marker is not None

    async def on_output_frame(self, output: FrameProcessor, frame: Frame) -> None:
        """On an interruption, drop audio until a marker queued behind it comes through."""
        if isinstance(frame, InterruptionFrame):
            self._end_marker = FilterControlFrame()
            await output.queue_frame(self._end_marker)

    async def process_frame(self, frame: FilterControlFrame) -> None:
        if frame is self._end_marker:
            self._end_marker = None

    async def filter(self, audio: bytes) -> bytes:
        return b"" if self.is_dropping else audio

    async def start(self, sample_rate: int) -> None:
        pass

    async def stop(self) -> None:
        pass


class VoiceSerializer(ProtobufFrameSerializer):
    """Accepts audio and the RTVI messages that `rtvi.parse` allows.

    pipecat's serializer would also let a client insert text and transcripts into the pipeline.
    """

    def __init__(
        self,
        state: CallState,
        audio_consumed: asyncio.Event,
        on_message: Callable[[rtvi.Inbound], Awaitable[Frame | None]],
    ) -> None:
        super().__init__()
        self.stale_audio = StaleAudioFilter()
        self._state = state
        self._audio_consumed = audio_consumed
        self._on_message = on_message

    async def serialize(self, frame: Frame) -> str | bytes | None:
        if isinstance(frame, OutputAudioRawFrame):
            await self._state.may_play.wait()
            # An interruption may have come since this chunk passed the filter.
            return None if self.stale_audio.is_dropping else await super().serialize(frame)
        if isinstance(frame, InterruptionFrame):
            # The transport has dropped its audio by now, so none of it can resume.
            self._state.may_play.set()
            self._state.connection.send(rtvi.event("bot-interrupted"))
        return None

    async def deserialize(self, data: str | bytes) -> Frame | None:
        # Backpressure. It also keeps "talk-end" from overtaking the audio before it.
        await self._audio_consumed.wait()
        try:
            frame = await super().deserialize(data) if isinstance(data, bytes) else None
        except DecodeError, ZeroDivisionError:  # the latter: audio with zero channels
            frame = None
        message_id = ""
        try:
            if isinstance(frame, InputTransportMessageFrame) and isinstance(frame.message, dict):
                message_id = str(frame.message.get("id", ""))[:64]
                return await self._on_message(rtvi.parse(frame.message))
            return self._accept_audio(frame)
        except MusterError as error:
            self._state.connection.send(rtvi.error_response(message_id, str(error)))
            return None

    def _accept_audio(self, frame: Frame | None) -> Frame | None:
        if (
            not isinstance(frame, InputAudioRawFrame)
            or (frame.sample_rate, frame.num_channels) != (INPUT_RATE, 1)
            or len(frame.audio) % 2
        ):
            raise InvalidRequest(
                "Unsupported frame.",
                remedy="Send pipecat protobuf frames with an RTVI message, or with 16-bit mono "
                f"audio at {INPUT_RATE} Hz.",
            )
        if not self._state.ready or not frame.audio:
            return None
        self._audio_consumed.clear()
        return frame


def voice_transport(state: CallState, serializer: VoiceSerializer) -> FastAPIWebsocketTransport:
    """Create the WebSocket transport for a voice call."""
    params = FastAPIWebsocketParams(
        audio_in_enabled=True,
        audio_in_sample_rate=INPUT_RATE,
        audio_out_enabled=True,
        audio_out_filter=serializer.stale_audio,
        audio_out_sample_rate=OUTPUT_RATE,
        audio_out_write_timeout_secs=_WRITE_TIMEOUT_SECONDS,
        serializer=serializer,
        allowed_origins=[],  # the web server has checked the origin
    )
    transport = FastAPIWebsocketTransport(cast("WebSocket", state.connection), params)
    transport.output().add_event_handler(
        "on_before_process_frame", serializer.stale_audio.on_output_frame
    )
    return transport
