"""The tools of the catalogue's operations. Each starts or schedules one flow run."""

import asyncio
import uuid
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import replace
from functools import partial

from agent_app.approvals.canonical import canonical
from agent_app.errors import translated
from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines import ssh
from agent_app.tools.model import Arguments, Tool, takes
from catalogue.command_risk import judge_command
from catalogue.deployments import deployment_of
from catalogue.entries import operations
from catalogue.operation import Operation
from catalogue.requests import Request, examine, flow_parameters, selected, title
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.models import machine_tags
from fleet.errors import MusterError
from fleet.messages import LANGUAGES, translate
from fleet.models import Machine
from fleet.schedules import load_when
from fleet.settings import Settings

_AT_ONCE = 16
_SPARE_SECONDS = 30
_FILLED_IN = "Leave this out: it is filled in."
SELECTION = {
    "machine": {
        "type": "string",
        "minLength": 1,
        "description": "Names or groups, with commas, or `all`.",
    },
    "exclude": {"type": "string", "description": "Names or groups to leave out."},
    "machine_id": {"type": "string", "description": _FILLED_IN},
}
WHEN = {
    "type": "string",
    "maxLength": 200,
    "description": "Only to schedule it for later: the time in the user's words.",
}
ACCEPTANCE = {
    "force": {"type": "boolean", "description": _FILLED_IN},
    "accept": {"type": "string", "description": _FILLED_IN},
}
# Arguments that released tools took, beyond their declarations.
_RELEASED = {
    "flow_restart_job": {"requested_by": {"type": "string", "description": _FILLED_IN}},
    "flow_scale_expert": {"group": {"type": ["string", "null"], "description": "The task group."}},
}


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
        made = {each.tool: self.tool(each) for each in operations().values()}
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

    async def examine(self, operation: Operation, given: Arguments) -> Request:
        known = await self._api.machines()
        return await asyncio.to_thread(examine, self._settings, known, operation, given)

    def tool(self, operation: Operation) -> Tool:
        own = {each.tool_name: each.schema(for_tool=True) for each in operation.public}
        required = [each.tool_name for each in operation.public if each.is_required]
        own |= _RELEASED.get(operation.tool, {})
        if operation.erases:
            own["seen"] = {"type": "string", "description": _FILLED_IN}
        if not operation.on_cluster:
            own, required = SELECTION | own, ["machine", *required]
        return Tool(
            name=operation.tool,
            description=operation.help,
            parameters=takes({**own, "when": WHEN, **ACCEPTANCE}, *required),
            run=partial(self._start, operation),
            risk=lambda _: operation.risk,
            challenge=lambda given: given.get("machine"),
            titled=partial(title, operation),
            settle=partial(self._settle, operation),
            preview=partial(self._preview, operation),
            idempotent=True,
        )

    async def _settle(self, operation: Operation, given: Arguments) -> Arguments:
        request = await self.examine(operation, given)
        # The preview follows at once, and need not ask the machines again.
        self._latest = {(operation.name, canonical(request.exact)): request}
        return request.exact

    async def _preview(self, operation: Operation, given: Arguments) -> Preview:
        latest = self._latest.pop((operation.name, canonical(given)), None)
        return preview_of(latest or await self.examine(operation, given))

    async def _start(self, operation: Operation, given: Arguments, caller: Caller) -> ToolResult:
        parameters = flow_parameters(operation, given, f"{caller.requester} ({caller.origin})")
        if operation.is_own:
            await self._prefect.declare(deployment_of(operation))
        return await self.launch(operation.deployment, parameters, given, caller)

    async def launch(
        self, deployment: str, parameters: Arguments, given: Arguments, caller: Caller
    ) -> ToolResult:
        """Start and watch a run, or schedule it; once for each approval."""
        key = caller.approval or uuid.uuid4().hex
        if "when" in given:
            schedule = await self._prefect.create_schedule(
                deployment, parameters, load_when(given["when"]), key=key
            )
            text = translate("schedule-created", caller.language, id=schedule.short_id)
            return ToolResult(ok=True, text=text, data={"schedule": schedule.id})
        run = await self._prefect.create_run(
            deployment,
            parameters,
            idempotency_key=key,
            name=given.get("machine", "")[:200],
            tags=machine_tags(parameters.get("machines", ())),
        )
        await self._watcher.watch_for(caller, run)
        return ToolResult(
            ok=True,
            text=translate("operation-started", caller.language),
            data={"run": run.id, "deployment": deployment},
            link=self._settings.flow_run_url(run.id),
        )

    async def _command(self, given: Arguments, caller: Caller) -> ToolResult:
        if command_risk(given) is not Risk.READ:
            return await self._start(operations()["run-command"], given, caller)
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


def preview_of(request: Request, more: Sequence[str] = ()) -> Preview:
    # Voice and notifications give only the title, which ends with the effects.
    effects = {code: " ".join(request.warnings(code)).rstrip(".") for code in LANGUAGES}
    return Preview.of(lambda code: "\n".join([request.preview(code), *more]), effects=effects)


def command_risk(given: Arguments) -> Risk:
    """Classify a command's risk. Scheduling even a read-only command is a change. Pure."""
    risk = judge_command(given["command"])
    return Risk.WRITE if risk is Risk.READ and "when" in given else risk
