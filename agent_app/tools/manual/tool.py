"""Answers with a passage of the manual and a link to it."""

from agent_app.approvals.tool import Arguments, Tool, takes
from agent_app.memory.embedder import Embedder
from agent_app.records import Caller, ToolResult
from agent_app.tools.manual.meaning import ManualSearch
from fleet.base.messages import translate
from fleet.home.settings import Settings


def manual_tool(settings: Settings, embedder: Embedder) -> Tool:
    manual = ManualSearch(embedder, settings.cache_dir / "manual")

    async def run(arguments: Arguments, caller: Caller) -> ToolResult:
        found = await manual.search(arguments["question"], caller.language)
        data, page = {"passages": [each.model_dump() for each in found]}, settings.agent_page_url
        if not found:
            text = translate("manual-no-match", caller.language)
            return ToolResult(ok=True, text=text, link=f"{page}/#/manual", data=data)
        best, *others = found
        source = translate("manual-source", caller.language, title=best.title)
        more = "\n\n".join(f"{each.title}\n{each.text}\n{page}/{each.link}" for each in others)
        return ToolResult(
            ok=True,
            text=f"{source}\n\n{best.text}",
            details=more or None,
            link=f"{page}/{best.link}",
            data=data,
        )

    return Tool(
        name="search_manual",
        description="Search Muster's manual: how to do something, whether it is possible, or what "
        "an error message means.",
        parameters=takes(
            {"question": {"type": "string", "minLength": 1, "maxLength": 100_000}}, "question"
        ),
        run=run,
    )
