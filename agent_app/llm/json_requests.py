"""Fetch small JSON documents from model servers."""

import asyncio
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
    method = "GET" if body is None else "POST"
    try:
        async with (
            asyncio.timeout(seconds or LOOK_TIMEOUT),
            http.stream(method, url, json=body, headers=headers_for(key)) as response,
        ):
            read = b""
            async for piece in response.aiter_bytes():
                read += piece
                if len(read) > _MOST_BYTES:
                    return None
            return httpx.Response(200, content=read).json() if response.is_success else None
    except (TimeoutError, httpx.RequestError, ValueError, RecursionError):
        return None


def headers_for(key: str | None) -> dict[str, str]:
    return {"Authorization": f"Bearer {key}"} if key else {}
