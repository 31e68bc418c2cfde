"""Tools that read the status of the cluster and its jobs."""

from agent_app.approvals.tool import Arguments, Tool, tool
from agent_app.records import Caller, ToolResult
from agent_app.tools.cluster.applications import ApplicationTools
from agent_app.tools.cluster.backups import RestoreTools
from agent_app.tools.cluster.jobs import JobTools
from agent_app.tools.machines.conditions import Conditions
from agent_app.tools.machines.sentences import machines_sentence
from clients.cluster.connection import read_status
from clients.muster_api import MusterApi
from fleet.cluster import servers
from fleet.home.settings import Settings

_SECONDS = 60.0


def make_tools(api: MusterApi, settings: Settings) -> list[Tool]:
    """The read-only cluster tools."""

    @tool(timeout=_SECONDS)
    async def cluster(_: Arguments, caller: Caller) -> ToolResult:
        """How the cluster of all machines is: its servers, who leads, how many may fail, and who is
        missing.
        """
        known = await api.machines()
        conditions = Conditions.of(await api.status(caller.language), caller)
        if not servers.members(known):
            text = machines_sentence(known, caller.language)
            return conditions.added_to(ToolResult(ok=True, text=text, data={"members": []}))
        found = await read_status(settings, known)
        result = ToolResult(
            ok=True,
            text=" ".join(found.sentences(caller.language)),
            details="\n".join(f"{m.name}: {m.part}, {m.state}" for m in found.members),
            data=found.model_dump(mode="json"),
        )
        return conditions.added_to(result)

    kinds = JobTools, ApplicationTools, RestoreTools
    return [*(each for kind in kinds for each in kind(api, settings).tools()), cluster]
