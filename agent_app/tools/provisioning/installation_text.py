"""Format PCs, disks and boot diagnoses for the chat. Pure.

Values reported by a PC are untrusted, and are reduced to plain lines.
"""

from collections.abc import Sequence

from agent_app.plain_text import one_line
from clients.muster_api import Diagnosis, Inspection
from fleet.hardware import Disk, Hardware
from fleet.messages import Text, translate
from fleet.models import DiskSelector, Machine
from fleet.states import MachineState

_LONGEST = 120
_GIB, _GB = 1024**3, 10**9
_SHOWN = 40
# States in which nothing runs on a machine yet.
_EMPTY = frozenset({MachineState.DISCOVERED, MachineState.APPROVED, MachineState.INSTALLING})


def pc_line(machine: Machine) -> str:
    """Describe a PC by the values that its firmware reported."""
    made = " ".join(part for part in (machine.vendor, machine.product) if part)
    parts = [made or "a PC", f"MAC {machine.mac}" if machine.mac else "", machine.firmware or ""]
    return one_line(", ".join(part for part in parts if part), _LONGEST)


def waiting_text(machines: Sequence[Machine], language: str = "en") -> str:
    """List the PCs that await an operator's decision."""
    if not machines:
        return translate("pcs-none-waiting", language)
    lines = [f"- {m.name}: {pc_line(m)}{_looked_at(m)}" for m in machines[:_SHOWN]]
    more = len(machines) - _SHOWN
    lines += [translate("list-more", language, count=more)] if more > 0 else []
    return "\n".join(lines)


def _looked_at(machine: Machine) -> str:
    return f", inspected {machine.inspected_at:%F %H:%M}Z" if machine.inspected_at else ""


def disk_line(disk: Disk) -> str:
    """Describe a disk: model, serial number, size, device name and contents."""
    kinds = [p.filesystem or p.label for p in disk.partitions] or [disk.filesystem]
    on_it = ", ".join(kind for kind in kinds if kind)
    parts = [
        disk.model or "a disk",
        f"serial {disk.serial}" if disk.serial else "without a serial number",
        size_text(disk.size_bytes),
        disk.name,
        f"on it now: {on_it}" if on_it else "",
        f"health: {disk.health}" if disk.health else "",
        f"UNFIT: {disk.unfit}" if disk.unfit else "",
    ]
    return one_line(", ".join(part for part in parts if part), 2 * _LONGEST)


def size_text(size: int | None) -> str:
    """Format a disk's size in decimal units, as on its label."""
    return "of unknown size" if size is None else f"{size / _GB:.0f} GB"


def inspection_text(machine: Machine, inspection: Inspection) -> str:
    """What the last inspection of a machine found."""
    if inspection.at is None or inspection.facts is None:
        return f"{machine.name} was not inspected yet. Say “inspect {machine.name}”."
    facts = inspection.facts
    lines = [f"{machine.name} was inspected {inspection.at:%F %H:%M}Z: {_parts(facts)}"]
    lines += [f"- {disk_line(disk)}" for disk in facts.disks] or ["- no disk was seen"]
    return "\n".join(lines)


def _parts(facts: Hardware) -> str:
    memory = f"{facts.memory_bytes / _GIB:.1f} GiB of memory" if facts.memory_bytes else ""
    cores = f"{facts.cores} cores" if facts.cores else ""
    parts = [facts.product, facts.cpu_model, cores, memory, facts.firmware]
    return one_line(", ".join(part for part in parts if part) or "nothing is known")


def inspection_plan(machine: Machine, minutes: int, language: str = "en") -> str:
    """Return the approval preview for an inspection."""
    return translate(
        "inspection-plan", language, machine=machine.name, pc=pc_line(machine), minutes=minutes
    )


def install_plan(
    machine: Machine,
    selector: DiskSelector,
    facts: Hardware | None,
    minutes: int,
    name: str | None,
    language: str = "en",
) -> str:
    """Return the approval preview for an installation, including the data it destroys."""
    key = "install-plan-renamed" if name else "install-plan"
    chosen = next((d for d in facts.disks if selector.names(d)), None) if facts else None
    disk = disk_line(chosen) if chosen else Text("install-disk-unseen", selector=selector.words)
    others = [d for d in facts.disks if d is not chosen] if facts and chosen else []
    lines = [Text(key, machine=machine.name, pc=pc_line(machine), name=name)]
    if machine.state not in _EMPTY:
        lines.append(Text("install-in-use", machine=machine.name, state=machine.state.value))
    lines.append(Text("install-disk", disk=disk))
    lines += [Text("install-disk-kept", disk=disk_line(other)) for other in others]
    lines.append(Text("install-begins", minutes=minutes))
    return "\n".join(line.to(language) for line in lines)


def diagnosis_text(diagnosis: Diagnosis) -> str:
    """Format a PC's boot diagnosis: each finding with its evidence and remedy."""
    lines: list[str] = []
    for finding in diagnosis.findings:
        lines.append(f"- {one_line(finding.what)}")
        lines += [f"  seen: {one_line(finding.evidence)}"] if finding.evidence else []
        lines += [f"  do: {one_line(finding.remedy)}"] if finding.remedy else []
    return "\n".join(
        [f"{diagnosis.machine}:", *(lines or ["- nothing is wrong that is seen here"])]
    )
