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
    lines = [f"- {m.name}: {pc_line(m)}{_looked_at(m, language)}" for m in machines[:_SHOWN]]
    more = len(machines) - _SHOWN
    lines += [translate("list-more", language, count=more)] if more > 0 else []
    return "\n".join(lines)


def _looked_at(machine: Machine, language: str) -> str:
    return f", {translate('pc-part-inspected', language)}" if machine.inspected_at else ""


def disk_line(disk: Disk, language: str = "en") -> str:
    """Describe a disk: model, serial number, size, device name and contents."""

    def part(key: str, value: object = "") -> str:
        return translate(f"pc-part-{key}", language, value=value)

    kinds = [p.filesystem or p.label for p in disk.partitions] or [disk.filesystem]
    on_it = ", ".join(kind for kind in kinds if kind)
    parts = [
        disk.model or part("disk"),
        part("serial", disk.serial) if disk.serial else part("no-serial"),
        # In decimal units, as on its label.
        part("no-size") if disk.size_bytes is None else f"{disk.size_bytes / _GB:.0f} GB",
        disk.name,
        part("contents", on_it) if on_it else "",
        part("health", disk.health) if disk.health else "",
        part("unfit", disk.unfit) if disk.unfit else "",
    ]
    return one_line(", ".join(filter(None, parts)), 2 * _LONGEST)


def inspection_text(machine: Machine, inspection: Inspection, language: str = "en") -> str:
    """What the last inspection of a machine found."""
    if inspection.at is None or inspection.facts is None:
        return translate("pc-not-inspected", language, machine=machine.name)
    facts, day = inspection.facts, inspection.at.date()
    head = Text("pc-inspected", machine=machine.name, day=day, parts=_parts(facts, language))
    disks = [disk_line(disk, language) for disk in facts.disks]
    return "\n- ".join([head.to(language), *(disks or [translate("pc-part-no-disk", language)])])


def _parts(facts: Hardware, language: str) -> str:
    size = round((facts.memory_bytes or 0) / _GIB, 1)
    memory = translate("pc-part-memory", language, value=size) if size else ""
    cores = translate("pc-part-cores", language, value=facts.cores) if facts.cores else ""
    parts = [facts.product, facts.cpu_model, cores, memory, facts.firmware]
    return one_line(", ".join(filter(None, parts))) or translate("pc-part-nothing", language)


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
    disk = (
        disk_line(chosen, language)
        if chosen
        else Text("install-disk-unseen", selector=selector.words)
    )
    others = [d for d in facts.disks if d is not chosen] if facts and chosen else []
    lines = [Text(key, machine=machine.name, pc=pc_line(machine), name=name)]
    if machine.state not in _EMPTY:
        lines.append(Text("install-in-use", machine=machine.name, state=machine.state.value))
    lines.append(Text("install-disk", disk=disk))
    lines += [Text("install-disk-kept", disk=disk_line(other, language)) for other in others]
    lines.append(Text("install-begins", minutes=minutes))
    return "\n".join(line.to(language) for line in lines)


def diagnosis_text(diagnosis: Diagnosis, language: str = "en") -> str:
    """Format a PC's boot diagnosis: each finding with its evidence and remedy."""
    lines = [
        translate(
            "pc-diagnosis", language, machine=diagnosis.machine, count=len(diagnosis.findings)
        )
    ]
    for finding in diagnosis.findings:
        lines.append(f"- {one_line(finding.what)}")
        for key, text in (("pc-evidence", finding.evidence), ("pc-remedy", finding.remedy)):
            lines += [f"  {translate(key, language, text=one_line(text))}"] if text else []
    return "\n".join(lines)
