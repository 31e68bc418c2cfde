"""Find the control node among the machines."""

import socket
from collections.abc import Sequence

from fleet.home import control_node
from fleet.machines.records import Machine


def own_member(members: Sequence[Machine]) -> Machine | None:
    """Find this host among the members; None unless it is a control node with an agent."""
    own = control_node.addresses() if control_node.has_agent() else ()
    return next((machine for machine in members if machine.address in own), None)


def own_machine(fleet: Sequence[Machine]) -> Machine | None:
    """Find this control node by its name, since a replacement may have another address."""
    name = socket.gethostname() if control_node.addresses() else None
    return next((machine for machine in fleet if machine.name == name), None)
