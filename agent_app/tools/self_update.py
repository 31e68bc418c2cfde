"""The tool behind the page's update button. No model gets it."""

from functools import partial

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.own_host import examine, submit
from catalogue.home.self_update import update_muster as entry
from catalogue.parameters import FILLED_IN
from catalogue.requests import Request, title
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings
from standalone.updater import service
from standalone.updater.state import Workplace

_VERSION = {"type": "string", "pattern": "^[0-9a-z]{7}$", "description": FILLED_IN}


def make_tools(settings: Settings) -> list[Tool]:
    async def look() -> Request:
        if not service.SOCKET.exists():
            raise localized(ToolRefused, "self-update-in-terminal")
        return await examine(settings, entry, status=Workplace.of_product().read(), work=None)

    async def settle(given: Arguments) -> Arguments:
        if not (request := await look()).is_needed:
            raise localized(ToolRefused, "self-update-none", **request.exact)
        if given and given != request.exact:
            raise localized(ToolRefused, "change-outdated")
        return request.exact

    async def preview(_: Arguments) -> Preview:
        return Preview.of((await look()).preview)

    @tool(
        takes({"version": _VERSION}),
        entry.risk,
        titled=partial(title, entry),
        settle=settle,
        preview=preview,
        by_hand=True,
    )
    async def update_muster(given: Arguments, caller: Caller) -> ToolResult:
        """Update a control node to the version that POST /api/update/check has found."""
        work = partial(service.ask, f"update {given['version']}")
        await submit(settings, entry, status=Workplace.of_product().read(), work=work)
        return ToolResult(ok=True, text=translate("self-update-started", caller.language))

    return [update_muster]
