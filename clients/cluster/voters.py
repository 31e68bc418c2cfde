"""Ask who is alive without a leader, and take the votes of machines that are no members."""

import asyncio
import shlex
from collections.abc import Collection, Sequence
from contextlib import suppress

from clients.cluster import connection
from clients.cluster.consul import Consul
from clients.ssh import client as ssh
from clients.ssh.tunnel import tunnel
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError

_CONSUL_PORT = 8500
# Only a restart closes the connections that the agent has already accepted.
_TRUST_AND_RESTART = """
file=/etc/{0}.d/muster/ca.crt
cp -p $file $file.new && cat >$file.new && sync $file.new && mv $file.new $file &&
    systemctl restart {0}
"""


async def is_heard(settings: Settings, members: Sequence[Machine], name: str) -> bool:
    """Whether one of these members has the machine alive in its gossip pool."""

    async def hears(member: Machine) -> bool:
        with suppress(MusterError):  # a client cannot check the token while the servers are dead
            async with tunnel(settings, member, _CONSUL_PORT) as (port,):
                token = credentials.token_of(settings, "consul")
                return name in await Consul.on_port(settings, member.name, port, token).heard()
        return False

    return any(await asyncio.gather(*map(hears, members)))


async def remove(
    settings: Settings, members: Sequence[Machine], program: str, names: Collection[str]
) -> None:
    """Remove these Raft peers of `consul` or `nomad`. Raises ServiceUnreachable without a leader.

    The leader adds a peer that is still in the gossip pool again, and lets it vote once it has
    been healthy for ten seconds.
    """
    async with connection.led(settings, members) as neighbours:
        if program == "consul":
            await neighbours.consul.remove_peers(names)
        else:
            await asyncio.to_thread(neighbours.nomad.remove_peers, names)


async def refuse_revoked(settings: Settings, server: Machine, program: str) -> None:
    """Restart a server's agent with the present CA certificate. A playbook would take too long."""
    authority = (credentials.folder_of(settings) / "ca.crt").read_bytes()
    command = f"sh -c {shlex.quote(_TRUST_AND_RESTART.format(program))}"
    await ssh.run(settings, server, command, authority)
