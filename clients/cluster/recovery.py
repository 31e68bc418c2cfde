"""Find out whether the cluster needs a recovery, and which members are left for it."""

import asyncio
from collections.abc import Sequence
from contextlib import suppress

from clients.cluster.connection import answering, has_leader, reached
from clients.errors import Refused, ServiceUnreachable
from fleet.cluster import credentials, servers
from fleet.home.settings import Settings
from fleet.machines.records import Machine


async def survivors(settings: Settings, machines: Sequence[Machine]) -> servers.Rest:
    """The members that answer and those that do not. Raises InvalidRequest without a server."""
    members = servers.members(machines)
    rest = servers.rest_of(members, await answering(settings, members))
    before = frozenset(each.name for each in rest.lost if credentials.is_given_up(settings, each))
    rest = rest.model_copy(update={"given_up_before": before})
    # A recovery that was interrupted must be finished, and a leader outlives its quorum briefly.
    if credentials.is_formed(settings) and rest.has_quorum and await _is_led(settings, rest):
        return rest.model_copy(update={"is_needed": False})
    return rest


async def _is_led(settings: Settings, rest: servers.Rest) -> bool:
    """Whether Consul has a leader, and Nomad too if the cluster has it."""
    try:
        async with reached(settings, rest.servers) as neighbours:
            if not neighbours.leader:
                return False
            if not await neighbours.consul.has_nomad():
                return True
    except ServiceUnreachable, Refused:
        return False
    for server in rest.servers:  # Nomad may be down on one of them
        with suppress(ServiceUnreachable):
            async with reached(settings, [server]) as neighbours:
                if await asyncio.to_thread(has_leader, neighbours.nomad):
                    return True
    return False
