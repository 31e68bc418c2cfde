"""Tools that work on a selection of machines. A change starts or schedules one flow run."""

import asyncio
import uuid
from collections.abc import Awaitable, Callable
from dataclasses import replace
from functools import partial
from typing import Any

from agent_app.models import Caller, Preview, Risk, ToolResult
from agent_app.runs.watched_runs import RunWatcher
from agent_app.tools.machines import packages, ssh
from agent_app.tools.machines.command_risk import judge_command
from agent_app.tools.machines.operation_preview import preview
from agent_app.tools.machines.operation_request import (
    TOOL_NAMES,
    flow_parameters,
    resolve,
    selected,
    title,
)
from agent_app.tools.model import Arguments, Tool, takes
from clients.muster_api import MusterApi
from clients.prefect.client import AsyncPrefect
from clients.prefect.models import machine_tags
from fleet.errors import MusterError
from fleet.messages import translate
from fleet.models import Machine
from fleet.operations.apt import PACKAGE
from fleet.operations.impact import DISRUPTIVE
from fleet.operations.models import Operation
from fleet.schedules import load_when
from fleet.settings import Settings

_AT_ONCE = 16
_SPARE_SECONDS = 30
_FILLED_IN = "Leave this out: it is filled in."
_SELECTION = {
    "machine": {
        "type": "string",
        "minLength": 1,
        "description": "Names or groups, with commas, or `all`.",
    },
    "exclude": {"type": "string", "description": "Names or groups to leave out."},
    "machine_id": {"type": "string", "description": _FILLED_IN},
}
_WHEN = {
    "type": "string",
    "maxLength": 200,
    "description": "Only to schedule it for later: the time in the user's words.",
}
_PACKAGES = {"type": "string", "description": "Debian packages, with commas."}


class OperationTools:
    """Makes a tool for each operation, and `package_installed`."""

    def __init__(
        self, api: MusterApi, prefect: AsyncPrefect, watcher: RunWatcher, settings: Settings
    ) -> None:
        self._api = api
        self._prefect = prefect
        self._watcher = watcher
        self._settings = settings

    def tools(self) -> list[Tool]:
        command = self._tool(
            Operation.RUN_COMMAND,
            "Run one command on machines of the registry. Commands that only look "
            "(uptime, df -h, systemctl status, journalctl -u X -n 50 --no-pager, …) run at once; "
            "all others need the owner's approval. No shell: pass the argument list.",
            "command",
            **ssh.ARGUMENTS,
        )
        package = {"type": "string", "pattern": PACKAGE, "description": "A Debian package."}
        return [
            replace(
                command,
                run=self._command,
                risk=command_risk,
                challenge=lambda given: given["machine"],
                timeout=ssh.LONGEST_SECONDS + _SPARE_SECONDS,
            ),
            self._tool(Operation.REBOOT, "Restart machines, one at a time."),
            self._tool(Operation.POWER_OFF, "Switch machines off."),
            self._tool(Operation.WAKE, "Switch machines on."),
            self._tool(
                Operation.UPDATE,
                "Install the updates of all packages, one machine at a time.",
                reboot={"type": "boolean", "description": "Also reboot where an update needs it."},
            ),
            self._tool(
                Operation.INSTALL,
                "Install a program on machines, as a package of Debian.",
                "package",
                package=_PACKAGES,
            ),
            self._tool(
                Operation.REMOVE,
                "Remove a program, which is a package of Debian, from machines.",
                "package",
                package=_PACKAGES,
            ),
            self._tool(
                Operation.RESTART_SERVICE,
                "Restart a systemd service on machines.",
                "service",
                service={"type": "string", "description": "The unit's name."},
            ),
            Tool(
                name="package_installed",
                description="Whether a program is installed on machines, and in which version.",
                parameters=takes({**_SELECTION, "package": package}, "machine", "package"),
                run=self._installed,
                settle=partial(self._resolve, Operation.INSTALL),
            ),
        ]

    def _tool(self, operation: Operation, description: str, *required: str, **own: Any) -> Tool:
        if operation in DISRUPTIVE:
            own["force"] = {"type": "boolean", "description": _FILLED_IN}
        return Tool(
            name=TOOL_NAMES[operation],
            description=description,
            parameters=takes({**_SELECTION, **own, "when": _WHEN}, "machine", *required),
            run=partial(self._start, operation),
            risk=lambda _: Risk.WRITE,
            titled=partial(title, operation),
            settle=partial(self._resolve, operation),
            preview=partial(self._preview, operation),
            idempotent=True,
        )

    async def _resolve(self, operation: Operation, given: Arguments) -> Arguments:
        return await resolve(self._settings, await self._api.machines(), operation, given)

    async def _preview(self, operation: Operation, given: Arguments) -> Preview:
        return await preview(self._settings, await self._api.machines(), operation, given)

    async def _start(self, operation: Operation, given: Arguments, caller: Caller) -> ToolResult:
        parameters = flow_parameters(operation, given, f"{caller.requester} ({caller.origin})")
        key = caller.approval or uuid.uuid4().hex
        if "when" in given:
            schedule = await self._prefect.create_schedule(
                operation.deployment, parameters, load_when(given["when"]), key=key
            )
            text = translate("schedule-created", caller.language, id=schedule.short_id)
            return ToolResult(ok=True, text=text, data={"schedule": schedule.id})
        run = await self._prefect.create_run(
            operation.deployment,
            parameters,
            idempotency_key=key,
            name=given["machine"][:200],
            tags=machine_tags(parameters["machines"]),
        )
        await self._watcher.watch_for(caller, run)
        return ToolResult(
            ok=True,
            text=translate("operation-started", caller.language),
            data={"run": run.id, "deployment": operation.deployment},
            link=self._settings.flow_run_url(run.id),
        )

    async def _command(self, given: Arguments, caller: Caller) -> ToolResult:
        if command_risk(given) is not Risk.READ:
            return await self._start(Operation.RUN_COMMAND, given, caller)
        seconds = float(given.get("seconds", ssh.USUAL_SECONDS))
        read = partial(
            ssh.run_on_machine,
            self._settings,
            argv=given["command"],
            seconds=seconds,
            language=caller.language,
        )
        return await self._read_each(given, read)

    async def _installed(self, given: Arguments, caller: Caller) -> ToolResult:
        read = partial(
            packages.installed, self._settings, name=given["package"], language=caller.language
        )
        return await self._read_each(given, read)

    async def _read_each(
        self, given: Arguments, read: Callable[[Machine], Awaitable[ToolResult]]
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
                return machine.name, ToolResult(ok=False, text=error.detail)

        results = await asyncio.gather(*map(attempt, chosen))
        return ToolResult(
            ok=all(each.ok for _, each in results),
            text="\n".join(f"- {each.text}" for _, each in results),
            details="\n".join(f"{name} {each.details}" for name, each in results if each.details),
            data={"machines": {name: each.data for name, each in results}},
            untrusted=True,
        )


def command_risk(given: Arguments) -> Risk:
    """Classify a command's risk. Scheduling even a read-only command is a change. Pure."""
    risk = judge_command(given["command"])
    return Risk.WRITE if risk is Risk.READ and "when" in given else risk
