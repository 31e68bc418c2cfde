"""OpenAI's streamed format: server-sent events in, validated chunks out. Pure.

Invalid input raises MalformedStream. Buffers are bounded.
"""

import json
import re
import time
import uuid
from codecs import BOM_UTF8
from collections.abc import Iterator
from contextlib import suppress
from http import HTTPStatus
from typing import Any

from openai.types.chat import ChatCompletionChunk
from pydantic import ValidationError

from agent_app.llm import dialects

LONGEST_EVENT = 1_048_576
# Servers add fields of their own; the standard says to ignore them.
_FIELD = re.compile(rb"[a-zA-Z_-]{0,32}(:|\Z)")
_LINE_END = re.compile(rb"\r\n|\r|\n")
_NO_STATUS = 600
DONE = "[DONE]"
THOUGHTS = "reasoning_content"
"""The normalised name of a delta's reasoning field."""


class MalformedStream(ValueError):
    """A server's response is not in OpenAI's format.

    `status` is the HTTP status named by an error event, if any.
    """

    def __init__(self, what: str, status: int | None = None) -> None:
        super().__init__(what)
        self.status = status


class EventReader:
    """An incremental parser of server-sent events."""

    def __init__(self) -> None:
        self._rest = b""
        self._data: list[bytes] = []
        self._is_error = self._has_begun = self._may_go_on = False

    def feed(self, piece: bytes) -> Iterator[str]:
        """Add `piece` and return the data of completed events. Raises MalformedStream."""
        if not piece:
            return
        # A carriage return ends a line at once, or an event would wait for the next one. A line
        # feed that follows it belongs to it.
        fresh = piece.removeprefix(b"\n") if self._may_go_on else piece
        self._may_go_on = piece.endswith(b"\r")
        *lines, self._rest = _LINE_END.split(self._rest + fresh)
        if len(self._rest) > LONGEST_EVENT or sum(map(len, self._data)) > LONGEST_EVENT:
            raise MalformedStream(f"an event of more than {LONGEST_EVENT} bytes")
        if lines and not self._has_begun:
            self._has_begun, lines[0] = True, lines[0].removeprefix(BOM_UTF8)
        for line in lines:
            yield from self._line(line)

    def end(self) -> list[str]:
        """Flush a last event that lacks only its closing blank line. Raises MalformedStream."""
        return [data for data in self.feed(b"\n\n") if data.endswith(("}", "]"))]

    def _line(self, line: bytes) -> Iterator[str]:
        if not line:
            yield from self._event()
        elif line.startswith(b"data:"):
            data = line[5:].removeprefix(b" ")
            if self._data and self._data[-1].endswith(b"}") and data.startswith((b"{", b"[DONE]")):
                yield from self._event()  # some servers put no blank line between events
            self._data.append(data)
        elif line.startswith(b"error:"):  # llama.cpp's, until 2025
            self._data, self._is_error = [line[6:]], True
        elif line.startswith(b"event:"):
            self._is_error = line[6:].strip() == b"error"
        elif _FIELD.match(line) is None:
            raise MalformedStream(
                f"a line that is not a server-sent event: {_excerpt(_text(line))}"
            )

    def _event(self) -> Iterator[str]:
        data, self._data = _text(b"\n".join(self._data)).strip(), []
        is_error, self._is_error = self._is_error, False
        if data and is_error:
            yield f'{{"error": {data if data.startswith("{") else json.dumps(data)}}}'
        elif data:
            yield data


class Answerer:
    """Gives all chunks of an answer the same id and timestamp, whichever server sent them."""

    def __init__(self) -> None:
        self.id = f"chatcmpl-{uuid.uuid4().hex}"
        self.created = int(time.time())

    def read(self, data: str, *, model: str) -> ChatCompletionChunk:
        """Parse an event's data as a chunk. Raises MalformedStream, also for an error event."""
        value = _json(data)
        if error := value.get("error") or (value.get("object") == "error" and value):
            words = f"an error instead of an answer: {message_of(error)!r}"
            raise MalformedStream(words, _status_of(error))
        if not isinstance(value.get("choices"), list):
            value["choices"] = []  # a ping, or another news of the server's own
        dialects.normalize_chunk(value)
        value |= {"id": self.id, "created": self.created, "object": "chat.completion.chunk"}
        value["model"] = value.get("model") or model
        for form in (lambda: value, lambda: dialects.essentials(value)):
            with suppress(ValidationError):
                return ChatCompletionChunk.model_validate(form())
        raise MalformedStream(f"an invalid chunk: {_excerpt(data)}")

    def text(self, content: str, *, model: str) -> ChatCompletionChunk:
        """Build a text chunk."""
        return self._own({"content": content}, model)

    def stop(self, reason: str) -> ChatCompletionChunk:
        """Build the final chunk of an answer."""
        return self._own({}, "muster", reason)

    def call(
        self, index: int, call_id: str, name: str, arguments: dict[str, Any]
    ) -> ChatCompletionChunk:
        """Build a chunk with one complete tool call."""
        call = {
            "index": index,
            "id": call_id or new_id(),
            "type": "function",
            "function": {"name": name, "arguments": json.dumps(arguments, ensure_ascii=False)},
        }
        return self._own({"tool_calls": [call]}, "muster")

    def _own(
        self, delta: dict[str, Any], model: str, reason: str | None = None
    ) -> ChatCompletionChunk:
        choice = {"index": 0, "delta": delta, "finish_reason": reason}
        return ChatCompletionChunk.model_validate(
            {
                "id": self.id,
                "created": self.created,
                "object": "chat.completion.chunk",
                "model": model,
                "choices": [choice],
            }
        )


