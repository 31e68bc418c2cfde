"""The outermost middleware: security headers and limits for request bodies."""

from collections.abc import Mapping

from starlette.types import ASGIApp

from agent_app.sandbox.workspaces import FILE_LIMIT
from agent_app.web.problems import PROBLEMS, FileTooLarge
from fleet.base.web import boundary
from standalone.base.errors import MusterError

_UPLOADS = ("/api/upload", "/api/drawer")
# Conversations need only text; pictures use the gateway, and snapshots the import.
BODY_BYTES = 256 * 1024
LARGER_BODIES: Mapping[str, int] = {
    **dict.fromkeys(("/mcp", "/mcp/v2"), 4 * 1024 * 1024),
    "/v1/chat/completions": 32 * 1024 * 1024,
    "/v1/audio/transcriptions": 25 * 1024 * 1024,
    # Twice the limit of a job file, so that its routes can name that.
    **{f"/api/job-files/{name}": 9 * 1024 * 1024 for name in ("text", "variables", "plan")},
    **dict.fromkeys(_UPLOADS, FILE_LIMIT + 1024 * 1024),
}
# Their routes read the body in pieces and limit it themselves.
STREAMED = frozenset({"/api/state/import", "/api/application-file"})

SAFE_HEADERS: Mapping[str, str] = {
    "X-Content-Type-Options": "nosniff",
    "X-Frame-Options": "DENY",
    "Referrer-Policy": "no-referrer",
    "Cross-Origin-Opener-Policy": "same-origin",
    "Cross-Origin-Resource-Policy": "same-origin",
    "Permissions-Policy": "camera=(self), geolocation=(), payment=(), usb=(), microphone=(self)",
    "Cache-Control": "no-store",
    "Content-Security-Policy": "default-src 'none'; frame-ancestors 'none'; base-uri 'none'",
}


class Boundary(boundary.Boundary):
    """The shared boundary middleware, with the agent's error mapping and security headers."""

    def __init__(self, app: ASGIApp) -> None:
        super().__init__(app, PROBLEMS, SAFE_HEADERS)


class BodyLimit(boundary.BodyLimit):
    """Buffers a request's body, up to its path's size limit, before the application runs."""

    def __init__(self, app: ASGIApp, seconds: float = boundary.BODY_SECONDS) -> None:
        super().__init__(app, _limit_of, seconds=seconds)

    def too_large(self, path: str, limit: int) -> MusterError:
        is_file = path.rstrip("/") in _UPLOADS
        return FileTooLarge(FILE_LIMIT) if is_file else super().too_large(path, limit)


def _limit_of(path: str) -> int | None:
    return None if path in STREAMED else LARGER_BODIES.get(path.rstrip("/"), BODY_BYTES)
