"""Whether this computer is a control node, made by the role `provisioning_api`."""

import socket
from collections.abc import Sequence
from pathlib import Path

from fleet.host.addresses import own_addresses
from fleet.models import Machine
from fleet.settings import CHECKOUT, Settings

SETTINGS = Path("/etc/muster/muster.toml")
STANDBY = SETTINGS.with_name("standby")
"""While this file exists, the services do not start: a move has not been committed yet."""
_UNITS = Path("/etc/systemd/system")


def has_agent(units: Path = _UNITS) -> bool:
    """Whether systemd runs the agent here."""
    return (units / "muster-agent.service").exists()


def addresses(units: Path = _UNITS) -> frozenset[str]:
    """This computer's addresses if it is a control node; else none."""
    if not (units / "muster.target").exists():
        return frozenset()
    return own_addresses()


def own_member(members: Sequence[Machine]) -> Machine | None:
    """Find this host among the members; None unless it is a control node with an agent."""
    own = addresses() if has_agent() else ()
    return next((machine for machine in members if machine.address in own), None)


def own_machine(fleet: Sequence[Machine]) -> Machine | None:
    """Find this control node by its name, since a replacement may have another address."""
    name = socket.gethostname() if addresses() else None
    return next((machine for machine in fleet if machine.name == name), None)


def folders(settings: Settings) -> dict[str, str]:
    """The folders that a control node's agent needs, by short name."""
    return {
        "product": str(CHECKOUT),
        "settings": str(SETTINGS.parent),
        "home": str(settings.home),
        "cache": str(settings.cache_dir),
    }
