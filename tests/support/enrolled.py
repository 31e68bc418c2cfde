"""Machines that are added to a registry, call home and have provisionings, at one fixed time."""

import base64
from datetime import UTC, datetime

from fleet.machines.records import Machine
from fleet.machines.registry import enrolment, events, machines, provisionings, tokens
from fleet.machines.registry.database import Registry
from fleet.machines.registry.enrolment import Accepted, Refused
from fleet.machines.registry.reports import CallHome
from fleet.machines.states import MachineState, ProvisioningState

NOW = datetime(2026, 11, 24, 12, tzinfo=UTC)
BOOT = "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a90"
NEXT_BOOT = "7f0c2c0e-5a5a-4c1e-9a57-8f3d4c1b2a91"


def key(seed: str) -> str:
    raw = seed.encode().ljust(32, b".")
    blob = b"\0\0\0\x0bssh-ed25519\0\0\0\x20" + raw
    return f"ssh-ed25519 {base64.b64encode(blob).decode()}"


def report(boot: str = BOOT, seed: str = "a", **claims: str) -> CallHome:
    body = {"hostname": "node-1", "boot_id": boot, "ssh_host_keys": [key(seed)], **claims}
    return CallHome.model_validate(body)


def add(registry: Registry, name: str = "node-1") -> tuple[Machine, str]:
    with registry.write() as session:
        machine = machines.add(session, name, now=NOW)
        return machine, tokens.mint(session, machine, now=NOW, life=3600)


def call(
    registry: Registry, token: str, said: CallHome | None = None, peer: str = "10.0.0.7"
) -> Accepted | Refused:
    with registry.write() as session:
        return enrolment.call_home(session, token, said or report(), peer=peer, now=NOW)


def accepted(registry: Registry, token: str, said: CallHome | None = None) -> str:
    outcome = call(registry, token, said)
    assert isinstance(outcome, Accepted)
    return outcome.provisioning.id


def state(registry: Registry, name: str = "node-1") -> MachineState:
    with registry.read() as session:
        return machines.get(session, name).state


def kinds(registry: Registry, machine: Machine) -> list[str]:
    with registry.read() as session:
        return [event.kind for event in events.timeline(session, machine.id)]


def run_to(registry: Registry, provisioning_id: str, *steps: str) -> None:
    for step in steps:
        with registry.write() as session:
            if step == "submitted":
                provisionings.submitted(session, provisioning_id, "run-1", now=NOW)
            elif step == "started":
                provisionings.started(session, provisioning_id, "run-1", now=NOW)
            elif step == "succeeded":
                provisionings.succeeded(session, provisioning_id, now=NOW)
            else:
                provisionings.ended(
                    session,
                    provisioning_id,
                    ProvisioningState(step),
                    now=NOW,
                    reason=f"because {step}",
                )
