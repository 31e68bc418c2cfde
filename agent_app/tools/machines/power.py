"""Tools that restart machines and switch them off, beside those for packages.

They ask the owner first and wait for the result: "restarted" means that the machine answers again.
"""

import asyncio
import time
from collections.abc import Awaitable, Callable

from agent_app.errors import ToolFailed
from agent_app.models import Caller, Risk, ToolResult
from agent_app.tools.machines import shell_commands as commands
from agent_app.tools.machines.managed import SPARE_SECONDS, LiveRuns, ManagedMachines
from agent_app.tools.machines.packages import PackageTools
from agent_app.tools.model import THIS_MACHINE, Arguments, Tool, takes, titled
from clients.muster_api import MusterApi
from fleet.errors import MusterError, Unreachable
from fleet.settings import Settings

UNDER_WAY = ("PENDING", "RUNNING", "CANCELLING", "PAUSED")
"""States of flow runs that work on a machine, or are about to."""

_RESTART_SECONDS = 900.0
_OFF_SECONDS = 180.0
_PAUSE_SECONDS = 2.0


class PowerTools:
    """Makes the tools. `live_runs` gives the flow runs that have not ended: nobody restarts a
    machine, or installs on it, while one of them works there.
    """

    def __init__(
        self,
        api: MusterApi,
        settings: Settings,
        live_runs: LiveRuns,
        *,
        pause: float = _PAUSE_SECONDS,
    ) -> None:
        self._machines = ManagedMachines(api, settings, live_runs)
        self._pause = pause

    def tools(self) -> list[Tool]:
        return [
            Tool(
                name="restart_machine",
                description="Restart a machine, and wait until it answers again.",
                parameters=takes(THIS_MACHINE, "machine"),
                run=self._restart,
                risk=lambda _: Risk.WRITE,
                titled=titled("Restart {machine}", "{machine} neu starten"),
                settle=self._machines.settle,
                timeout=_RESTART_SECONDS + SPARE_SECONDS,
            ),
            Tool(
                name="power_off",
                description="Switch a machine off. Somebody must press its button to start it.",
                parameters=takes(THIS_MACHINE, "machine"),
                run=self._power_off,
                risk=lambda _: Risk.WRITE,
                titled=titled("Switch {machine} off", "{machine} ausschalten"),
                settle=self._machines.settle,
                timeout=_OFF_SECONDS + SPARE_SECONDS,
            ),
            *PackageTools(self._machines).tools(),
        ]

    async def _restart(self, given: Arguments, caller: Caller) -> ToolResult:
        machine, began = await self._machines.meant(given), time.monotonic()
        before = await self._machines.say(machine, commands.BOOT_ID)
        await self._machines.say(machine, commands.delayed("reboot"))

        async def is_back() -> bool:
            return await self._machines.say(machine, commands.BOOT_ID) != before

        if not await self._until(is_back, _RESTART_SECONDS):
            raise ToolFailed(
                f"{machine.name} was told to restart and does not answer yet.",
                remedy="Look at its screen, or ask “is it on” later.",
            )
        seconds = time.monotonic() - began
        text = {"de": f"{machine.name} ist neu gestartet und antwortet wieder ({seconds:.0f} s)."}
        english = f"{machine.name} has restarted and answers again ({seconds:.0f} s)."
        return ToolResult(ok=True, text=text.get(caller.language, english))

    async def _power_off(self, given: Arguments, caller: Caller) -> ToolResult:
        machine = await self._machines.meant(given)
        await self._machines.say(machine, commands.delayed("poweroff"))

        async def is_off() -> bool:
            try:
                await self._machines.say(machine, commands.BOOT_ID)
            except Unreachable:
                return True
            return False

        if not await self._until(is_off, _OFF_SECONDS):
            raise ToolFailed(f"{machine.name} was told to switch off and still answers.")
        text = {"de": f"{machine.name} ist aus. Zum Einschalten drücke den Knopf am Gerät."}
        english = f"{machine.name} is off. To start it, press its power button."
        return ToolResult(ok=True, text=text.get(caller.language, english))

    async def _until(self, holds: Callable[[], Awaitable[bool]], seconds: float) -> bool:
        """Whether the condition holds in time. An unreachable machine counts as no."""
        deadline = time.monotonic() + seconds
        while time.monotonic() < deadline:
            await asyncio.sleep(self._pause)
            try:
                if await holds():
                    return True
            except MusterError:
                continue
        return False
