"""The previews of inspections and installations. Pure.

Values reported by a PC are untrusted, and are reduced to plain lines.
"""

from collections.abc import Sequence

from fleet.base.messages import Text, translate
from fleet.base.plain_text import one_line
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.installation.disk_choice import DiskChoice, NewPc
from fleet.machines.records import DiskSelector, Machine
from fleet.machines.registry.grant_rules import resolve_disk
from fleet.machines.states import MachineState

_LONGEST = 120
_GB = 10**9
# States in which nothing runs on a machine yet.
_EMPTY = frozenset({MachineState.DISCOVERED, MachineState.APPROVED, MachineState.INSTALLING})


def pc_line(machine: Machine) -> str:
    """Describe a PC by the values that its firmware reported."""
    made = " ".join(part for part in (machine.vendor, machine.product) if part)
    parts = [made or "a PC", f"MAC {machine.mac}" if machine.mac else "", machine.firmware or ""]
    return one_line(", ".join(part for part in parts if part), _LONGEST)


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
    chosen = resolve_disk(selector, facts)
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
