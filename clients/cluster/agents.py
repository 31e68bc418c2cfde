"""Ask members' own Consul and Nomad agents, each through a lasting SSH tunnel."""

import asyncio
from collections.abc import Mapping, Sequence
from contextlib import suppress

import httpx

from clients.ssh.tunnel import tunnel
from fleet.health.cluster_view import CONSUL, NOMAD, Answer
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError, Unreachable

_PORTS = {CONSUL: 8500, NOMAD: 4646}
_TIMEOUT_SECONDS = 4.0
_RETRY_SECONDS = 5.0
# sshd blocks an address after too many refused logins.
_REFUSED_RETRY_SECONDS = 60.0
# Nobody reads ssh's messages about refused connections, and a full pipe would block it.
_MOST_FAILURES = 200


class Agents:
    """The agents of one machine, or those at fixed `urls`. `error` is why there is no tunnel."""

    def __init__(self, name: str, urls: Mapping[str, str] | None = None) -> None:
        self.name, self.error = name, ""
        self.urls = dict(urls or {})
        self._keeper: asyncio.Task[None] | None = None
        self._is_open, self._is_broken = asyncio.Event(), asyncio.Event()
        self._failures = 0

    def connect(self, settings: Settings, machine: Machine) -> None:
        """Keep a tunnel open in the background, until `close`."""
        self._keeper = asyncio.create_task(self._keep_open(settings, machine))

    async def close(self) -> None:
        if self._keeper:
            self._keeper.cancel()
            await asyncio.gather(self._keeper, return_exceptions=True)

    async def ask(self, http: httpx.AsyncClient, program: str, *, is_server: bool) -> Answer | None:
        """The agent's state, or None if its machine cannot be reached."""
        if self._keeper and not self.error:
            with suppress(TimeoutError):
                await asyncio.wait_for(self._is_open.wait(), _TIMEOUT_SECONDS)
        if program not in self.urls:
            return None
        # A client would pass the question on to a server; an unknown path it answers itself.
        path = "status/leader?stale" if is_server else ""
        url = f"{self.urls[program].rstrip('/')}/v1/{path}"
        try:
            answer = await http.get(url, timeout=_TIMEOUT_SECONDS)
        except httpx.ConnectError:  # with a tunnel, it is ssh that has ended
            self._is_broken.set()
            return None if self._keeper else "stopped"
        except httpx.TransportError as error:
            self._failures += 1
            if self._failures > _MOST_FAILURES:
                self._is_broken.set()
            return "hangs" if isinstance(error, httpx.TimeoutException) else "stopped"
        return "has_leader" if is_server and answer.is_success and ":" in answer.text else "runs"

    async def _keep_open(self, settings: Settings, machine: Machine) -> None:
        while True:
            try:
                async with tunnel(settings, machine, *_PORTS.values()) as ports:
                    urls = (f"http://127.0.0.1:{port}" for port in ports)
                    self.urls, self.error = dict(zip(_PORTS, urls, strict=True)), ""
                    self._failures = 0
                    self._is_broken.clear()
                    self._is_open.set()
                    await self._is_broken.wait()
                    self._is_open.clear()
                    self.urls = {}
            except (MusterError, OSError) as error:
                self.error = error.detail if isinstance(error, MusterError) else str(error)
                is_down = isinstance(error, Unreachable)
                await asyncio.sleep(_RETRY_SECONDS if is_down else _REFUSED_RETRY_SECONDS)


class Tunnels:
    """The tunnels to the machines that are being asked."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._open: dict[object, Agents] = {}

    async def to(self, machines: Sequence[Machine]) -> list[Agents]:
        """The agents of these machines. The tunnels to all others are closed."""
        wanted = {(m.name, m.address, m.ssh_host_keys): m for m in machines}
        await asyncio.gather(*(self._open.pop(key).close() for key in self._open.keys() - wanted))
        for key in wanted.keys() - self._open.keys():
            self._open[key] = Agents(wanted[key].name)
            self._open[key].connect(self._settings, wanted[key])
        return [self._open[key] for key in wanted]
