"""What the members may do in Consul, and the tokens that grant it."""

from collections.abc import Sequence

from clients.cluster.consul import Consul
from fleet.cluster import credentials
from fleet.models import Machine
from fleet.settings import Settings

_PROOF = "muster/proof"
# What Nomad needs of Consul: register services and their checks, and read the catalogue.
_RULES = {
    f"{what}_prefix": {"": {"policy": policy}}
    for what, policy in (("agent", "read"), ("node", "read"), ("service", "write"))
}


async def ensure(settings: Settings, consul: Consul, members: Sequence[Machine]) -> int:
    """Create the members' missing tokens; return the count.

    Raises ServiceUnreachable without a leader.
    """
    tokens = {machine.name: credentials.node_token(settings, machine) for machine in members}
    made = await consul.ensure_agent_tokens(tokens, datacenter=credentials.DATACENTER, rules=_RULES)
    await consul.write(_PROOF, "written")
    return made
