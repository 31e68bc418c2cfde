"""Cluster membership tools: explain how a PC joins, add a machine, and remove one."""

from collections.abc import Sequence

from agent_app.approvals.tool import MACHINE, THIS_MACHINE, Arguments, ToolSet, takes, titled, tool
from agent_app.errors import ToolFailed
from agent_app.records import Caller, Origin, Preview, ToolResult
from agent_app.tools.machines.operations import OperationTools, preview_of, submitted
from agent_app.tools.provisioning.installation import resolve_machine, waiting_among
from catalogue.cluster.members import retire_machine
from catalogue.machines.records import remove_machine
from catalogue.operation import Risk
from catalogue.requests import Request
from catalogue.schemas import ACCEPTANCE
from clients.muster_api import MusterApi
from fleet.base.messages import localized, translate
from fleet.base.names import check_name
from fleet.machines.cluster_label import LABEL
from fleet.machines.install_plans import pc_line
from fleet.machines.records import Machine

_SHOWN = 5
_OF_A_MEMBER = {each.tool_name: each.schema(for_tool=True) for each in retire_machine.filled}


class MemberTools(ToolSet):
    def __init__(self, api: MusterApi, operations: OperationTools) -> None:
        self._api = api
        self._operations = operations

    async def _settle_name(self, given: Arguments) -> Arguments:
        name = check_name(given["name"].strip().lower())
        if any(machine.name == name for machine in await self._api.machines()):
            raise localized(ToolFailed, "machine-exists", name=name)
        return {**given, "name": name}

    async def _settle(self, given: Arguments) -> Arguments:
        machine = await self._meant(given)
        return {**(await self._examine(machine)).exact, "machine_id": machine.id}

    async def _preview(self, given: Arguments) -> Preview:
        return preview_of(await self._examine(await self._meant(given)))

    async def _examine(self, machine: Machine) -> Request:
        entry = retire_machine if LABEL in machine.labels else remove_machine
        return await self._operations.examine(entry, {"machine": machine.name})

    async def _meant(self, given: Arguments) -> Machine:
        known = await self._api.machines()
        return resolve_machine(given["machine"], given.get("machine_id"), known)

    @tool()
    async def new_pc(self, _: Arguments, caller: Caller) -> ToolResult:
        """How a new PC joins, and which ones wait to do so."""
        waiting = waiting_among(await self._api.machines())
        text = joining_text(waiting, caller.language)
        return ToolResult(
            ok=True, text=text, data={"waiting": [m.name for m in waiting]}, untrusted=bool(waiting)
        )

    @tool(
        takes({"name": {**MACHINE, "maxLength": 63}}, "name"),
        Risk.WRITE,
        titled=titled("operation-add-machine"),
        settle=_settle_name,
    )
    async def add_machine(self, given: Arguments, caller: Caller) -> ToolResult:
        """Make a name known for a machine that runs Debian already."""
        name = (await self._api.add(given["name"])).name
        # The reply names a command instead of the token, which no conversation may hold.
        key = "state-added" if caller.origin is Origin.PAGE else "member-added"
        text = translate(key, caller.language, name=name)
        return ToolResult(ok=True, text=text, data={"machine": name})

    @tool(
        takes(THIS_MACHINE | ACCEPTANCE | _OF_A_MEMBER, "machine"),
        Risk.DESTRUCTIVE,
        challenge=lambda given: given["machine"],
        titled=titled("operation-remove-machine"),
        settle=_settle,
        preview=_preview,
    )
    async def remove_machine(self, given: Arguments, caller: Caller) -> ToolResult:
        """Take a machine out of the cluster. Its disk is not touched."""
        machine = await self._meant(given)
        if LABEL in machine.labels:
            return await self._operations.tool(retire_machine).run(given, caller)
        await submitted(self._api, remove_machine, given, caller.language)
        text = translate("member-removed", caller.language, machine=machine.name)
        return ToolResult(ok=True, text=text)


def joining_text(waiting: Sequence[Machine], language: str = "en") -> str:
    """List the PCs already discovered, then explain how to add a PC. Pure."""
    if not waiting:
        return translate("pcs-how-to-join", language)
    pcs = "\n".join(f"- {machine.name}: {pc_line(machine)}" for machine in waiting[:_SHOWN])
    return translate("pcs-waiting", language, count=len(waiting), pcs=pcs, first=waiting[0].name)
