"""Streams one response from a model server; all failures raise ExpertFailed."""

import asyncio
import json
import math
import re
import time
from codecs import BOM_UTF8
from collections import deque
from collections.abc import Awaitable, Callable, Mapping
from contextlib import suppress
from ipaddress import ip_address
from string import whitespace
from typing import Any
from urllib.parse import urlsplit

import httpx
from openai.types.chat import ChatCompletionChunk
from pydantic_core import to_json

from agent_app.llm.chunks import (
    DONE,
    LONGEST_EVENT,
    THOUGHTS,
    Answerer,
    EventReader,
    MalformedStream,
    calls_tools,
    finishes,
    is_token,
    prompt_progress_of,
    thoughts_of,
)
from agent_app.llm.dialects import CallNumbers
from agent_app.llm.errors import ExpertFailed, Fault, in_words, rejection
from agent_app.llm.experts import Expert
from agent_app.llm.fallback_requests import fallback_request, is_too_long
from agent_app.llm.messages import without_tools
from agent_app.llm.stop_tokens import StopTokens
from agent_app.llm.thoughts import ThoughtTags
from standalone.base.redaction import Redactor

# An expert in the same house is connected to in a millisecond, one far away (https) in some more;
# who has not answered by then, twice, is dead, and the next one is asked.
CONNECT_NEAR = 0.12
CONNECT_FAR = 1.0
CONNECT_LAST = 3.0
# The limit includes looking up a name: a resolver asks its second server after 5 s.
LOOK_UP = 1.0
LOOK_UP_LAST = 6.0
_WRITE = 10.0
# In many words, of a model or a server that is not made for tools.
_NO_TOOLS = re.compile(
    r"does not support (?:tools|function)|tool choice requires|tools param requires"
    r"|endpoints found that support tool"
    r"|(?:tools?|tool.use|function calling)\W+is not (?:supported|enabled)(?! with stream)"
    r"|tools are not supported",
    re.IGNORECASE,
)
_BEFORE_TEXT = BOM_UTF8 + whitespace.encode()
_END_OF_BODY = 0.05
_PREAMBLE = 1_000
_ERROR_WORDS = 400
_UNREAD_SECONDS = 5.0
# The seconds that a request waits for rate limits in all, with and without another server to ask.
_RATE_LIMIT, _RATE_LIMIT_LAST = 10.0, 60.0

Prepare = Callable[["Upstream", Mapping[str, Any]], Awaitable[Mapping[str, Any]]]


