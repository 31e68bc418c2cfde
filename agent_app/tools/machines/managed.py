"""Machines that tools work on over SSH: the one that is meant, idle, and asked as root."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from contextlib import suppress

from agent_app.errors import ToolFailed, ToolRefused
from agent_app.models import ToolResult
from agent_app.tools.machines.shell_commands import as_root
from agent_app.tools.machines.ssh import run_on_machine
from agent_app.tools.model import Arguments
from agent_app.tools.runs.run_tools import machines_of
from clients.errors import ServiceUnreachable as PrefectAway
from clients.muster_api import MusterApi, chosen_machine
from clients.prefect.models import FlowRun
from fleet.host.ssh_logins import login
from fleet.models import Machine
from fleet.settings import Settings

LiveRuns = Callable[[], Awaitable[Sequence[FlowRun]]]

SHORT_SECONDS = 30.0
SPARE_SECONDS = 60.0
"""How much longer a tool may take than the work on the machine."""


class ManagedMachines:
    """`live_runs` gives the flow runs that have not ended: no tool restarts a machine, or installs
    on it, while one of them works there.
    """

    def __init__(self, api: MusterApi, settings: Settings, live_runs: LiveRuns) -> None:
        self._api = api
        self._settings = settings
        self._live_runs = live_runs

    async def known(self) -> Sequence[Machine]:
        """All machines of the registry."""
        return await self._api.machines()

    async def settle(self, given: Arguments) -> Arguments:
        """The arguments with name and id. Raises ToolRefused while a run works there."""
        machine = await self.meant(given)
        with suppress(PrefectAway):  # nothing that it would start begins now
            check_is_idle(machine, await self._live_runs())
        return {**given, "machine": machine.name, "machine_id": machine.id}

    async def meant(self, given: Arguments) -> Machine:
        """The machine that arguments name. Raises ToolRefused where it cannot be managed."""
        machine = chosen_machine(given["machine"], await self._api.machines())
        if given.get("machine_id") not in {None, machine.id}:
            raise ToolRefused(
                f"{machine.name} is not the machine that was meant: another one has its name now.",
                remedy="Look at it, and ask anew.",
            )
        if not machine.can_be_managed:
            raise ToolRefused(
                f"{machine.name} has not joined yet, so it cannot be reached.",
                remedy=f"Ask “how is {machine.name}”.",
            )
        return machine

    async def run(self, machine: Machine, argv: list[str], seconds: float) -> ToolResult:
        """Run a command as root."""
        user = (await asyncio.to_thread(login, self._settings, machine)).user
        argv = as_root(argv, user)
        return await run_on_machine(self._settings, machine, argv, seconds=seconds)

    async def say(self, machine: Machine, argv: list[str]) -> str:
        """What a short command prints. Raises ToolFailed where it fails."""
        ran = await self.run(machine, argv, SHORT_SECONDS)
        if not ran.ok:
            raise ToolFailed(ran.text)
        return str(ran.data["stdout"]).strip()


def check_is_idle(machine: Machine, runs: Sequence[FlowRun]) -> None:
    """Raise ToolRefused while a run works on the machine; one that only looks does not. Pure."""
    for run in runs:
        names = (machines_of(run) or "").split(",")
        if machine.name in names and not run.has_ended and not run.parameters.get("check"):
            raise ToolRefused(
                f"{machine.name} is being worked on: {run.deployment or run.name} runs.",
                remedy=f"Wait for its end, or say “cancel the run on {machine.name}”.",
            )


def output_of(ran: ToolResult) -> str:
    """All that a command printed. Pure."""
    return f"{ran.data['stdout']}\n{ran.data['stderr']}"
