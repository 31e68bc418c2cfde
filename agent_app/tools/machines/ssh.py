"""The tool `ssh`: one command on one machine of the registry, whose host keys are pinned."""

import asyncio
import contextlib
import math
import os
import re
import shlex
from collections.abc import Awaitable, Callable
from enum import StrEnum

from agent_app.control_node import pinned_host_keys
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.models import Caller, Risk, ToolResult
from agent_app.plain_text import one_line, plain
from agent_app.sandbox.children import Ended, PipeReader, run_child
from agent_app.tools.machines.command_risk import judge_command
from agent_app.tools.machines.ssh_text import sentence
from agent_app.tools.model import Arguments, Tool
from fleet.errors import HostKeysChanged, SetupFailed, UnknownMachine
from fleet.host.ssh_logins import login
from fleet.host.ssh_options import SSH_FAILED, connection_error, ssh_command
from fleet.models import Machine
from fleet.settings import Settings

FindMachine = Callable[[str], Awaitable[Machine | None]]

_LONGEST_SECONDS = 600
_USUAL_SECONDS = 30
_SPARE_SECONDS = 30
_WORDS = 64
_LETTERS = 4096
_LOG_LIMIT = 262_144
_LOG_SECONDS = 2.0
# So much later than we do, the machine gives up by itself, should it not hear that we did.
_REMOTE_SPARE_SECONDS = 5
# The command takes the place of this shell, whose process group sshd made for it alone. Beside it
# waits a process that reads its end of the connection; when the command has ended, when nobody is
# there any more or after $1 seconds it kills what is left of the group. (The input is kept as 3
# because shells give /dev/null to what they start in the background.)
_REMOTE_SCRIPT = (
    "exec 3<&0; "
    'setsid sh -c \'timeout "$1" cat; kill -9 -"$0"\' "$$" "$1" <&3 3<&- >/dev/null 2>&1 & '
    'shift; exec "$@" </dev/null 3<&-'
)
# ssh's log says so when the machine told how the command ended.
_TOLD = re.compile(r"client_input_channel_req: channel \d+ rtype exit-(status|signal)")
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
# Nothing but this one command goes over the connection, and nobody's agent or terminal with it.
_CLOSED = (
    "ClearAllForwardings=yes",
    "ForwardAgent=no",
    "ForwardX11=no",
    "Tunnel=no",
    "IdentityAgent=none",
    "PermitLocalCommand=no",
    "ControlPath=none",
    "ControlMaster=no",
    "RequestTTY=no",
    "EscapeChar=none",
    "PreferredAuthentications=publickey",
    "ConnectionAttempts=1",
    "LogLevel=DEBUG1",
)


class Reached(StrEnum):
    """The stage that a connection reached."""

    COMMAND = "the command ran to its end"
    LOST = "the connection was lost while the command ran"
    NOT = "there was no connection"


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
    # ssh closes what it inherits, but opens its log by name: here, our end of a pipe.
    receiving, sending = os.pipe()
    reader = PipeReader(_LOG_LIMIT)
    with os.fdopen(sending, "wb", buffering=0) as mine:
        await reader.listen(os.fdopen(receiving, "rb", buffering=0))
        try:
            log = f"/proc/{os.getpid()}/fd/{sending}"
            command = await asyncio.to_thread(
                make_command, settings, machine, argv, log=log, seconds=seconds
            )
            ended = await run_child(
                command, timeout=seconds, limit=settings.tool_output_limit, keep_stdin=True
            )
            mine.close()
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(reader.closed.wait(), _LOG_SECONDS)
        except FileNotFoundError:
            raise SetupFailed(
                "There is no ssh here.", remedy="Install it: apt-get install openssh-client"
            ) from None
        finally:
            reader.stop()
    _raise_for_connection(machine, ended, plain(bytes(reader.heard.kept)))
    return make_result(machine, argv, ended, language)


def make_command(
    settings: Settings, machine: Machine, argv: list[str], *, log: str, seconds: float
) -> list[str]:
    """ssh's own command line. The remote shell gets each word quoted.

    ssh's own words go to `log`, so that stderr is the command's alone. The command lives as long
    as ssh's standard input is open, and at most a little longer than `seconds`.
    """
    *options, dashes, address = ssh_command(settings, machine)
    closed = [part for option in _CLOSED for part in ("-o", option)]
    limit = str(math.ceil(seconds) + _REMOTE_SPARE_SECONDS)
    remote = shlex.join(["exec", "sh", "-c", _REMOTE_SCRIPT, "sh", limit, *argv])
    return [*options, *closed, "-E", log, dashes, address, remote]


def judge_connection(exit_code: int, said: str) -> Reached:
    """How far a call came, from ssh's exit code and its log. Pure.

    ssh ends with 255 when it was not told how the command ended, and by a signal of ours.
    """
    if 0 <= exit_code != SSH_FAILED:
        return Reached.COMMAND
    lines = said.splitlines()
    if any(line.startswith("debug1: ") and _TOLD.search(line) for line in lines):
        return Reached.COMMAND
    if any(line.startswith("Authenticated to ") for line in lines):
        return Reached.LOST
    return Reached.NOT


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


def _raise_for_connection(machine: Machine, ended: Ended, said: str) -> None:
    if ended.stopped is not None:
        raise ToolFailed(
            f"The command on {machine.name} was given up after {ended.seconds:.0f} s: "
            f"{ended.stopped.value}.",
            remedy="It is ended there too. Give it more time, or ask for less output.",
        )
    reached = judge_connection(ended.exit_code, said)
    if reached is Reached.NOT:
        words = [line for line in said.splitlines() if not line.startswith("debug")]
        error = connection_error(machine, "\n".join(words))
        error.detail = one_line(error.detail, 600)
        raise error
    if reached is Reached.LOST:
        raise ToolFailed(
            f"The connection to {machine.name} was lost while the command ran.",
            remedy="See what it did before you run it again.",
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
