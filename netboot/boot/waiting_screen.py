"""What a waiting PC shows on its screen. Pure."""

import textwrap
from collections.abc import Sequence

from fleet.base.messages import Text
from fleet.machines import firmware_setup
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

_APPROVE = (
    "To install Debian on it, approve it in Mission Control, or run:\n"
    "    muster machine approve --waiting\n"
    "It then goes on by itself. Nothing is written to its disks without approval."
)
# What the script's heading leaves of the smallest screen.
_COLUMNS, _LINES = 79, 20
_GAVE_UP = "the installer gave up: "
_WHY = {
    MachineState.INSTALLING: "Its last installation did not finish.",
    MachineState.FAILED: "Something went wrong last time; Mission Control says what.",
}
NO_ROOM = "Too many PCs are waiting for an approval. This one goes on asking."


def waits(machine: Machine, warnings: Sequence[Text] = ()) -> str:
    """The screen of a PC without an approval. The checklist gives way to its problems."""
    why = _WHY.get(machine.state, "")
    if machine.state is MachineState.INSTALLED or machine.can_be_managed:
        why = "It already has a system. To start that, remove the stick and restart the PC."
    # Anybody may ask for this screen, so it has no other reason than the PC's own.
    if machine.state is MachineState.FAILED and (reason := machine.reason or "").startswith(
        _GAVE_UP
    ):
        why = f"Its last installation failed: {reason.removeprefix(_GAVE_UP)}"
    notes = filter(None, (why, *(each.to("en") for each in warnings)))
    wrapped = (textwrap.fill(note, _COLUMNS, max_lines=6) for note in notes)
    text = "\n\n".join((f"This PC is {machine.name}.", *wrapped, _APPROVE))
    whole = f"{text}\n\n{firmware_setup.checklist()}"
    return whole if whole.count("\n") < _LINES else text


def cannot_start(machine: Machine, why: str) -> str:
    """The screen of an approved PC whose installation cannot begin."""
    return f"This PC is {machine.name}. It is approved, but cannot be installed yet:\n\n{why}"


def installs(machine: Machine) -> str:
    """The last screen before the installer."""
    return (
        f"This PC is {machine.name}, and it is approved. Debian is being installed.\n"
        "There is nothing more to do here: it restarts by itself, and the stick may stay in."
    )
