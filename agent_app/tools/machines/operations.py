"""The tools of the catalogue's operations."""

import asyncio
import uuid
from collections.abc import Awaitable, Callable, Collection, Sequence
from contextlib import nullcontext, suppress
from dataclasses import replace
from functools import cache, partial

from agent_app.approvals.canonical import canonical
from agent_app.approvals.tool import Arguments, Tool
from agent_app.errors import translated
from agent_app.records import Caller, Preview, ToolResult
from agent_app.runs.run_endings import results_text
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines import ssh
from catalogue.command_risk import judge_command
from catalogue.confirmation import harm_of, loses_data, name_to_type
from catalogue.deployments import deployment_of
from catalogue.entries import all_operations
from catalogue.guard import Loss
from catalogue.operation import Operation, Risk, refusal
from catalogue.requests import Request, examine, flow_parameters, launch, selected, title
from catalogue.schemas import tool_schema
from clients.errors import NotAllowed
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from fleet.base.messages import LANGUAGES, Worded, translate
from fleet.home.settings import Settings
from fleet.machines.operations.changes import ChangePreview, ChangeReceipt, ChangeRequest
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, MusterError

_AT_ONCE = 16
_SPARE_SECONDS = 30


class OperationTools:
    """Makes a tool for each operation."""

    def __init__(
        self, api: MusterApi, prefect: AsyncPrefect, watcher: RunWatcher, settings: Settings
    ) -> None:
        self._api = api
        self._prefect = prefect
        self._watcher = watcher
        self._settings = settings
        self._latest: dict[tuple[str, str], Request] = {}

    def tools(self) -> list[Tool]:
        made = {each.tool: self.tool(each) for each in all_operations().values() if each.has_tool}
        # The same tool runs a command that only reads at once, without a flow.
        made["ssh"] = replace(
            made["ssh"],
            description="Run one command on machines of the registry. Commands that only look "
            "(uptime, df -h, systemctl status, journalctl -u X -n 50 --no-pager, …) run at once; "
            "all others need the owner's approval. No shell: pass the argument list.",
            run=self._command,
            risk=command_risk,
            timeout=ssh.LONGEST_SECONDS + _SPARE_SECONDS,
        )
        return [*made.values()]

    async def examine(
        self, operation: Operation, given: Arguments, changed_before: Collection[str] = ()
    ) -> Request:
        if operation.in_process and not operation.selects:  # only the API has the registry
            return await examined(self._api, operation, given)
        known, loop = await self._api.machines(), asyncio.get_running_loop()
        backups = cache(
            lambda: asyncio.run_coroutine_threadsafe(self._api.backups(), loop).result()
        )
        return await asyncio.to_thread(
            examine, self._settings, known, operation, given, changed_before, backups=backups
        )

    def tool(self, operation: Operation) -> Tool:
        return Tool(
            name=operation.tool,
            description=operation.help,
            parameters=tool_schema(operation),
            run=partial(self._start, operation),
            risk=lambda given: harm_of(operation, given).risk,
            is_harmless=lambda given: harm_of(operation, given).is_harmless,
            challenge=partial(name_to_type, operation),
            by_hand=operation.by_hand,
            titled=partial(title, operation),
            settle=partial(self._settle, operation),
            preview=partial(self._preview, operation),
            idempotent=True,
        )

    async def _settle(self, operation: Operation, given: Arguments) -> Arguments:
        request = await self.examine(operation, given)
        if not request.is_needed:
            raise refusal("change-not-needed", reason=Worded(request.preview))
        # The preview follows at once, and need not ask the machines again.
        self._latest = {(operation.name, canonical(request.exact)): request}
        return request.exact

    async def _preview(self, operation: Operation, given: Arguments) -> Preview:
        latest = self._latest.pop((operation.name, canonical(given)), None)
        return preview_of(latest or await self.examine(operation, given))

    async def _start(self, operation: Operation, given: Arguments, caller: Caller) -> ToolResult:
        if operation.in_process and "when" not in given:
            # An agent on another computer may have a key of its own. It then takes the flow.
            with suppress(NotAllowed) if operation.can_wait else nullcontext():
                return await self._make(operation, given, caller.language)
        parameters = flow_parameters(operation, given, f"{caller.requester} ({caller.origin})")
        if operation.is_own:
            await self._prefect.declare(deployment_of(operation))
        await asyncio.to_thread(operation.stage, self._settings, given)
        return await self.launch(operation.deployment, parameters, given, caller)

    async def _make(self, operation: Operation, given: Arguments, language: str) -> ToolResult:
        made = await submitted(self._api, operation, given, language)
        results = [each.model_dump(exclude_defaults=True) for each in made.results]
        return ToolResult(
            ok=all(each.status != "failed" for each in made.results),
            text=results_text(made.results, language)
            if results
            else translate("change-nothing", language),
            data={"change": made.change, "results": results},
        )

    async def launch(
        self, deployment: str, parameters: Arguments, given: Arguments, caller: Caller
    ) -> ToolResult:
        """Start and watch a run, or schedule it; once for each approval."""
        key = caller.approval or uuid.uuid4().hex
        made = await launch(self._prefect, deployment, parameters, given, key)
        if "when" in given:
            text = translate("schedule-created", caller.language, id=made.short_id)
            return ToolResult(ok=True, text=text, data={"schedule": made.id})
        await self._watcher.watch_for(caller, made)
        return ToolResult(
            ok=True,
            text=translate("operation-started", caller.language),
            data={"run": made.id, "deployment": deployment},
            link=self._settings.flow_run_url(made.id),
        )

    async def _command(self, given: Arguments, caller: Caller) -> ToolResult:
        if command_risk(given) is not Risk.READ:
            return await self._start(all_operations()["run-command"], given, caller)
        seconds = float(min(given.get("seconds", ssh.USUAL_SECONDS), ssh.LONGEST_SECONDS))
        read = partial(
            ssh.run_on_machine,
            self._settings,
            argv=given["command"],
            seconds=seconds,
            language=caller.language,
            redact=self._watcher.redact,
        )
        return await self._read_each(given, read, caller.language)

    async def _read_each(
        self, given: Arguments, read: Callable[[Machine], Awaitable[ToolResult]], language: str
    ) -> ToolResult:
        """Query the machines, one line each. A single machine's result or error passes through."""
        chosen, slots = selected(given, await self._api.machines()), asyncio.Semaphore(_AT_ONCE)
        if len(chosen) == 1:
            return await read(chosen[0])

        async def attempt(machine: Machine) -> tuple[str, ToolResult]:
            try:
                async with slots:
                    return machine.name, await read(machine)
            except MusterError as error:
                return machine.name, ToolResult(ok=False, text=translated(error, language).detail)

        results = await asyncio.gather(*map(attempt, chosen))
        return ToolResult(
            ok=all(each.ok for _, each in results),
            text="\n".join(f"- {each.text}" for _, each in results),
            details="\n".join(f"{name} {each.details}" for name, each in results if each.details),
            data={"machines": {name: each.data for name, each in results}},
            untrusted=True,
        )


