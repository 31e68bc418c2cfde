"""pipecat's WebSocket transport and protobuf format, restricted to what a client may send."""

import asyncio
from collections.abc import Awaitable, Callable
from typing import cast

from google.protobuf.message import DecodeError
from pipecat.frames.frames import (
    Frame,
    InputAudioRawFrame,
    InputTransportMessageFrame,
    InterruptionFrame,
    OutputAudioRawFrame,
)
from pipecat.serializers.protobuf import ProtobufFrameSerializer
from pipecat.transports.websocket.fastapi import FastAPIWebsocketParams, FastAPIWebsocketTransport
from starlette.websockets import WebSocket

from agent_app.voice.call_state import CallState
from agent_app.voice.models import INPUT_RATE
from agent_app.web.protocols import rtvi
from fleet.errors import InvalidRequest, MusterError

OUTPUT_RATE = 24_000
# A paused write waits until the user's words have been recognised.
_WRITE_TIMEOUT_SECONDS = 600.0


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
        self._state = state
        self._audio_consumed = audio_consumed
        self._on_message = on_message

    async def serialize(self, frame: Frame) -> str | bytes | None:
        if isinstance(frame, OutputAudioRawFrame):
            await self._state.may_play.wait()
            return await super().serialize(frame)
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
        except (DecodeError, ZeroDivisionError):  # the latter: audio with zero channels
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
        audio_out_sample_rate=OUTPUT_RATE,
        audio_out_write_timeout_secs=_WRITE_TIMEOUT_SECONDS,
        serializer=serializer,
        allowed_origins=[],  # the web server has checked the origin
    )
    return FastAPIWebsocketTransport(cast("WebSocket", state.connection), params)