class Upstream:
    """One model server's streamed answer. Used by one task at a time; `close` closes the socket.

    `knows_tools` is False once the server has rejected tools. `progress_at` is when it last
    reported progress in reading the prompt, on time.monotonic's clock. `prepare` readies the
    server for the body and returns further fields; `sent_at` is infinite until it has.
    """

    def __init__(
        self,
        http: httpx.AsyncClient,
        expert: Expert,
        body: Mapping[str, Any],
        answerer: Answerer,
        *,
        key: str | None = None,
        prepare: Prepare | None = None,
    ) -> None:
        self.expert = expert
        self.knows_tools = True
        self.is_active = False
        self.progress_at: float | None = None
        self.sent_at = self._unread_since = math.inf
        self._prepare = prepare
        self._http = http
        self._body = body
        self._answerer = answerer
        self._key = key
        self._redact = Redactor([key] if key else ())
        self._response: httpx.Response | None = None
        self._pieces: Any = None
        self._reset()

    def _reset(self) -> None:
        """Reset the parser state for a new response."""
        self._events = EventReader()
        self._numbers = CallNumbers()
        self._thoughts = ThoughtTags()
        self._marks = StopTokens()
        self._waiting: deque[str] = deque()
        self._ahead: deque[ChatCompletionChunk] = deque()
        self._begun = self._called = self._finished = False
        self._over = self._is_read = False

    def holds_slot(self) -> bool:
        """Whether others must wait for it. A client that stops reading must not block them."""
        return self.is_active and time.monotonic() < self._unread_since + _UNREAD_SECONDS

    async def begin(self, *, last: bool) -> None:
        """Send the request and wait for the first token. Raises ExpertFailed.

        `last` means that no fallback server is left, so a slow connection gets more time.
        """
        self.is_active = True
        further = await self._prepare(self, self._body) if self._prepare else {}
        self.sent_at = time.monotonic()
        body: Mapping[str, Any] | None = {**self._body, **further}
        refused: list[tuple[Mapping[str, Any], ExpertFailed]] = []
        while body is not None:
            for earlier, refusal in refused:
                if earlier == body:  # the server refuses its own advice
                    raise refusal
            try:
                await self._send_patiently(body, last)
                await self._read_first_token()
                return
            except ExpertFailed as error:
                refused.append((body, error))
                body = self._fallback(body, error)
                if body is None or self._response is None:
                    raise
                await self._response.aclose()
                self._reset()

    async def _send_patiently(self, body: Mapping[str, Any], last: bool) -> None:
        """Send the request, and again after a short rate limit."""
        patience = _RATE_LIMIT_LAST if last else _RATE_LIMIT
        while True:
            try:
                return await self._send(body, last)
            except ExpertFailed as error:
                wait = math.inf if error.retry_after is None else max(error.retry_after, 1.0)
                if wait > patience or self._response is None:
                    raise
                await self._response.aclose()
            patience -= wait
            self.progress_at = time.monotonic() + wait
            await asyncio.sleep(wait)

    async def _read_first_token(self) -> None:
        """Read until the first token. Raises ExpertFailed, also for an error event."""
        empty, prompt_read = 0, -1
        while empty < _PREAMBLE:
            chunk = await self._read()
            if chunk is None:
                raise ExpertFailed(Fault.CUT, "it ended before it began to answer")
            progress = prompt_progress_of(chunk)
            if progress is not None and progress > prompt_read:
                prompt_read, self.progress_at = progress, time.monotonic()
                continue
            empty += 1
            if progress is None and (chunk.choices or chunk.usage):
                self._ahead.append(chunk)
            if is_token(chunk):
                return
        raise ExpertFailed(Fault.GARBAGE, f"{_PREAMBLE} empty chunks")

    def _fallback(self, body: Mapping[str, Any], error: ExpertFailed) -> Mapping[str, Any] | None:
        """A fallback for a rejected request; None if the request was not the cause."""
        if _NO_TOOLS.search(error.words) and body.get("tools"):
            self.knows_tools = False
            return without_tools(body)
        return fallback_request(body, error.words) if error.may_blame_request else None

    async def next(
        self, timeout: float, is_working: Callable[[float], bool] = lambda _: False
    ) -> ChatCompletionChunk | None:
        """Wait up to `timeout` seconds for the next chunk; None at the end. Raises ExpertFailed.

        The wait starts anew while `is_working`, which gets the seconds of silence.
        Errors after the finish reason count as a normal end.
        """
        loop, limit, silent_for = asyncio.get_running_loop(), asyncio.timeout(None), 0.0

        def expire() -> None:
            nonlocal timer, silent_for
            silent_for += timeout
            if not self._finished and is_working(silent_for):
                timer = loop.call_later(timeout, expire)
            else:
                limit.reschedule(loop.time())

        timer, self._unread_since = loop.call_later(timeout, expire), math.inf
        try:
            if self._ahead:
                return self._ahead.popleft()
            async with limit:
                return await self._read()
        except TimeoutError:
            if self._finished:
                return None
            words = f"it said nothing for {silent_for:g} s"
            raise ExpertFailed(Fault.SILENT, words) from None
        except ExpertFailed:
            if self._finished:
                return None
            raise
        finally:
            timer.cancel()
            self._unread_since = time.monotonic()

    async def close(self) -> None:
        """Close or release the connection.

        After a complete answer the connection is kept for reuse, provided that the server ends its
        response promptly.
        """
        self._over, self.is_active = True, False
        if self._response is None:
            return
        if self._finished and self._waiting and self._waiting[0] == DONE:
            with suppress(TimeoutError, httpx.RequestError):
                async with asyncio.timeout(_END_OF_BODY):
                    await anext(self._pieces, None)
        await self._response.aclose()

    async def _send(self, body: Mapping[str, Any], last: bool) -> None:
        limit = connect_limit(self.expert.base_url, last=last)
        timeout = httpx.Timeout(None, connect=limit, write=_WRITE)
        headers = {
            "Accept": "text/event-stream",
            "Accept-Encoding": "identity",
            "Content-Type": "application/json",
        }
        if self._key:
            headers["Authorization"] = f"Bearer {self._key}"
        request = self._http.build_request(
            "POST",
            f"{self.expert.base_url}/chat/completions",
            content=_written(body),
            headers=headers,
            timeout=timeout,
        )
        try:
            self._response = await self._http.send(request, stream=True)
        except httpx.RequestError as error:
            raise ExpertFailed(Fault.REFUSED, in_words(error)) from error
        if not self._response.is_success:
            raise await rejection(self._response, self._redact)
        self._pieces = self._response.aiter_bytes()  # some proxies compress unasked

    async def _read(self) -> ChatCompletionChunk | None:
        while not self._waiting and not self._over:
            self._waiting.extend(await self._more())
        if not self._waiting or self._waiting[0] == DONE:
            return self._end()
        data = self._waiting.popleft()
        model = self.expert.model or self.expert.name
        try:
            chunk = self._answerer.read(data, model=model)
        except MalformedStream as error:
            words = self._redact(f"it sent {error}")[:_ERROR_WORDS]
            status = error.status or (400 if is_too_long(words) and not self._begun else None)
            raise ExpertFailed(Fault.GARBAGE, words, status=status) from error
        self._numbers.set(chunk)
        self._part(chunk)
        self._called = self._called or calls_tools(chunk)
        if self._called and finishes(chunk) and chunk.choices[0].finish_reason == "stop":
            chunk.choices[0].finish_reason = "tool_calls"  # by which clients tell
        self._finished = self._finished or finishes(chunk)
        return chunk

    def _end(self) -> ChatCompletionChunk | None:
        """Finish the answer, adding a finish reason if missing. Raises ExpertFailed if it was
        truncated.
        """
        self._over = True
        if self._finished:
            return None
        if not self._begun or not (self._waiting or self._is_whole()):
            raise ExpertFailed(Fault.CUT, "its answer ended in the middle")
        self._finished = True
        chunk = self._answerer.stop("tool_calls" if self._called else "stop")
        self._numbers.set(chunk)
        self._part(chunk)
        return chunk

    def _part(self, chunk: ChatCompletionChunk) -> None:
        """Move inline reasoning from a chunk's text to its reasoning field."""
        if not chunk.choices:
            return
        delta = chunk.choices[0].delta
        text, thoughts = self._thoughts.split(delta.content or "", last=finishes(chunk))
        text = self._marks.take(text, last=finishes(chunk))
        if text != (delta.content or ""):
            delta.content = text or None
        if thoughts:
            setattr(delta, THOUGHTS, thoughts_of(chunk) + thoughts)
        self._begun = self._begun or is_token(chunk)

    def _is_whole(self) -> bool:
        """Whether the HTTP framing would have revealed a truncated response."""
        headers = self._response.headers if self._response else {}
        return "content-length" in headers or "transfer-encoding" in headers

    async def _whole(self, read: bytes) -> str:
        """Read a non-streaming server's response as a single chunk."""
        try:
            async for piece in self._pieces:
                read += piece
                if len(read) > LONGEST_EVENT:
                    raise ExpertFailed(Fault.GARBAGE, "it sent an answer without an end")
        except httpx.RequestError as error:
            raise ExpertFailed(Fault.CUT, in_words(error)) from error
        return read.decode("utf-8", "replace")

    async def _more(self) -> list[str]:
        try:
            piece = await anext(self._pieces, None)
        except httpx.RequestError as error:
            raise ExpertFailed(Fault.CUT, in_words(error)) from error
        try:
            if piece is None:
                self._over = True
                return self._events.end()
            if not self._is_read and (begun := piece.lstrip(_BEFORE_TEXT)):
                self._is_read = True
                if begun.startswith((b"{", b"[")):  # whatever type the server declares
                    return [await self._whole(begun), DONE]
            return list(self._events.feed(piece))
        except MalformedStream as error:
            raise ExpertFailed(Fault.GARBAGE, self._redact(f"it sent {error}")) from error


def connect_limit(url: str, *, last: bool) -> float:
    """Return the connect timeout in seconds; `last` means no fallback server is left. Pure."""
    parts = urlsplit(url)
    limit = CONNECT_FAR if parts.scheme == "https" else CONNECT_NEAR
    try:
        ip_address(parts.hostname or "")
        look_up = 0.0
    except ValueError:
        look_up = LOOK_UP_LAST if last else LOOK_UP
    return (CONNECT_LAST if last else limit) + look_up


def _written(body: Mapping[str, Any]) -> bytes:
    """Encode a body as JSON. Lone surrogates, from clients that truncate text, become `?`."""
    try:
        return to_json(body)
    except ValueError:
        return json.dumps(body, ensure_ascii=False).encode("utf-8", "replace")
