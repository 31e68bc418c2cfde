"""Ask a machine whether it is configured, and is the one that the registry means."""

import asyncio
import json

from clients.ssh.client import error_output, query
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import VerificationFailed

FACTS_PATH = "/etc/ansible/facts.d/muster.fact"
# Constants only, so that the remote shell has nothing to interpret.
# What was configured must outlive a power cut: its owner hears now that the machine is ready.
_LOOK = f"sync --file-system /etc /var; cat /proc/sys/kernel/hostname {FACTS_PATH}"


class Verification(Frozen):
    """A machine's own report after its configuration."""

    hostname: str
    machine_id: str
    roles: tuple[str, ...]


class _Facts(Frozen):
    name: str
    machine_id: str = ""
    roles: tuple[str, ...] = ()
    kept: tuple[str, ...] = ()


def verify(settings: Settings, machine: Machine) -> Verification:
    """Check over SSH the machine's hostname and the facts that the role `common` writes.

    Raises Unreachable (worth a retry), HostKeysChanged or VerificationFailed.
    """
    answer = asyncio.run(query(settings, machine, _LOOK))
    if answer.exit_code:
        raise VerificationFailed(
            f"{machine.name} has no facts at {FACTS_PATH}: {error_output(answer.stderr)[-300:]}",
            remedy="The playbook must include the role `common`, which writes them.",
        )
    return judge(machine, answer.stdout.decode("utf-8", "replace"))


def judge(machine: Machine, output: str) -> Verification:
    """Verify a machine from the output of `_LOOK`. Pure.

    Raises VerificationFailed for a wrong hostname, a wrong machine id, or corrupt facts.
    """
    hostname, _, facts_text = output.partition("\n")
    try:
        facts = _Facts.model_validate(json.loads(facts_text))
    except ValueError:
        raise VerificationFailed(
            f"{machine.name}: the facts at {FACTS_PATH} are damaged.",
            remedy=_play_again(machine),
        ) from None
    for what, actual in (("hostname", hostname.strip()), ("name in its facts", facts.name)):
        if actual != machine.name and what not in facts.kept:
            raise VerificationFailed(
                f"{machine.name} has the {what} {actual[:80]!r}.",
                remedy="Set common_hostname to the machine's name in the registry.",
            )
    if facts.machine_id != machine.id:
        raise VerificationFailed(
            f"{machine.name} reports the id of another machine: {facts.machine_id[:80]!r}.",
            remedy=_play_again(machine),
        )
    return Verification(hostname=hostname.strip(), machine_id=facts.machine_id, roles=facts.roles)


def _play_again(machine: Machine) -> str:
    # A retry alone would not help: it does not repeat the finished playbook.
    return f"Start the flow provision-machine for {machine.name}, then retry this run."
