"""The tool that starts the restore which an uploaded kit has led to. No model gets it."""

from functools import partial

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.own_host import examine, submit
from catalogue.backups.kit_restore import restore_muster as entry
from catalogue.parameters import FILLED_IN
from catalogue.requests import Request, title
from fleet.backups import page_restore
from fleet.base.messages import localized, translate
from fleet.home.settings import Settings

_PINNED = {"type": "string", "pattern": "^[A-Za-z0-9.-]{1,64}$", "description": FILLED_IN}


def make_tools(settings: Settings) -> list[Tool]:
    def offered() -> page_restore.Found:
        if not settings.restore_socket.exists():
            raise localized(ToolRefused, "kit-restore-in-terminal")
        state = page_restore.read(settings.restore_socket)
        if not (state and state.state == "offered"):
            raise localized(ToolRefused, "kit-restore-outdated")
        return state.found

    async def look() -> Request:
        return await examine(settings, entry, found=offered(), work=None)

    async def settle(given: Arguments) -> Arguments:
        exact = (await look()).exact
        if given and given != exact:
            raise localized(ToolRefused, "change-outdated")
        return exact

    async def preview(_: Arguments) -> Preview:
        return Preview.of((await look()).preview)

    @tool(
        takes({"backup": _PINNED, "computer": _PINNED}),
        entry.risk,
        titled=partial(title, entry),
        settle=settle,
        preview=preview,
        challenge=entry.challenge,
        by_hand=True,
    )
    async def restore_muster(given: Arguments, caller: Caller) -> ToolResult:
        """Replace a new control node's Muster with the backup that POST /api/restore has found."""
        request = page_restore.Request(action="start", backup=given["backup"])
        work = partial(page_restore.ask, settings, request)
        await submit(settings, entry, found=offered(), work=work)
        return ToolResult(ok=True, text=translate("kit-restore-started", caller.language))

    return [restore_muster]
