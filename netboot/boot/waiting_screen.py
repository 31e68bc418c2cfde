"""What a waiting PC shows on its screen. Pure."""

from fleet.models import Machine
from fleet.states import MachineState

_APPROVE = (
    "To install Debian on it, approve it in Mission Control, or run:\n"
    "    muster machine approve --waiting\n"
    "It then goes on by itself."
)
_UNTOUCHED = "Nothing is written to its disks without that approval."
_WHY = {
    MachineState.INSTALLING: "Its last installation did not finish.",
    MachineState.FAILED: "Something went wrong last time; Mission Control says what.",
}
NO_ROOM = "Too many PCs are waiting for an approval. This one goes on asking."


def waits(machine: Machine) -> str:
    """The screen of a PC without an approval."""
    why = _WHY.get(machine.state, "")
    if machine.state is MachineState.INSTALLED or machine.can_be_managed:
        why = "It already has a system. To start that, remove the stick and restart the PC."
    return "\n\n".join(filter(None, (f"This PC is {machine.name}.", why, _APPROVE, _UNTOUCHED)))


def cannot_start(machine: Machine, why: str) -> str:
    """The screen of an approved PC whose installation cannot begin."""
    return f"This PC is {machine.name}. It is approved, but cannot be installed yet:\n\n{why}"


def installs(machine: Machine) -> str:
    """The last screen before the installer."""
    return (
        f"This PC is {machine.name}, and it is approved. Debian is being installed.\n"
        "There is nothing more to do here: it restarts by itself, and the stick may stay in."
    )
