"""uvicorn's server, without its ten wake-ups a second."""

import asyncio
from collections.abc import Callable
from contextlib import suppress
from functools import partial

import uvicorn

from fleet.base.processes.async_tasks import wait_at_most

# A request fails on a connection that the server is just closing, so the client must be the one
# that ends an idle connection: httpx does after 5 s, and Prefect's client after 25 s.
_KEEP_ALIVE_SECONDS = 30


class Server(uvicorn.Server):
    """Setting `should_exit` wakes it, from any thread or a signal handler."""

    _wake: Callable[[], object] | None = None

    def __init__(self, config: uvicorn.Config) -> None:
        config.timeout_keep_alive = max(config.timeout_keep_alive, _KEEP_ALIVE_SECONDS)
        super().__init__(config)

    def __setattr__(self, name: str, value: object) -> None:
        super().__setattr__(name, value)
        if name == "should_exit" and value and self._wake:
            with suppress(RuntimeError):  # its loop has ended
                self._wake()

    async def main_loop(self) -> None:
        stopping = asyncio.Event()
        self._wake = partial(asyncio.get_running_loop().call_soon_threadsafe, stopping.set)
        while not await self.on_tick(0):  # renews the Date header
            await wait_at_most(stopping, 1)
