"""Previews that an entry's look cannot give: a check run takes minutes, a draft needs the API."""

from dataclasses import dataclass, replace
from functools import partial

from agent_app.approvals.queue import ApprovalQueue
from agent_app.approvals.tool import Arguments, Tool
from agent_app.records import Caller, Preview, ToolResult
from agent_app.tools.runs.playbooks import Playbooks, digest_in, still_reached
from catalogue.backups.runs import setup_backup
from catalogue.entries import operation_of_tool
from catalogue.home.editable.editing import REPOSITORY
from catalogue.home.editable.listing import label
from catalogue.machines.provisioning import provision_machine, run_playbook
from catalogue.operation import refusal
from clients.muster_api import MusterApi
from fleet.base.messages import Text, translate
from fleet.home.editable.views import Change


@dataclass(frozen=True)
class FlowPreviews:
    playbooks: Playbooks
    api: MusterApi
    approvals: ApprovalQueue

    def added_to(self, tool: Tool) -> Tool:
        """A tool of the catalogue, with such a preview if it has one."""
        entry, answering = operation_of_tool(tool.name), partial(self._answering, tool)
        if entry is run_playbook:
            run = partial(self._run_playbook, tool)
            return replace(tool, settle=answering, preview=self.playbooks.changes, run=run)
        if entry is provision_machine:
            return replace(tool, settle=answering)
        if entry is setup_backup:
            return replace(tool, preview=partial(self._new_repository, tool))
        if entry and entry.has_plan_run:
            preview = partial(self.playbooks.plan, entry.deployment)
            return replace(tool, preview=preview, run=partial(self._run_plan, tool))
        return tool

    async def _answering(self, tool: Tool, given: Arguments) -> Arguments:
        """Refuse at once what the flow would take minutes to give up on."""
        exact = await tool.settle(given) if tool.settle else given
        await self.playbooks.unreachable(exact.get("limit") or exact["machine"])
        return exact

    async def _run_playbook(self, tool: Tool, given: Arguments, caller: Caller) -> ToolResult:
        limit = still_reached(given["limit"], await self.api.machines())
        return await tool.run({**given, "limit": limit}, caller)

    async def _run_plan(self, tool: Tool, given: Arguments, caller: Caller) -> ToolResult:
        if caller.approval:  # the digest came after the arguments, so it is in the preview
            preview = (await self.approvals.get(caller.approval)).preview
            given = {**given, "digest": digest_in(preview) or ""}
        return await tool.run(given, caller)

    async def _new_repository(self, tool: Tool, given: Arguments) -> Preview:
        is_copy, draft = given.get("as_copy"), given.get("draft")
        old = next(each.words for each in await self.api.settings() if each.name == REPOSITORY)
        if not draft:
            new = dict.fromkeys(old, given["machine"])
        elif found := await self.api.preview_settings(Change(draft=draft)):
            new = found[0].new
        elif is_copy:
            raise refusal("backup-copy-same-place")
        else:
            return Preview.of(Text("setting-repository-same").to)
        key = "setting-new-copy" if is_copy else "setting-difference"
        say = partial(translate, key, label=label(REPOSITORY))
        lines = {code: say(code, old=old[code], new=each) for code, each in new.items()}
        own = await tool.preview(given) if tool.preview else None
        assert isinstance(own, Preview)  # noqa: S101 - a tool of the catalogue
        return own.below(lines)
