"""The tool that approves the installation of several new PCs with one confirmation."""

from collections.abc import Sequence
from functools import partial

from agent_app.approvals.tool import FILLED_IN, THIS_MACHINE, Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.machines.operations import examined, preview_of, submitted
from agent_app.tools.provisioning.installation import DISKS_SEEN, resolve_machine, same_disks
from catalogue.machines.installations import approve_installs
from catalogue.operation import Risk
from catalogue.requests import title
from catalogue.schemas import ACCEPTANCE
from clients.muster_api import MusterApi
from fleet.base.messages import LANGUAGES, localized
from fleet.base.names import check_name
from fleet.base.plain_text import one_line
from fleet.home.settings import Settings
from fleet.machines.install_plans import installs_plan
from fleet.machines.installation.disk_choice import DiskChoice, InstallRequest, NewPc
from fleet.machines.records import Machine

Chosen = tuple[NewPc, DiskChoice, str | None]

_PC = THIS_MACHINE | {
    "disk": {"type": "string", "maxLength": 128, "description": "Its serial number or id."},
    "name": {"type": "string", "minLength": 1, "maxLength": 63},
    "disks_seen": DISKS_SEEN,
}
_PCS = {"type": "array", "minItems": 1, "maxItems": 50, "items": takes(_PC, "machine", "disk")}


def _for_entry(chosen: Sequence[Chosen]) -> dict[str, object]:
    requests = (
        InstallRequest(
            machine=pc.machine.id, disk=choice.selector, disks_seen=pc.disks_seen or "", name=name
        )
        for pc, choice, name in chosen
    )
    return {"pcs": [each.model_dump(mode="json") for each in requests]}


class NewPcTools(ToolSet):
    def __init__(self, api: MusterApi, settings: Settings) -> None:
        self._api, self._settings = api, settings

    async def _settle(self, given: Arguments) -> Arguments:
        known = await self._api.machines()
        chosen = choose(given["pcs"], known, await self._api.new_pcs())
        # A longer preview would be cut, and hide a disk that is erased.
        longest = max(len(installs_plan(chosen, 1000, each).encode()) for each in LANGUAGES)
        if longest > self._settings.tool_output_limit:
            raise localized(ToolRefused, "installs-too-many", count=len(chosen))
        request = await examined(self._api, approve_installs, _for_entry(chosen))
        pcs = [
            {
                "machine": pc.machine.name,
                "machine_id": pc.machine.id,
                "disk": choice.selector.value,
                "disks_seen": pc.disks_seen,
            }
            | ({"name": name} if name else {})
            for pc, choice, name in chosen
        ]
        return request.exact | {"pcs": pcs}

    async def _chosen(self, given: Arguments) -> list[Chosen]:
        return choose(given["pcs"], await self._api.machines(), await self._api.new_pcs())

    async def _preview(self, given: Arguments) -> Preview:
        return preview_of(
            await examined(self._api, approve_installs, _for_entry(await self._chosen(given)))
        )

    @tool(
        takes({"pcs": _PCS, "machines": FILLED_IN} | ACCEPTANCE, "pcs"),
        Risk.DESTRUCTIVE,
        challenge=approve_installs.challenge,
        titled=partial(title, approve_installs),
        settle=_settle,
        preview=_preview,
    )
    async def approve_installs(self, given: Arguments, caller: Caller) -> ToolResult:
        """Install Debian on several new PCs. Everything on each named disk is lost."""
        chosen = await self._chosen(given)
        await submitted(
            self._api, approve_installs, {**given, **_for_entry(chosen)}, caller.language
        )
        statuses = [await self._api.install_status(pc.machine.id) for pc, _, _ in chosen]
        lines = [each.said(caller.language) for each in statuses]
        data = {"machines": [name or pc.machine.name for pc, _, name in chosen]}
        return ToolResult(ok=True, text="\n".join(lines), data=data)


def choose(
    entries: Sequence[Arguments], known: Sequence[Machine], pcs: Sequence[NewPc]
) -> list[Chosen]:
    """Resolve each entry to a new PC, one of its offered disks, and its new name. Pure.

    Raises ToolRefused, NotFound or InvalidName.
    """
    chosen = [_choose_one(entry, known, pcs) for entry in entries]
    names = [pc.machine.name for pc, _, _ in chosen]
    names += [name for pc, _, name in chosen if name and name != pc.machine.name]
    if twice := next((name for name in names if names.count(name) > 1), None):
        raise localized(ToolRefused, "installs-twice", name=twice)
    return chosen


def _choose_one(entry: Arguments, known: Sequence[Machine], pcs: Sequence[NewPc]) -> Chosen:
    machine = resolve_machine(entry["machine"], entry.get("machine_id"), known)
    pc = next((each for each in pcs if each.machine.id == machine.id), None)
    if pc is None or not pc.status.can_approve:
        raise localized(ToolRefused, "installs-not-new", machine=machine.name)
    same_disks(machine.name, entry, pc.disks_seen or "")
    found = [
        each for each in pc.choices if entry["disk"] in {each.selector.value, *each.disk.by_id}
    ]
    if len(found) != 1:
        disk = repr(one_line(entry["disk"], 60))
        raise localized(ToolRefused, "installs-not-offered", machine=machine.name, disk=disk)
    name = check_name(entry["name"]) if "name" in entry else None
    if any(other.name == name and other.id != machine.id for other in known):
        raise localized(ToolRefused, "machine-exists", name=name)
    return pc, found[0], name
