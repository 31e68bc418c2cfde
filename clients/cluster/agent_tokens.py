"""What the members may do in Consul, and the tokens that grant it.

Each member has three tokens. Only the first is stored; the roles `consul` and `nomad` derive the
others from it in the same way as `tokens_of`.
"""

import uuid
from collections.abc import Sequence

from clients.cluster.consul import Consul, Token
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.machines.records import Machine

_OWN_KEYS = "muster/"
_READ = {"": {"policy": "read"}}
_NAMES = {"node_prefix": _READ, "service_prefix": _READ}
_TEMPLATES = _NAMES | {"key_prefix": _READ | {_OWN_KEYS: {"policy": "deny"}}}
POLICIES = {
    # Consul's default token, which DNS queries and local requests without a token use.
    "muster-names": _NAMES,
    # Job templates in Nomad 1.10 to 2.0.3. The other versions render them with the next one.
    "muster-templates": _TEMPLATES,
    # Nomad also registers services and their checks.
    "muster-member": _TEMPLATES
    | {"agent_prefix": _READ, "service_prefix": {"": {"policy": "write"}}},
}


def tokens_of(name: str, secret: str) -> list[Token]:
    """Return a member's tokens, given its stored one."""
    node = f"{name}:{credentials.DATACENTER}"
    # The colon keeps a derived secret apart from accessor ids, which are derived from host names.
    return [
        Token(member=name, secret=secret, policy="muster-member", node_identity=node),
        *(
            Token(
                member=name,
                secret=str(uuid.uuid5(uuid.UUID(secret), f"token:{purpose}")),
                policy=f"muster-{purpose}",
            )
            for purpose in ("names", "templates")
        ),
    ]


async def ensure(settings: Settings, consul: Consul, members: Sequence[Machine]) -> int:
    """Update the policies and create missing tokens; return how many members lacked one.

    Raises ServiceUnreachable without a leader.
    """
    await consul.ensure_policies(POLICIES)
    tokens = [
        token
        for machine in members
        for token in tokens_of(machine.name, credentials.node_token(settings, machine))
    ]
    made = await consul.ensure_tokens(tokens)
    await consul.write(f"{_OWN_KEYS}proof", "written")
    return len({token.member for token in made})
