"""Fetch small JSON documents from model servers."""

import asyncio
from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from typing import Any

import httpx

LOOK_TIMEOUT = 1.0
_MOST_BYTES = 1_048_576


async def ask_json(
    http: httpx.AsyncClient,
    url: str,
    key: str | None = None,
    *,
    body: Any = None,
    seconds: float | None = None,
) -> Any:
    """GET a JSON document, or POST `body`. None on an error, a timeout or an oversized response."""
    try:
        async with (
            asyncio.timeout(seconds or LOOK_TIMEOUT),
            opened(http, url, key, body) as response,
        ):
            read = b""
            async for piece in response.aiter_bytes():
                read += piece
                if len(read) > _MOST_BYTES:
                    return None
            return httpx.Response(200, content=read).json() if response.is_success else None
    except TimeoutError, httpx.RequestError, ValueError, RecursionError:
        return None


@asynccontextmanager
async def opened(
    http: httpx.AsyncClient, url: str, key: str | None, body: Any = None
) -> AsyncIterator[httpx.Response]:
    """The unread response to a GET, or to a POST of `body`.

    Anthropic accepts OpenAI's headers for answers, but lists its models only with its own.
    """
    method = "GET" if body is None else "POST"
    async with http.stream(method, url, json=body, headers=headers_for(key)) as response:
        if not (url.endswith("/models") and response.status_code in {400, 401}):
            yield response
            return
    headers = {"anthropic-version": "2023-06-01"} | ({"x-api-key": key} if key else {})
    async with http.stream(method, url, headers=headers) as response:
        yield response


def headers_for(key: str | None) -> dict[str, str]:
    return {"Authorization": f"Bearer {key}"} if key else {}
