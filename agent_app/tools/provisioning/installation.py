"""Tools to list, inspect, install and diagnose PCs that boot from the network."""

import re
from collections.abc import Sequence
from functools import partial
from typing import Any

from pydantic import ValidationError

from agent_app.approvals.tool import MACHINE, THIS_MACHINE, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.machines.operations import examined, preview_of, submitted
from agent_app.tools.provisioning.installation_text import (
    diagnosis_text,
    inspection_text,
    waiting_text,
)
from catalogue.machines import installations
from catalogue.operation import Risk
from catalogue.requests import title
from catalogue.schemas import ACCEPTANCE
from clients.muster_api import MusterApi, chosen_machine
from fleet.base.messages import either, localized, translate
from fleet.base.names import check_name
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from fleet.machines.hardware import Disk, Hardware
from fleet.machines.installation.disk_choice import fingerprint
from fleet.machines.records import DiskSelector, Machine
from fleet.machines.states import MachineState
from standalone.base.errors import MusterError

NEW = "(new)"
"""The `machine` value that selects the only PC awaiting approval."""

SMALLEST = "smallest"
_MAC = re.compile(r"(?:[0-9a-f]{2}[:-]){5}[0-9a-f]{2}", re.IGNORECASE)
_MACHINE = MACHINE | {"description": f"The machine's name or id; {NEW} for the only PC that waits."}
_THIS_PC = THIS_MACHINE | {"machine": _MACHINE}
_DISK = {
    "type": "string",
    "minLength": 1,
    "maxLength": 128,
    "default": SMALLEST,
    "description": f"Serial number or by-id name of the disk to be wiped, or {SMALLEST!r}.",
}
DISKS_SEEN = {"type": "string", "maxLength": 64, "description": "Leave this out: it is filled in."}
"""The schema of the fingerprint of the disks that were shown."""
_INSTALLATION = _THIS_PC | {
    "disk": _DISK,
    "name": {"type": "string", "minLength": 1, "maxLength": 63},
    "disk_by": {"enum": ["serial", "id", SMALLEST]},
    "disks_seen": DISKS_SEEN,
}


class InstallationTools(ToolSet):
    def __init__(self, api: MusterApi, settings: Settings) -> None:
        self._api = api
        self._minutes = settings.grant_life // 60

    async def _settle(self, given: Arguments) -> Arguments:
        machine = check_has_booted(await self._meant(given))
        named = {"machine": machine.id}
        return (await examined(self._api, installations.inspect_machine, named)).exact

    async def _settle_install(self, given: Arguments) -> Arguments:
        machine = check_has_booted(await self._meant(given))
        facts = (await self._api.inspection(machine.id)).facts
        selector = settled_disk(machine.name, given["disk"], given.get("disk_by"), facts)
        if (name := given.get("name")) is not None:
            check_name(name)
        chosen = {"disk": selector.value or SMALLEST, "disk_by": selector.by}
        if facts is not None:
            chosen["disks_seen"] = same_disks(machine.name, given, fingerprint(facts))
        named = {**given, "machine": machine.name, "machine_id": machine.id} | chosen
        return (await examined(self._api, installations.approve_install, named)).exact

    async def _preview_inspection(self, given: Arguments) -> Preview:
        return preview_of(await examined(self._api, installations.inspect_machine, given))

    async def _preview_install(self, given: Arguments) -> Preview:
        return preview_of(await examined(self._api, installations.approve_install, given))

    async def _meant(self, given: Arguments) -> Machine:
        known = await self._api.machines()
        return resolve_machine(given["machine"], given.get("machine_id"), known)

    @tool()
    async def waiting_pcs(self, _: Arguments, caller: Caller) -> ToolResult:
        """The PCs that have booted from the network and wait for a decision."""
        waiting = waiting_among(await self._api.machines())
        pcs = await self._api.new_pcs()
        rows = [{"name": m.name, "mac": m.mac, "firmware": m.firmware} for m in waiting]
        text = waiting_text(waiting, caller.language, pcs)
        untrusted = bool(waiting or pcs)
        return ToolResult(ok=True, text=text, data={"machines": rows}, untrusted=untrusted)

    @tool(takes({"machine": _MACHINE}, "machine"))
    async def inspection(self, given: Arguments, caller: Caller) -> ToolResult:
        """What a PC is made of: processor, memory and disks, as its last inspection found them."""
        machine = await self._meant(given)
        found = await self._api.inspection(machine.id)
        text = inspection_text(machine, found, caller.language)
        return ToolResult(
            ok=found.facts is not None,
            text=text,
            data=found.model_dump(mode="json"),
            untrusted=found.facts is not None,
        )

    @tool(takes({"machine": _MACHINE}, "machine"))
    async def doctor(self, given: Arguments, caller: Caller) -> ToolResult:
        """Why a PC did not boot or is not ready, from what the servers saw."""
        name = given["machine"].strip()
        # A PC that never got as far as the registry is known by its MAC alone.
        who = name.lower().replace("-", ":") if _MAC.fullmatch(name) else ""
        machine = None if who else await self._meant(given)
        found = await self._api.diagnosis(machine.id if machine else who)
        text = diagnosis_text(found, caller.language)
        if machine and machine.booted_at and machine.state is not MachineState.READY:
            status = await self._api.install_status(machine.id)
            text = f"{one_line(status.said(caller.language), 600)}\n{text}"
        return ToolResult(ok=True, text=text, data=found.model_dump(mode="json"), untrusted=True)

    @tool(
        takes(_THIS_PC, "machine"),
        Risk.WRITE,
        settle=_settle,
        preview=_preview_inspection,
        titled=partial(title, installations.inspect_machine),
    )
    async def inspect_machine(self, given: Arguments, caller: Caller) -> ToolResult:
        """Let a PC's next boot from the network report its parts. Nothing is written to its
        disks.
        """
        machine = await self._meant(given)
        grant = await self._api.approve_inspection(machine.id)
        return ToolResult(
            ok=True,
            text=translate(
                "pc-may-inspect", caller.language, machine=machine.name, minutes=self._minutes
            ),
            data={"grant": grant.id},
        )

    @tool(
        takes(_INSTALLATION | ACCEPTANCE, "machine"),
        Risk.DESTRUCTIVE,
        challenge=lambda given: given["machine"],
        settle=_settle_install,
        preview=_preview_install,
        titled=partial(title, installations.approve_install),
    )
    async def approve_install(self, given: Arguments, caller: Caller) -> ToolResult:
        """Install Debian on a PC at its next boot from the network. Everything on the disk is lost.
        `name` is the machine's new name.
        """
        await submitted(self._api, installations.approve_install, given, caller.language)
        text = (await self._api.install_status(given["machine_id"])).said(caller.language)
        return ToolResult(ok=True, text=text, data={"machine": given.get("name", given["machine"])})


