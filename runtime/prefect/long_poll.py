"""Long polling for Prefect's stock workers, and for commands that follow a run.

Workers poll twice a second. Each poll costs the server several queries and two background tasks,
and a new run still waits for the next one.
"""

import asyncio
import json
import os
import time
from base64 import b64encode
from contextlib import suppress
from datetime import datetime, timedelta
from hmac import compare_digest
from typing import Any

from fleet.base.processes.async_tasks import wait_at_most

# Below the 10 s by which workers prefetch, so that scheduled runs still start on time.
HOLD_SECONDS = 8.0
# A state change has effects that bypass this layer, such as runs created by automations. So polls
# are held only briefly for a while.
BUSY_SECONDS = 15.0
_BUSY_SHARE = 0.2
_FOLLOW_SECONDS = 0.5
_RUN_CHANGES = ("/create_flow_run", "/flow_runs/", "set_state", "/resume", "/bulk")


class LongPoll:
    """ASGI middleware: holds a worker's poll until a run is created or changes state.

    Prefect still answers every poll, so a missed change is delayed by `hold` at most.
    """

    def __init__(self, app: Any, hold: float = HOLD_SECONDS, busy: float = BUSY_SECONDS) -> None:
        self._app = app
        self._hold = hold
        self._busy = busy
        self._busy_until = 0.0
        self._changed = asyncio.Event()
        self._next_change = asyncio.Event()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        path = scope["path"] if scope.get("method") == "POST" else ""
        if path == "/api/next-change" and _is_authorized(scope):
            await wait_at_most(self._next_change, _FOLLOW_SECONDS)
            await send({"type": "http.response.start", "status": 204})
            await send({"type": "http.response.body"})
            return
        if path.endswith("/get_scheduled_flow_runs"):
            began = time.monotonic()
            share = _BUSY_SHARE if began < self._busy_until else 1
            await wait_at_most(self._changed, self._hold * share)
            self._changed.clear()
            receive = _as_if_sent_now(receive, time.monotonic() - began)
        await self._app(scope, receive, send)
        # A worker's WebSocket closes at shutdown, which would otherwise wait for the held poll.
        if path.endswith(_RUN_CHANGES) or scope["type"] == "websocket":
            self._busy_until = time.monotonic() + self._busy
            self._changed.set()
            self._next_change.set()
            self._next_change = asyncio.Event()


def _is_authorized(scope: Any) -> bool:
    """Prefect checks its password only behind this layer."""
    password = os.environ.get("PREFECT_SERVER_API_AUTH_STRING")
    given = dict(scope.get("headers", ())).get(b"authorization", b"")
    return password is None or compare_digest(given, b"Basic " + b64encode(password.encode()))


def _as_if_sent_now(receive: Any, held: float) -> Any:
    """Extend the time up to which a poll asks for runs by the seconds for which it was held."""

    async def extended() -> Any:
        message = await receive()
        with suppress(ValueError, LookupError, TypeError, OverflowError):  # Prefect validates it
            body = json.loads(message["body"])
            until = datetime.fromisoformat(body["scheduled_before"]) + timedelta(seconds=held)
            body["scheduled_before"] = until.isoformat()
            return message | {"body": json.dumps(body).encode()}
        return message

    return extended
