"""Long polling for Prefect's stock workers.

Workers poll twice a second so that runs start promptly. Each poll costs the server several queries
and two background tasks, which is most of its idle CPU time.
"""

import asyncio
import time
from typing import Any

from fleet.host.async_tasks import wait_at_most

# Below half of the 10 s by which workers prefetch, so that scheduled runs still start on time.
HOLD_SECONDS = 4.0
# A state change has effects that bypass this layer, such as runs created by automations.
BUSY_SECONDS = 15.0
_RUN_CHANGES = ("/create_flow_run", "/flow_runs/", "set_state", "/resume", "/bulk")


class LongPoll:
    """ASGI middleware: while idle, holds a worker's poll until a run is created or changes state.

    Prefect still answers every poll, so a missed change is delayed by `hold` at most.
    """

    def __init__(self, app: Any, hold: float = HOLD_SECONDS, busy: float = BUSY_SECONDS) -> None:
        self._app = app
        self._hold = hold
        self._busy = busy
        self._busy_until = 0.0
        self._changed = asyncio.Event()

    async def __call__(self, scope: Any, receive: Any, send: Any) -> None:
        path = scope["path"] if scope.get("method") == "POST" else ""
        if path.endswith("/get_scheduled_flow_runs") and time.monotonic() >= self._busy_until:
            self._changed.clear()
            await wait_at_most(self._changed, self._hold)
        await self._app(scope, receive, send)
        # A worker's WebSocket closes at shutdown, which would otherwise wait for the held poll.
        if path.endswith(_RUN_CHANGES) or scope["type"] == "websocket":
            self._busy_until = time.monotonic() + self._busy
            self._changed.set()
