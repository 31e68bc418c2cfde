"""Format PCs, disks and boot diagnoses for the chat. Pure.

Values reported by a PC are untrusted, and are reduced to plain lines.
"""

from collections.abc import Sequence

from agent_app.plain_text import one_line
from clients.muster_api import Diagnosis, Inspection
from fleet.disk_choice import DiskChoice, NewPc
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


def waiting_text(
    machines: Sequence[Machine], language: str = "en", pcs: Sequence[NewPc] = ()
) -> str:
    """List the PCs that await an operator's decision, then the other `pcs` with their progress."""
    known = {pc.machine.id: pc for pc in pcs}
    entries = [_waiting_entry(m, known.pop(m.id, None), language) for m in machines]
    entries += [f"- {one_line(pc.status.said(language), 5 * _LONGEST)}" for pc in known.values()]
    lines = [] if machines else [translate("pcs-none-waiting", language)]
    lines += entries[:_SHOWN]
    more = len(entries) - _SHOWN
    lines += [translate("list-more", language, count=more)] if more > 0 else []
    return "\n".join(lines)


def _waiting_entry(machine: Machine, pc: NewPc | None, language: str) -> str:
    lines = [f"- {machine.name}: {pc_line(machine)}"]
    if pc is not None:
        lines += [f"  - {disk_line(choice.disk, language)}" for choice in pc.choices]
        lines.append(f"  - {pc.status.said(language)}")
    return "\n".join(lines)


def disk_line(disk: Disk, language: str = "en") -> str:
    """Describe a disk: model, serial number, size, device name and contents."""

    def part(key: str, value: object = "") -> str:
        return translate(f"pc-part-{key}", language, value=value)

    kinds = [" ".join(filter(None, (p.label, p.filesystem))) or "?" for p in disk.partitions]
    on_it = ", ".join(kinds) or disk.filesystem
    parts = [
        # First, so that shortening the line cannot drop it.
        part("failing") if disk.health == "failing" else "",
        disk.model or part("disk"),
        part("serial", disk.serial) if disk.serial else part("no-serial"),
        disk.by_id[0] if disk.by_id and not disk.serial else "",
        # In decimal units, as on its label.
        part("no-size") if disk.size_bytes is None else f"{disk.size_bytes / _GB:.0f} GB",
        disk.name,
        part("contents", on_it) if on_it else "",
        part("health", disk.health) if disk.health and disk.health != "failing" else "",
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
    minutes: int | None,
    name: str | None,
    language: str = "en",
) -> str:
    """Return the approval preview for an installation, including the data it destroys.

    `minutes` is how long the approval is valid, or None if the PC is waiting for it.
    """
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
    lines.append(_begins(minutes))
    return "\n".join(line.to(language) for line in lines)


def installs_plan(
    chosen: Sequence[tuple[NewPc, DiskChoice, str | None]], minutes: int, language: str = "en"
) -> str:
    """Return the approval preview for several PCs, each with its disk and its new name."""
    blocks = [[Text("installs-lost", count=len(chosen))]]
    for pc, choice, name in chosen:
        machine, key = pc.machine, "installs-pc-renamed" if name else "installs-pc"
        others = [*(each.disk for each in pc.choices if each != choice), *pc.kept]
        blocks.append(
            [
                Text(key, machine=machine.name, pc=pc_line(machine), name=name),
                Text("installs-erased", disk=disk_line(choice.disk, language)),
                *(Text("install-disk-kept", disk=disk_line(disk, language)) for disk in others),
                _begins(None if pc.status.is_waiting else minutes),
            ]
        )
    return "\n\n".join("\n".join(line.to(language) for line in block) for block in blocks)


def _begins(minutes: int | None) -> Text:
    if minutes is None:
        return Text("install-begins-now")
    return Text("install-begins", minutes=minutes)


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
