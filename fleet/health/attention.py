"""List everything that needs an operator's attention. Pure."""

from collections.abc import Mapping, Sequence

from fleet import todo
from fleet.health.alerts import APPROVAL, REMEDIES, is_own
from fleet.health.models import MachineHealth
from fleet.models import Frozen
from fleet.states import MachineState


class Item(Frozen):
    """An issue. `kind` is a key of REMEDIES, "todo", "approval", "failed" or "unknown"."""

    kind: str
    machine: str | None
    text: str
    remedy: str = ""


def needing_attention(
    fleet: Sequence[MachineHealth],
    entries: Sequence[todo.Listed],
    *,
    is_monitored: bool,
    backups: Mapping[str, str] | None = None,
) -> list[Item]:
    """Problems of health and `backups`, open TODO.md entries, failed machines, missing checks."""
    items = [
        Item(kind=p.kind, machine=m.name, text=p.text, remedy=REMEDIES[p.kind].format(m.name))
        for m in fleet
        for p in m.health.problems
    ]
    for kind, text in (backups or {}).items():
        items.append(Item(kind=kind, machine=None, text=text, remedy=REMEDIES[kind]))
    for entry in (each for each in entries if each.open):
        name = None if entry.machine == todo.SEVERAL else entry.machine
        if entry.flow.startswith(APPROVAL):
            items.append(Item(kind="approval", machine=name, text=entry.summary))
        elif not is_own(entry):
            remedy = "See: muster todo"
            items.append(Item(kind="todo", machine=name, text=entry.summary, remedy=remedy))
    explained = {item.machine for item in items if item.kind == "todo"}
    for machine in fleet:
        if machine.state is MachineState.FAILED and machine.name not in explained:
            text, remedy = "setup failed", f"See: muster machine show {machine.name}"
            items.append(Item(kind="failed", machine=machine.name, text=text, remedy=remedy))
    unknown = sum(m.state is MachineState.READY and m.health.status == "unknown" for m in fleet)
    if unknown and is_monitored:
        text = f"No recent health check for {unknown} of the machines"
        remedy = "If this lasts a minute, check that Muster is running."
        items.insert(0, Item(kind="unknown", machine=None, text=text, remedy=remedy))
    return items
