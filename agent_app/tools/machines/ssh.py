"""The tool `ssh`: one command on one machine of the registry, whose host keys are pinned."""

import asyncio
import shlex
from collections.abc import Awaitable, Callable

from agent_app.control_node import pinned_host_keys
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.models import Caller, Risk, ToolResult
from agent_app.plain_text import one_line, plain
from agent_app.tools.machines.command_risk import judge_command
from agent_app.tools.machines.ssh_text import sentence
from agent_app.tools.model import Arguments, Tool
from clients.ssh.client import CommandInterrupted, run_bounded
from fleet.errors import HostKeysChanged, UnknownMachine
from fleet.host.children import Ended
from fleet.host.ssh_logins import login
from fleet.models import Machine
from fleet.settings import Settings

FindMachine = Callable[[str], Awaitable[Machine | None]]

_LONGEST_SECONDS = 600
_USUAL_SECONDS = 30
_SPARE_SECONDS = 30
_WORDS = 64
_LETTERS = 4096
_PARAMETERS = {
    "type": "object",
    "additionalProperties": False,
    "required": ["machine", "command"],
    "properties": {
        "machine": {"type": "string", "minLength": 1, "maxLength": 63},
        "command": {
            "type": "array",
            "items": {"type": "string", "maxLength": _LETTERS},
            "minItems": 1,
            "maxItems": _WORDS,
            "description": 'The program and its arguments, as ["systemctl", "status", "ssh"]',
        },
        "seconds": {"type": "integer", "minimum": 1, "maximum": _LONGEST_SECONDS},
        "machine_id": {
            "type": "string",
            "maxLength": 63,
            "description": "Leave this out: it is filled in, so that another machine that gets "
            "the same name later is not taken for this one",
        },
    },
}


def make_tools(settings: Settings, find_machine: FindMachine) -> list[Tool]:
    """The tool `ssh`. `find_machine` gives the registry's machine of a name, or None, or raises
    UnknownMachine.

    What a machine says is untrusted. The result's `data` holds `machine`, `exit_code`, `stdout`,
    `stderr`, `cut` and `seconds`; a connection that fails raises instead.
    """

    async def run(arguments: Arguments, caller: Caller) -> ToolResult:
        machine = await _look_up(find_machine, arguments)
        return await run_on_machine(
            settings,
            machine,
            check_command(arguments["command"]),
            seconds=float(arguments.get("seconds", _USUAL_SECONDS)),
            language=caller.language,
        )

    async def settle(arguments: Arguments) -> Arguments:
        machine = await _look_up(find_machine, arguments)
        return {**arguments, "machine_id": machine.id}

    async def preview(arguments: Arguments) -> str:
        machine = await _look_up(find_machine, arguments)
        argv = check_command(arguments["command"])
        user = (await asyncio.to_thread(login, settings, machine)).user
        where = f"{machine.name} ({machine.address}) as {user}"
        return f"On {where}, {_VERBS[judge_command(argv)]}:\n{show_command(argv)}"

    return [
        Tool(
            name="ssh",
            description="Run one command on a machine of the registry. Commands that only look "
            "(uptime, df -h, systemctl status, journalctl -u X -n 50 --no-pager, …) run at once; "
            "all others need the owner's approval. No shell: pass the argument list.",
            parameters=_PARAMETERS,
            run=run,
            risk=lambda arguments: judge_command(arguments["command"]),
            preview=preview,
            challenge=lambda arguments: arguments["machine"],
            settle=settle,
            timeout=_LONGEST_SECONDS + _SPARE_SECONDS,
        )
    ]


_VERBS = {
    Risk.READ: "a command that only looks",
    Risk.WRITE: "a command that may change something",
    Risk.DESTRUCTIVE: "a command that DESTROYS something or hides what it does",
}


