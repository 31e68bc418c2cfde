"""The tool that says what happens if the control node dies."""

import asyncio
from dataclasses import dataclass

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.records import Caller, ToolResult
from clients.muster_api import MusterApi
from fleet.cluster import standby_report
from fleet.home.settings import Settings


@dataclass(frozen=True)
class StandbyTools(ToolSet):
    api: MusterApi
    settings: Settings

    @tool(takes({}))
    async def show_standby(self, _: Arguments, caller: Caller) -> ToolResult:
        """What happens if the control node dies: its standby, and the last takeover."""
        fleet = await self.api.machines()
        report = await asyncio.to_thread(standby_report.read, self.settings, fleet)
        lines = await asyncio.to_thread(standby_report.sentences, self.settings, report)
        return ToolResult(ok=True, text=" ".join(each.to(caller.language) for each in lines))
