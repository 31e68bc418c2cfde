"""Format PCs, disks and boot diagnoses for the chat. Pure.

Values reported by a PC are untrusted, and are reduced to plain lines.
"""

from collections.abc import Sequence

from clients.muster_api import Diagnosis, Inspection
from fleet.base.messages import Text, translate
from fleet.base.plain_text import one_line
from fleet.machines.hardware import Hardware
from fleet.machines.install_plans import disk_line, pc_line
from fleet.machines.installation.disk_choice import NewPc
from fleet.machines.records import Machine

_LONGEST = 120
_GIB = 1024**3
_SHOWN = 40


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
