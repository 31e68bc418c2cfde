"""Middleware that limits request rate, body size and the time that a body may take to arrive."""

import math
from collections.abc import Callable

import limits
from starlette.types import ASGIApp, Receive, Scope, Send

from fleet.base.web import boundary
from netboot import problems
from netboot.api.counters import Counters
from netboot.api.peers import source_of
from standalone.base.errors import SetupFailed

# Monitoring must keep working while the control node is flooded with requests.
EXEMPT_PATHS = frozenset({"/healthz", "/readyz"})
# Each scrape reads the registry.
METRICS_PATH = "/metrics"
METRICS_RATE = limits.parse("120/minute")
# Enough for a classroom behind one address: 200 PCs that boot, install and report, and then retry.
BOOT_PREFIXES = ("/boot/", "/api/v1/installs/")
BOOT_RATE = limits.parse("6000/minute")


def parse_rate(text: str) -> limits.RateLimitItem:
    """The setting `rate_limit`, such as `120/minute`. Raises SetupFailed."""
    try:
        return limits.parse(text)
    except ValueError as error:
        raise SetupFailed(
            f"MUSTER_RATE_LIMIT: {text!r} is not a rate.", remedy="Use a rate such as 120/minute."
        ) from error


class RateLimit:
    """ASGI middleware that answers 429 to clients that exceed `rate`.

    Requests of booting and installing PCs have a limit of their own, BOOT_RATE, and so have
    Prometheus' scrapes, METRICS_RATE: other requests cannot use them up. Operators (`is_operator`
    checks the key) are counted separately, so that other clients at the same address cannot use up
    their limit. Their reads are not limited: the agent polls for every open view of its page with
    the key that it also uses for the chat.
    """

    def __init__(
        self, app: ASGIApp, rate: limits.RateLimitItem, is_operator: Callable[[str], bool]
    ) -> None:
        self._app = app
        self._rate = rate
        self._is_operator = is_operator
        self._counters = Counters()

    async def __call__(self, scope: Scope, receive: Receive, send: Send) -> None:
        if scope["type"] == "http" and scope["path"] not in EXEMPT_PATHS:
            client = scope.get("client")
            source = source_of(client[0] if client else None)
            if scope["path"].startswith(BOOT_PREFIXES):
                self._count(BOOT_RATE, "boot", source, "")
            elif scope["path"] == METRICS_PATH:
                self._count(METRICS_RATE, "metrics", source, "")
            else:
                key = dict(scope["headers"]).get(b"authorization", b"").decode("latin-1")
                more = " The operator sets the limit with MUSTER_RATE_LIMIT."
                if not (key and self._is_operator(key.partition(" ")[2].strip())):
                    self._count(self._rate, "api", source, more)
                elif scope["method"] != "GET":
                    self._count(self._rate, "api", f"an operator at {source}", more)
        await self._app(scope, receive, send)

    def _count(self, rate: limits.RateLimitItem, what: str, source: str, more: str) -> None:
        wait = math.ceil(self._counters.hit(rate, what, source))
        if not wait:
            return
        raise problems.TooManyRequests(
            f"More than {rate} requests came from {source}.",
            remedy=f"Wait {wait} s.{more}",
            retry_after=wait,
        )


class BodyLimit(boundary.BodyLimit):
    """Reads the request body, up to `limit` bytes, before the application runs."""

    def __init__(self, app: ASGIApp, limit: int, seconds: float = boundary.BODY_SECONDS) -> None:
        super().__init__(
            app,
            lambda _: limit,
            remedy="Send a smaller request body. The operator sets the limit with "
            "MUSTER_BODY_LIMIT.",
            seconds=seconds,
        )
