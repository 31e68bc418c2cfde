"""The tool that answers "what time is it"."""

from datetime import datetime

from babel.dates import format_date

from agent_app.approvals.tool import Arguments, Tool, tool
from agent_app.records import Caller, ToolResult
from fleet.base.messages import translate
from fleet.home.settings import Settings


def clock_tool(settings: Settings) -> Tool:
    @tool()
    async def current_time(_: Arguments, caller: Caller) -> ToolResult:
        """The current time and date."""
        now, language = datetime.now(settings.zone), caller.language
        day = format_date(now, "full", locale=translate("when-locale", language))
        text = translate("time-now", language, time=f"{now:%H:%M}", day=day, zone=f"{now:%Z}")
        return ToolResult(ok=True, text=text, data={"now": now.isoformat(timespec="seconds")})

    return current_time