def check_command(argv: object) -> list[str]:
    """The argument list, if it is one that can be sent. Raises ToolRefused."""
    if (
        not isinstance(argv, list)
        or not 0 < len(argv) <= _WORDS
        or not all(isinstance(word, str) and len(word) <= _LETTERS for word in argv)
        or not argv[0].strip()
        or any("\0" in word for word in argv)
    ):
        raise ToolRefused(
            "This is no command.",
            remedy=f"Pass 1 to {_WORDS} words, the program first, none with a NUL.",
        )
    return argv


def show_command(argv: list[str]) -> str:
    """The command as it will be run, on one line: what cannot be seen is written out. Pure."""
    return " ".join(shlex.quote(word) if word.isprintable() else "$" + ascii(word) for word in argv)


async def run_on_machine(
    settings: Settings,
    machine: Machine,
    argv: list[str],
    *,
    seconds: float,
    language: str = "en",
) -> ToolResult:
    """Run the command there; however this is left, it is ended there with all that it started.
    The result's text is a sentence in `language`, its details are what the command printed.

    Raises Unreachable, HostKeysChanged, VerificationFailed (the machine refuses our key),
    SetupFailed, or ToolFailed (out of time, connection lost in the middle).
    """
    await asyncio.to_thread(_see_that_it_is_pinned, settings, machine)
    try:
        ended = await run_bounded(
            settings, machine, argv, seconds=seconds, limit=settings.tool_output_limit
        )
    except CommandInterrupted as error:
        raise ToolFailed(error.detail, remedy=error.remedy) from None
    return make_result(machine, argv, ended, language)


def make_result(
    machine: Machine, argv: list[str], ended: Ended, language: str = "en"
) -> ToolResult:
    """What the tool says of a command that ran to its end. Pure."""
    stdout, stderr = plain(ended.stdout), plain(ended.stderr)
    text = sentence(machine.name, argv, stdout, stderr, ended.exit_code, language)
    details = [f"$ {show_command(argv)}", *(part.rstrip("\n") for part in (stdout, stderr) if part)]
    if ended.exit_code:
        details.append(f"(exit code {ended.exit_code})")
    if ended.cut:
        details.append("(The output was longer; this is its beginning.)")
    data = {
        "machine": machine.name,
        "exit_code": ended.exit_code,
        "stdout": stdout,
        "stderr": stderr,
        "cut": ended.cut,
        "seconds": round(ended.seconds, 3),
    }
    return ToolResult(
        ok=ended.exit_code == 0, text=text, details="\n".join(details), data=data, untrusted=True
    )


async def _look_up(find_machine: FindMachine, arguments: Arguments) -> Machine:
    """The machine that is meant. Raises UnknownMachine, and ToolRefused when the name is another
    machine's by now.
    """
    name, known_as = arguments["machine"], arguments.get("machine_id")
    machine = await find_machine(name)
    if machine is None or machine.name != name:
        raise UnknownMachine(
            f"There is no machine named {one_line(name, 63)!r} in the registry.",
            remedy="ssh reaches machines by their names: muster machine list",
        )
    if known_as not in {None, machine.id}:
        raise ToolRefused(
            f"{machine.name} is not the machine that was meant: another one has its name now.",
            remedy=f"Look at it, and ask anew: muster machine show {machine.name}",
        )
    return machine


def _see_that_it_is_pinned(settings: Settings, machine: Machine) -> None:
    if not machine.address:
        raise ToolRefused(
            f"{machine.name} has no address yet.",
            remedy=f"It has not called home; see: muster machine show {machine.name}",
        )
    keys = pinned_host_keys(settings, machine)
    if not keys:
        raise ToolRefused(
            f"{machine.name} has no pinned SSH host keys, so nobody could tell who answers.",
            remedy=f"Provision it once; that pins the keys it called home with: {machine.name}.",
        )
    current = machine.ssh_host_keys
    if current is not None and {f"{machine.id} {key}" for key in current} != keys:
        raise HostKeysChanged(
            f"The pinned SSH host keys of {machine.name} are not those in the registry.",
            remedy="It called home anew since; provision it, which pins the new ones.",
        )
