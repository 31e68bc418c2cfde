"""Discovers the experts on the cluster and forwards a local port to each.

Experts listen only on their machine's loopback address, so each needs an SSH tunnel.
"""

import asyncio
import logging
import re
import socket
from collections.abc import Awaitable, Callable, Sequence
from contextlib import AsyncExitStack
from dataclasses import dataclass

from agent_app.routing.discovery import Found, experts_from
from clients.cluster.connection import reached
from clients.cluster.consul import Service
from clients.ssh.tunnel import tunnel
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_LOOPBACK = "127.0.0.1"
_REST = 5.0

log = logging.getLogger(__name__)

Machines = Callable[[], Awaitable[Sequence[Machine]]]


async def follow(settings: Settings, machines: Machines, found: Found) -> None:
    """Call `found` with the experts whenever they may have changed, until cancelled.

    The cluster may not exist yet. While it is unreachable, the last known experts are kept.
    """
    tags = re.compile(settings.expert_tags)

    def told(services: Sequence[Service]) -> None:
        found(experts_from(services, tags))

    async with _Tunnels(settings) as tunnels:
        while True:
            try:
                if credentials.is_formed(settings):
                    await _follow(settings, machines, tunnels, told)
            except MusterError as error:
                log.info("the cluster's experts stay as they are: %s", error)
            await asyncio.sleep(_REST)


async def _follow(
    settings: Settings,
    machines: Machines,
    tunnels: _Tunnels,
    found: Callable[[Sequence[Service]], None],
) -> None:
    """Watch Consul through one server until that server fails. Raises MusterError."""
    known = await machines()
    async with reached(settings, known) as neighbours:
        index: str | None = None
        while True:
            services, index = await neighbours.consul.passing(settings.expert_service, since=index)
            if any(service.node not in {machine.name for machine in known} for service in services):
                known = await machines()
            found(await tunnels.to(services, known))


@dataclass(frozen=True)
class _Tunnel:
    """An SSH tunnel to an expert's port."""

    port: int
    stack: AsyncExitStack


class _Tunnels:
    """The SSH tunnels, one per expert."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._open: dict[str, _Tunnel] = {}

    async def __aenter__(self) -> _Tunnels:
        return self

    async def __aexit__(self, *_: object) -> None:
        await self._close(*self._open)

    async def to(self, services: Sequence[Service], known: Sequence[Machine]) -> list[Service]:
        """Return the services with their tunnels' local addresses, omitting unreachable ones."""
        await self._close(*(self._open.keys() - {service.id for service in services}))
        machines = {machine.name: machine for machine in known}
        found = await asyncio.gather(
            *(self._to(each, machines.get(each.node)) for each in services)
        )
        return [service for service in found if service]

    async def _to(self, service: Service, machine: Machine | None) -> Service | None:
        if service.address != _LOOPBACK:
            return service
        if machine is None:
            return None
        road = self._open.get(service.id)
        if road and not _is_open(road.port):
            await self._close(service.id)
            road = None
        try:
            road = road or await self._build(service, machine)
        except MusterError as error:
            log.warning("%s cannot be reached: %s", service.id, error)
            return None
        return service.model_copy(update={"port": road.port})

    async def _build(self, service: Service, machine: Machine) -> _Tunnel:
        async with AsyncExitStack() as stack:
            (port,) = await stack.enter_async_context(tunnel(self._settings, machine, service.port))
            road = self._open[service.id] = _Tunnel(port=port, stack=stack.pop_all())
        return road

    async def _close(self, *services: str) -> None:
        for service in services:
            await self._open.pop(service).stack.aclose()


def _is_open(port: int) -> bool:
    """Whether ssh still listens on a tunnel's local port.

    A test connection would reach the expert, and distributed-llama exits on one without a request.
    """
    try:
        socket.create_server((_LOOPBACK, port)).close()
    except OSError:
        return True
    return False
