"""RTVI, the protocol of voice clients: accepted messages, and signals as messages. Pure.

pipecat's own RTVI processor trusts its client, so a browser could send an
`llm-function-call-result` and forge a tool's result. Only the message types listed here are
accepted.
"""

from collections.abc import Mapping
from datetime import UTC, datetime
from typing import Any, Literal

from pydantic import BaseModel, Field, ValidationError

from agent_app.records import Signal
from fleet.base.frozen import Frozen
from standalone.base.errors import InvalidRequest

LABEL = "rtvi-ai"
VERSION = "2.2.0"
"""The protocol version of pipecat 1.14."""

ALLOWED = ("client-ready", "send-text", "client-message", "disconnect-bot")
LONGEST_TEXT = 20_000


class _Message(Frozen):
    id: str


class ClientReady(_Message):
    """A client has connected and expects `bot-ready`."""


class SendText(_Message):
    """A typed or transcribed user message."""

    content: str = Field(min_length=1, max_length=LONGEST_TEXT)


class ClientMessage(_Message):
    """An application-defined request; it is answered by `server-response`."""

    t: str = Field(min_length=1, max_length=64)
    d: dict[str, Any] = Field(default_factory=dict)


class Disconnect(_Message):
    """The client disconnects."""


Inbound = ClientReady | SendText | ClientMessage | Disconnect


class _Envelope(BaseModel):
    label: Literal["rtvi-ai"]
    type: str = Field(max_length=64)
    id: str = Field(default="", max_length=64)
    data: dict[str, Any] | None = None


def is_rtvi(message: Mapping[str, Any]) -> bool:
    """Whether a message has the RTVI label."""
    return message.get("label") == LABEL


def parse(message: Mapping[str, Any]) -> Inbound:
    """Parse an RTVI message. Raises InvalidRequest if its type is not in ALLOWED or its data is
    invalid.
    """
    try:
        envelope = _Envelope.model_validate(message)
        if envelope.type not in ALLOWED:
            raise InvalidRequest(
                "Unsupported RTVI message type.", remedy=f"Send {', '.join(ALLOWED)}."
            )
        data = {**(envelope.data or {}), "id": envelope.id}
        kinds = (ClientReady, SendText, ClientMessage, Disconnect)
        return kinds[ALLOWED.index(envelope.type)].model_validate(data)
    except ValidationError as invalid:
        first = invalid.errors()[0]
        raise InvalidRequest(
            f"Invalid RTVI message: {first['loc'][0]}: {first['msg']}.",
            remedy="See the RTVI standard, version 2.",
        ) from invalid


def bot_ready(message: ClientReady, version: str) -> dict[str, Any]:
    """Build the response to `client-ready`."""
    about = {"library": "muster", "library_version": version}
    return event("bot-ready", {"version": VERSION, "about": about}, message.id)


def server_response(message: ClientMessage, data: Any) -> dict[str, Any]:
    """The answer to a `client-message`."""
    return event("server-response", {"t": message.t, "d": data}, message.id)


def error_response(message_id: str, error: str) -> dict[str, Any]:
    """The reason why a client's message was rejected."""
    return event("error-response", {"error": error}, message_id)


def outbound(signal: Signal) -> dict[str, Any] | None:
    """Convert a signal to RTVI, using `server-message` if there is no equivalent type."""
    match signal.kind:
        case "turn-start":
            return event("bot-llm-started")
        case "turn-end":
            return event("bot-llm-stopped")
        case "delta":
            return event("bot-llm-text", {"text": signal.data.get("text", "")})
        case "message" if signal.data.get("role") == "assistant":
            return bot_output(signal.data.get("text", ""), signal.seq, spoken=False)
        case "log":
            return None
        case _:
            return event("server-message", signal.model_dump(mode="json"))


def bot_output(text: str, segment_id: int, *, spoken: bool) -> dict[str, Any]:
    """Text from the agent: a written answer, or the caption of the audio that follows."""
    data = {
        "text": text,
        "output_type": "sentence",
        "aggregated_by": "sentence",
        "segment_id": segment_id,
        "spoken": spoken,
        "will_be_spoken": spoken,
        "spoken_status": "new",
    }
    return event("bot-output", data)


def user_transcription(text: str, *, final: bool) -> dict[str, Any]:
    """The caption of the user's utterance so far."""
    data = {"text": text, "final": final, "user_id": "", "timestamp": datetime.now(UTC).isoformat()}
    return event("user-transcription", data)


def error(text: str, *, fatal: bool) -> dict[str, Any]:
    """An error that is not the response to a message."""
    return event("error", {"error": text, "fatal": fatal})


def event(kind: str, data: Any = None, message_id: str | None = None) -> dict[str, Any]:
    """An RTVI message of any type."""
    message: dict[str, Any] = {"label": LABEL, "type": kind}
    if message_id is not None:
        message["id"] = message_id
    if data is not None:
        message["data"] = data
    return message
