"""What a machine disturbs when it leaves without a drain. Call these from a thread."""

import asyncio

from catalogue.disturbance import Disturbance
from clients.cluster.connection import present
from fleet.cluster.servers import LABEL, members
from fleet.messages import Text
from fleet.models import Machine
from fleet.settings import Settings


def retirement(settings: Settings, machine: Machine) -> Disturbance:
    """It is only taken out of the registry. `cluster retire` drains a member first."""
    return Disturbance(stops=_agents(settings, machine), retires=True, machine=machine.name)


def retirement_preview(machine: Machine, *, drains: bool) -> Text:
    way = ("drained" if drains else "undrained") if LABEL in machine.labels else "outside"
    address = machine.address or Text("member-no-address")
    return Text("member-remove-plan", machine=machine.name, address=address, way=way)


def reinstallation(settings: Settings, machine: Machine) -> Disturbance:
    """One of its disks is erased, but never the data disk."""
    return Disturbance(stops=_agents(settings, machine), wipes=True, machine=machine.name)


def _agents(settings: Settings, machine: Machine) -> tuple[str, ...]:
    """The cluster already does without a member that does not answer."""
    return ("consul", "nomad") if asyncio.run(present(settings, members([machine]))) else ()
