"""The tool `task_status`, which answers "did it work?" from the stored tasks."""

from agent_app.approvals.tool import Arguments, Tool, tool
from agent_app.records import Caller, ToolResult
from agent_app.runs.task_log import TaskLog
from agent_app.runs.tasks import current
from fleet.base.messages import translate


def task_status_tool(tasks: TaskLog) -> Tool:
    @tool()
    async def task_status(_: Arguments, caller: Caller) -> ToolResult:
        """Whether this conversation's last change waits, runs, failed, or fixed the problem."""
        meant = current(await tasks.recent(caller))
        if not meant:
            text = translate("task-none", caller.language)
            return ToolResult(ok=True, text=text, data={"state": "none"})
        texts = [each.text(caller.language) for each in meant]
        return ToolResult(
            ok=True,
            text=f"\n\n{translate('task-earlier', caller.language)} ".join(texts),
            data={"state": meant[0].state},
            untrusted=True,
        )

    return task_status