async def examined(api: MusterApi, operation: Operation, given: Arguments) -> Request:
    """Examine a change of Muster's own state. Raises InvalidRequest with its refusal."""
    return request_of(await api.preview_change(operation.tool, given))


async def submitted(
    api: MusterApi, operation: Operation, given: Arguments, language: str
) -> ChangeReceipt:
    """Make a change of Muster's own state that has passed the gate."""
    typed = name_to_type(operation, given)  # the gate has asked for it, if it is needed
    asked = ChangeRequest(arguments=dict(given), typed=typed, language=language)
    return await api.submit_change(operation.tool, asked)


def request_of(preview: ChangePreview) -> Request:
    """The request that the API has examined. Raises InvalidRequest with its refusal."""
    if preview.refusal:
        error = InvalidRequest(preview.refusal["en"][0], remedy=preview.refusal["en"][1])
        error.translations = preview.refusal
        raise error

    def worded(texts: dict[str, str]) -> Worded:
        return Worded(lambda language: texts.get(language, texts["en"]))

    losses = [Loss(each.kind, worded(each.texts)) for each in preview.losses]
    return Request(preview.arguments, losses, [*map(worded, preview.lines)], preview.is_needed)


def preview_of(request: Request, more: Sequence[str] = ()) -> Preview:
    # Voice and notifications give only the title, which ends with the effects.
    effects = {code: " ".join(request.warnings(code)).rstrip(".") for code in LANGUAGES}
    return Preview.of(lambda code: "\n".join([request.preview(code), *more]), effects=effects)


def command_risk(given: Arguments) -> Risk:
    """Classify a command's risk. Scheduling even a read-only command is a change. Pure."""
    risk = Risk.DESTRUCTIVE if loses_data(given) else judge_command(given["command"])
    return Risk.WRITE if risk is Risk.READ and "when" in given else risk
