"""The tools `awake` (which machines are reachable) and `shell` (how to log in to one)."""

import asyncio
import shlex
from collections.abc import Sequence

from agent_app.approvals.tool import MACHINE, Arguments, Tool, takes, tool
from agent_app.control_node import ssh_key
from agent_app.records import Caller, ToolResult
from agent_app.tools.machines.ssh import run_on_machine
from clients.muster_api import MusterApi, chosen_machine
from fleet.base.messages import translate
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import Login, login
from fleet.machines.ssh_options import ssh_options
from standalone.base.errors import MusterError, Unreachable

_SECONDS = 8.0
_AT_ONCE = 16
_SHOWN = 10
_NEEDED = ("UserKnownHostsFile", "HostKeyAlias", "ProxyCommand")


def make_tools(api: MusterApi, settings: Settings) -> list[Tool]:
    """Build the read-only tools `awake` and `shell`."""
    slots = asyncio.Semaphore(_AT_ONCE)

    async def answers(machine: Machine) -> bool:
        async with slots:
            try:
                async with asyncio.timeout(_SECONDS):
                    await run_on_machine(settings, machine, ["true"], seconds=_SECONDS)
            except TimeoutError, Unreachable:
                return False
            except MusterError:
                return True  # it answers, if only to refuse us
            return True

    @tool(takes({"machine": MACHINE}), timeout=120.0)
    async def awake(given: Arguments, caller: Caller) -> ToolResult:
        """Which machines are switched on and answer now; one of them or all."""
        known = await api.machines()
        if name := given.get("machine"):
            known = (chosen_machine(name, known),)
        joined = [machine for machine in known if machine.can_be_managed]
        found = dict(
            zip((m.name for m in joined), await asyncio.gather(*map(answers, joined)), strict=True)
        )
        new = [machine.name for machine in known if machine.name not in found]
        on, off = (
            [name for name, is_on in found.items() if is_on is state] for state in (True, False)
        )
        return ToolResult(
            ok=True,
            text=awake_text(on, off, new, caller.language),
            data={"on": on, "off": off, "new": new},
        ).suggesting(("wake_machine", {"machine": name}) for name in off)

    @tool(takes({"machine": MACHINE}, "machine"))
    async def shell(given: Arguments, caller: Caller) -> ToolResult:
        """The command that gives the owner a shell on a machine."""
        machine = chosen_machine(given["machine"], await api.machines())
        if not machine.can_be_managed:
            text = translate("shell-not-joined", caller.language, machine=machine.name)
            return ToolResult(ok=False, text=text)
        chosen = await asyncio.to_thread(login, settings, machine)
        command = shlex.join(shell_command(settings, machine, chosen))
        told = translate("shell-command", caller.language, machine=machine.name)
        return ToolResult(ok=True, text=f"{told}\n\n```\n{command}\n```", data={"command": command})

    return [awake, shell]


def shell_command(settings: Settings, machine: Machine, chosen: Login) -> list[str]:
    """Build an interactive ssh command line with Muster's key and pinned host keys. Pure."""
    options = ssh_options(settings, machine)[1::2]
    kept = [option for option in options if option.partition("=")[0] in _NEEDED]
    return [
        "ssh",
        *(() if chosen.port is None else ("-p", str(chosen.port))),
        "-i",
        str(ssh_key(settings)),
        *(part for option in kept for part in ("-o", option)),
        f"{chosen.user}@{machine.address}",
    ]


def awake_text(
    on: Sequence[str], off: Sequence[str], new: Sequence[str], language: str = "en"
) -> str:
    """Which machines are on, which are not, and which never joined. Pure."""
    groups = {"awake-some" if off else "awake-all": on, "awake-off": off, "awake-new": new}
    parts = [
        translate(key, language, names=_some(names), count=len(names), total=len(on) + len(off))
        for key, names in groups.items()
        if names
    ]
    return " ".join(parts) or translate("machines-none", language)


def _some(names: Sequence[str]) -> str:
    more = f" (+{len(names) - _SHOWN})" if len(names) > _SHOWN else ""
    return ", ".join(names[:_SHOWN]) + more