def same_disks(name: str, given: Arguments, now: str) -> str:
    """Return the disks' fingerprint. Raises ToolRefused if the arguments have another. Pure."""
    if given.get("disks_seen", now) != now:
        raise localized(ToolRefused, "installs-changed", machine=name)
    return now


def waiting_among(machines: Sequence[Machine]) -> list[Machine]:
    """The discovered machines that are waiting for approval. Pure."""
    return [m for m in machines if m.state is MachineState.DISCOVERED]


def resolve_machine(name: str, known_as: str | None, known: Sequence[Machine]) -> Machine:
    """Find a machine by name or id, or for NEW the only one awaiting approval. Pure.

    Raises ToolFailed unless exactly one matches, and ToolRefused if `known_as` is given and differs
    from that machine's id.
    """
    if name == NEW:
        waiting = waiting_among(known)
        if len(waiting) != 1:
            names = either([m.name for m in waiting[:10]])
            raise localized(ToolFailed, "pc-which", count=len(waiting), names=names)
        return waiting[0]
    machine = chosen_machine(name, known)
    if known_as not in {None, machine.id}:
        raise localized(ToolRefused, "pc-name-reused", machine=machine.name)
    return machine


def check_has_booted(machine: Machine) -> Machine:
    """Return the machine if it has a network boot identity; otherwise raise ToolRefused. Pure."""
    if machine.mac is None or machine.smbios_uuid is None:
        raise localized(ToolRefused, "pc-never-booted", machine=machine.name)
    return machine


def settled_disk(name: str, disk: str, by: str | None, facts: Hardware | None) -> DiskSelector:
    """Resolve a disk selector. After an inspection, "smallest" becomes a specific disk. Pure.

    Raises ToolRefused if the disk is unknown, unsuitable or ambiguous.
    """
    if facts is not None and SMALLEST in {disk, by}:
        return _named(name, _smallest(name, facts))
    if disk == SMALLEST:
        return DiskSelector(by="smallest")
    try:
        tried = [DiskSelector(by=b, value=disk) for b in ("serial", "id") if by in {None, b}]
    except ValidationError as error:
        raise _no_disk(name, "invalid", disk) from error
    if facts is None:
        return tried[0]
    for selector in tried:
        found = [d for d in facts.disks if selector.names(d)]
        if len(found) == 1 and not found[0].unfit:
            return selector
        if found:
            raise _no_disk(name, "unfit" if len(found) == 1 else "several", disk)
    raise _no_disk(name, "unseen", disk)


def _smallest(name: str, facts: Hardware) -> Disk:
    fit = [d for d in facts.disks if not d.removable and not d.unfit and d.size_bytes]
    fit.sort(key=lambda d: d.size_bytes or 0)
    if not fit:
        raise _no_disk(name, "none")
    if len(fit) > 1 and fit[0].size_bytes == fit[1].size_bytes:
        raise _no_disk(name, "tie")
    return fit[0]


def _named(name: str, disk: Disk) -> DiskSelector:
    names: list[tuple[Any, str]] = [("serial", (disk.serial or "").strip())]
    names += [("id", by_id) for by_id in disk.by_id]
    for by, value in names:
        try:
            return DiskSelector(by=by, value=value)
        except ValidationError:
            continue
    raise _no_disk(name, "nameless")


def _no_disk(name: str, why: str, disk: str = "") -> MusterError:
    # What a PC says of its disks is untrusted, and an error is read as ours.
    return localized(ToolRefused, "pc-disk", machine=name, why=why, disk=repr(one_line(disk, 60)))
