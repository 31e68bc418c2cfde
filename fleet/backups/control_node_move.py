"""The record of a move from `muster up` to a control node. No backup includes it.

A move has one commit point, on the new control node: it leaves its standby. While the record says
`committing`, only that machine knows whether this has happened.
"""

from pathlib import Path
from typing import Literal

from fleet.backups.contents import work_folder
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.reading import read_json
from fleet.machines.records import Machine
from standalone.base.atomic_files import atomic_write

FLOW = "move-control-node"
Phase = Literal["prepared", "copying", "committing", "moved", "failed"]


class Move(Frozen):
    """A move whose machine the flow run `run` has prepared."""

    machine: Machine
    run: str
    phase: Phase = "prepared"
    failure: str = ""

    @property
    def command(self) -> str:
        return f"muster control-node move {self.machine.name}"


def page_url(machine: Machine) -> str:
    """Where a control node serves its page."""
    return f"https://{machine.address}/agent/"


def path(settings: Settings) -> Path:
    return work_folder(settings) / "move.json"


def read(settings: Settings) -> Move | None:
    """Raises DamagedFile: the move may have been committed."""
    return read_json(settings.home, path(settings), Move)


def write(settings: Settings, move: Move, phase: Phase, failure: str = "") -> Move:
    """Store the move in this phase, durably."""
    changed = move.model_copy(update={"phase": phase, "failure": failure})
    path(settings).parent.mkdir(mode=0o700, exist_ok=True)
    atomic_write(path(settings), changed.model_dump_json(), 0o600)
    return changed
