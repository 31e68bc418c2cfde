"""The key in Consul that lets a standby take over by itself."""

from collections.abc import Sequence

from clients.cluster.connection import led
from fleet.cluster import servers
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.standby.place import LICENCE_KEY


async def write(settings: Settings, fleet: Sequence[Machine], licence: str) -> None:
    """Store the licence in Consul; an empty string withdraws it.

    Raises MusterError unless a quorum has stored the value.
    """
    async with led(settings, servers.members(fleet)) as neighbours:
        await neighbours.consul.write(LICENCE_KEY, licence)
