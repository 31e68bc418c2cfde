"""Compatibility with OpenAI clients: their error format, and common mistakes in the base URL."""

import json
import re
from http import HTTPStatus
from typing import Any

from starlette.datastructures import MutableHeaders
from starlette.types import ASGIApp, Message, Receive, Scope, Send

from fleet.base.web.problems import MEDIA_TYPE

_PREFIX = "/v1/"
# People leave out the /v1, or their client adds another, and some clients add a slash.
_TYPED = re.compile(
    r"(?:/v1)*(/chat/completions|/models|/embeddings|/audio/speech|/audio/transcriptions)/?"
)


def meant(path: str) -> str:
    """Normalise a path that a client built from a slightly wrong base URL. Pure."""
    if path in {"/mcp/", "/mcp/v2/"}:  # a redirect would name http:// behind a proxy with TLS
        return path[:-1]
    found = _TYPED.fullmatch(path)
    return f"/v1{found[1]}" if found else path


def translated(problem: dict[str, Any]) -> dict[str, Any]:
    """A problem document as OpenAI's error object. Pure."""
    is_ours = problem["status"] >= HTTPStatus.INTERNAL_SERVER_ERROR
    error = {
        "message": " ".join(filter(None, (problem["detail"], problem.get("remedy")))),
        "type": "server_error" if is_ours else "invalid_request_error",
        "param": None,
        "code": problem["type"].rpartition("/")[2],
    }
    return {"error": error}


class OpenAIErrors:
    """ASGI middleware that converts problem documents under /v1 to OpenAI errors."""

    def __init__(self, app: ASGIApp) -> None:
        self._app = app

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and (path := meant(scope["path"])) != scope["path"]:
            scope = {**scope, "path": path, "raw_path": path.encode()}
        if scope["type"] != "http" or not scope["path"].startswith(_PREFIX):
            await self._app(scope, receive, send)
            return
        begun: Message | None = None

        async def send_translated(message: Message) -> None:
            nonlocal begun
            if message["type"] == "http.response.start" and _is_problem(message):
                begun = message  # its length is known when its body is
                return
            if begun is not None:
                body = json.dumps(translated(json.loads(message["body"]))).encode()
                headers = MutableHeaders(scope=begun)
                headers["Content-Type"] = "application/json"
                headers["Content-Length"] = str(len(body))
                await send(begun)
                begun, message = None, {**message, "body": body}
            await send(message)

        await self._app(scope, receive, send_translated)


def _is_problem(start: Message) -> bool:
    kind = MutableHeaders(scope=start).get("content-type", "")
    return kind.partition(";")[0] == MEDIA_TYPE
