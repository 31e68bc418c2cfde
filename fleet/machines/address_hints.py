"""Which machines to search for, which hints to try, and what proves a new address. Pure."""

from collections import Counter
from collections.abc import Mapping, Sequence
from ipaddress import ip_address
from itertools import chain, zip_longest
from typing import NamedTuple

from fleet.machines.records import Machine

LOGINS_PER_ROUND = 16
PROOF_COMMAND = "echo muster: $(cut -d . -f 1 /proc/uptime) $(hostname --all-ip-addresses)"
# After a boot, a second card or a VPN may get the stored address later than sshd starts.
_SETTLE_SECONDS = 45
# These refusals come after the host key was accepted, so the stored address is right.
_AFTER_HOST_KEY = frozenset({"key", "account", "sudo"})


class Hint(NamedTuple):
    """An unverified claim that a machine is at an address."""

    machine_id: str
    address: str


def missing(fleet: Sequence[Machine]) -> list[Machine]:
    """The machines that may have moved, except clones: a shared host key identifies nobody."""
    managed = [each for each in fleet if each.can_be_managed]
    holders = Counter(key for each in managed for key in set(each.ssh_host_keys or ()))
    return [
        each
        for each in managed
        if each.health.failing_since or each.health.status != "online"
        if not (each.health.refusal and each.health.refusal.reason in _AFTER_HOST_KEY)
        if all(holders[key] == 1 for key in each.ssh_host_keys or ())
    ]


def to_try(
    machines: Sequence[Machine],
    claimed: Mapping[str, Sequence[str]],
    retry_at: Mapping[Hint, float],
    now: float,
) -> list[Hint]:
    """The hints to verify in this round, of the addresses `claimed` for each machine id.

    Untried hints come first and machines take turns, so false hints cannot starve a true one.
    """
    by_machine = [
        [
            Hint(machine.id, address)
            for address in dict.fromkeys(claimed.get(machine.id, ()))
            # A link-local address only bridges the time until the DHCP server is back.
            if address != machine.address and not ip_address(address).is_link_local
        ]
        for machine in machines
    ]
    in_turns = filter(None, chain.from_iterable(zip_longest(*by_machine)))
    due = [hint for hint in in_turns if retry_at.get(hint, 0) <= now]
    return sorted(due, key=lambda hint: retry_at.get(hint, 0))[:LOGINS_PER_ROUND]


def objection(output: str, old: str | None, new: str) -> str | None:
    """Why the output of `PROOF_COMMAND`, run at `new`, shows no move. None if it does."""
    uptime, *addresses = output.rpartition("muster: ")[2].split() or [""]
    if new not in addresses:
        return "it does not have this address, so something forwards the connection"
    if old in addresses:
        return f"it still has {old}"
    if uptime in map(str, range(_SETTLE_SECONDS)):
        return "it is still booting"
    return None
