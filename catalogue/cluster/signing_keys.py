"""The keys that may sign the cluster's packages."""

from typing import Annotated

from catalogue.operation import Change, Risk, StateSteps, operation
from catalogue.parameters import Arg
from catalogue.state import State
from fleet.base.messages import Text

Fingerprint = Annotated[
    str,
    Arg(
        "The key's fingerprint, as Muster has reported it.",
        example="0123456789" * 4,
        pattern="[0-9A-F]{40}([0-9A-F]{24})?",
        rule="Give the whole fingerprint: 40 or 64 hexadecimal digits.",
        clean=lambda text: "".join(text.split()).upper(),
    ),
]


@operation(
    "cluster trust-key",
    risk=Risk.DESTRUCTIVE,
    asks=True,
    by_hand=True,
    needs_fleet=False,
    needs_own_key=True,
)
def trust_signing_key(state: State, fingerprint: Fingerprint) -> StateSteps:
    """Approve a new key that signs HashiCorp's packages of Consul and Nomad."""
    from fleet.cluster import approved_keys, signing_keys  # noqa: PLC0415 - slow

    shown, page = signing_keys.in_groups(fingerprint), signing_keys.PUBLISHED_AT
    actor = yield Change(Text("signing-key-plan", fingerprint=shown, page=page))
    approved_keys.add(state.settings, fingerprint)
    return actor.result("Muster", "signing-key-trusted")
