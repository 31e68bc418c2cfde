"""One connection to the cluster for callers that poll it, instead of an SSH login per request."""

import asyncio
from collections.abc import AsyncIterator, Awaitable, Callable, Sequence
from contextlib import AsyncExitStack, asynccontextmanager, suppress
from dataclasses import replace

from clients.cluster import connection
from clients.cluster.connection import Neighbours
from clients.cluster.nomad import Nomad
from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.base.messages import localized
from fleet.cluster import credentials
from fleet.cluster.servers import members
from fleet.cluster.status import ClusterStatus
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

IDLE_SECONDS = 15.0


class SharedConnection:
    """A lazily opened connection for one event loop; closes after a failure or when idle.

    `machines` must include the cluster's servers.
    """

    def __init__(
        self,
        settings: Settings,
        machines: Callable[[], Awaitable[Sequence[Machine]]],
        idle_seconds: float = IDLE_SECONDS,
    ) -> None:
        self._settings = settings
        self._machines = machines
        self._idle_seconds = idle_seconds
        self._lock = asyncio.Lock()
        self._stack = AsyncExitStack()
        self._server: Neighbours | None = None
        self._users = 0
        self._idle: asyncio.Task[None] | None = None

    async def status(self, machines: Sequence[Machine] = ()) -> ClusterStatus:
        """The status of the members among `machines`. Raises ServiceUnreachable or Refused."""
        known = machines or await self._machines()
        return await connection.read_status(self._settings, known, self.connect)

    async def on_nomad[T](
        self, work: Callable[[Nomad], T], *, without_cluster: T | None = None
    ) -> T:
        """Run `work` in a thread. Without a cluster, returns `without_cluster` if it is given."""
        is_direct = bool(self._settings.nomad_url)
        machines = () if is_direct else await self._machines()
        if without_cluster is not None and not is_direct and not members(machines):
            return without_cluster
        try:
            return await connection.on_nomad(self._settings, machines, work, self.connect)
        except MusterError as error:
            if members(machines) and not credentials.is_formed(self._settings):
                raise localized(ServiceUnreachable, "cluster-unfinished") from error
            raise

    async def close(self) -> None:
        """Disconnect. The next request connects again."""
        async with self._lock:
            self._server = None
            await self._stack.aclose()

    @asynccontextmanager
    async def connect(
        self, settings: Settings, machines: Sequence[Machine]
    ) -> AsyncIterator[Neighbours]:
        """Like `connection.reached`, but the connection stays open for the next caller."""
        self._users += 1
        if self._idle is not None:
            self._idle.cancel()
        try:
            yield await self._current(settings, machines)
        except (ServiceUnreachable, Refused) as error:
            if not isinstance(error, NotFound):
                self._server = None
            raise
        finally:
            self._users -= 1
            if not self._users:
                self._idle = asyncio.create_task(self._close_when_idle())

    async def _current(self, settings: Settings, machines: Sequence[Machine]) -> Neighbours:
        async with self._lock:
            with suppress(ServiceUnreachable):
                if (server := self._server) and (leader := await server.consul.leader()):
                    return replace(server, leader=leader)
            # The server is down or cut off from the leader; another one may be fine.
            self._server = None
            await self._stack.aclose()
            opening = connection.reached(settings, machines)
            self._server = await self._stack.enter_async_context(opening)
            return self._server

    async def _close_when_idle(self) -> None:
        await asyncio.sleep(self._idle_seconds)
        await asyncio.shield(self.close())
