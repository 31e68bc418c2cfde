"""Middleware that gives each request an id and turns every exception into a problem document."""

from collections.abc import Mapping

from starlette.types import ASGIApp

from fleet.web import boundary
from netboot.api.problems import PROBLEMS

SAFE_HEADERS: Mapping[str, str] = {
    "X-Content-Type-Options": "nosniff",
    "Cache-Control": "no-store",
}


class Boundary(boundary.Boundary):
    """The shared middleware, configured with this API's error responses and headers."""

    def __init__(self, app: ASGIApp) -> None:
        super().__init__(app, PROBLEMS, SAFE_HEADERS)
