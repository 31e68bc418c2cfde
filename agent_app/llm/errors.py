"""Types and messages of model server failures."""

import asyncio
import json
import re
from enum import StrEnum

import httpx

from agent_app.llm.chunks import message_of
from standalone.base.redaction import Redactor

_ERROR_BYTES = 4_096
_ERROR_WORDS = 300


class Fault(StrEnum):
    """The kind of model server failure."""

    REFUSED = "refused"
    """The connection failed."""
    LOADING = "loading"
    REJECTED = "rejected"
    """The server refused the request (4xx)."""
    ERROR = "error"
    SILENT = "silent"
    """No token arrived in time."""
    GARBAGE = "garbage"
    CUT = "cut"
    """The answer was interrupted mid-stream."""


class ExpertFailed(Exception):
    """A model server failed. `fault` is the kind of failure and `status` the HTTP status. The
    message contains no secrets. `retry_after` is the seconds until a rate limit ends.
    """

    def __init__(
        self,
        fault: Fault,
        words: str,
        *,
        status: int | None = None,
        retry_after: float | None = None,
    ) -> None:
        super().__init__(words)
        self.fault = fault
        self.words = words
        self.status = status
        self.retry_after = retry_after

    @property
    def blames_request(self) -> bool:
        """Whether the request caused the failure, so that the model server counts as healthy."""
        return self.status in {400, 413, 422}

    @property
    def may_blame_request(self) -> bool:
        """Whether a simpler request may succeed: llama.cpp returns 500 if the model's chat template
        rejects a conversation.
        """
        return self.blames_request or self.status == httpx.codes.INTERNAL_SERVER_ERROR


async def rejection(response: httpx.Response, redact: Redactor) -> ExpertFailed:
    """Build the error for an HTTP status other than 200, with the server's message."""
    status = response.status_code
    words = f"HTTP {status}"
    if response.has_redirect_location:
        place = redact(response.headers["location"])[:_ERROR_WORDS]
        return ExpertFailed(Fault.ERROR, f"it has moved to {place}; name that address instead")
    try:
        async with asyncio.timeout(1.0):
            said = redact(_error_words(await _beginning(response)))[:_ERROR_WORDS]
            words = f"HTTP {status}: {said}" if said else words
    except httpx.RequestError, TimeoutError:
        pass
    if status == httpx.codes.SERVICE_UNAVAILABLE:
        return ExpertFailed(Fault.LOADING, words, status=status)
    wait = response.headers.get("retry-after", "")
    if status == httpx.codes.TOO_MANY_REQUESTS and re.fullmatch(r"[0-9]+(\.[0-9]+)?", wait):
        return ExpertFailed(Fault.REJECTED, words, status=status, retry_after=float(wait))
    is_rejection = httpx.codes.is_client_error(status)
    return ExpertFailed(Fault.REJECTED if is_rejection else Fault.ERROR, words, status=status)


async def _beginning(response: httpx.Response) -> bytes:
    read = b""
    async for piece in response.aiter_bytes():
        read += piece
        if len(read) >= _ERROR_BYTES:
            break
    return read[:_ERROR_BYTES]


def _error_words(body: bytes) -> str:
    try:
        value = json.loads(body)
    except ValueError, RecursionError:
        return ""
    error = value.get("error", value) if isinstance(value, dict) else value
    return message_of(error)


def in_words(error: Exception) -> str:
    """Describe a connection error."""
    if isinstance(error, httpx.ConnectTimeout):
        return "it could not be reached in time"
    if isinstance(error, httpx.ConnectError | httpx.UnsupportedProtocol):  # not served yet
        return "it could not be reached"
    return f"the connection broke ({type(error).__name__})"