def new_id() -> str:
    """Generate a tool call id that is short enough for Mistral."""
    return uuid.uuid4().hex[:9]


def content_of(chunk: ChatCompletionChunk) -> str:
    """The text that a chunk adds to the answer."""
    return (chunk.choices[0].delta.content or "") if chunk.choices else ""


def thoughts_of(chunk: ChatCompletionChunk) -> str:
    """A chunk's reasoning text, from either of the field names that servers use."""
    extra = (chunk.choices[0].delta.model_extra or {}) if chunk.choices else {}
    thoughts = extra.get(THOUGHTS) or extra.get("reasoning")
    return thoughts if isinstance(thoughts, str) else ""


def prompt_progress_of(chunk: ChatCompletionChunk) -> int | None:
    """The prompt tokens that llama.cpp has read so far; None if this is no progress report."""
    progress = (chunk.model_extra or {}).get("prompt_progress")
    read = progress.get("processed") if isinstance(progress, dict) else None
    return read if isinstance(read, int) and not is_token(chunk) else None


def calls_tools(chunk: ChatCompletionChunk) -> bool:
    """Whether a chunk contains a tool call delta."""
    return bool(chunk.choices and chunk.choices[0].delta.tool_calls)


def size_of(chunk: ChatCompletionChunk) -> int:
    """The number of characters in a chunk's text, reasoning and tool arguments."""
    if not chunk.choices:
        return 0
    delta = chunk.choices[0].delta
    calls = [call.function.arguments for call in delta.tool_calls or () if call.function]
    texts = [delta.content, *calls, *(delta.model_extra or {}).values()]
    return sum(len(text) for text in texts if isinstance(text, str))


def finishes(chunk: ChatCompletionChunk) -> bool:
    return bool(chunk.choices and chunk.choices[0].finish_reason)


def is_token(chunk: ChatCompletionChunk) -> bool:
    """Whether a chunk shows that the model has begun to answer, thinking included."""
    if not chunk.choices:
        return False
    return bool(content_of(chunk) or thoughts_of(chunk)) or calls_tools(chunk) or finishes(chunk)


def message_of(error: Any) -> str:
    """Extract the message from an error object of any shape."""
    if isinstance(error, list) and error:  # as Google's
        return message_of(error[0])
    if isinstance(error, dict) and isinstance(error.get("error"), dict):
        return message_of(error["error"])
    if isinstance(error, dict):
        said = str(error.get("message") or error.get("detail") or error.get("error") or error)
        more = error.get("metadata")  # OpenRouter's, with the words of whom it asked
        raw = more.get("raw") if isinstance(more, dict) else None
        return f"{said}: {raw}" if raw else said
    return str(error)


def _status_of(error: Any) -> int | None:
    code = error.get("code") if isinstance(error, dict) else None
    is_status = str(code).isdigit() and HTTPStatus.BAD_REQUEST <= int(str(code)) < _NO_STATUS
    return int(str(code)) if is_status else None


def _json(data: str) -> dict[str, Any]:
    try:
        value = json.loads(data)
    except (ValueError, RecursionError) as error:
        raise MalformedStream(f"no JSON: {_excerpt(data)}") from error
    if isinstance(value, list) and len(value) == 1:  # as Google's errors
        value = value[0]
    if not isinstance(value, dict):
        raise MalformedStream(f"no JSON object: {_excerpt(data)}")
    return value


def _text(data: bytes) -> str:
    try:
        return data.decode("utf-8")
    except UnicodeDecodeError as error:
        raise MalformedStream("invalid UTF-8") from error


def _excerpt(text: str) -> str:
    return repr(text[:80])
