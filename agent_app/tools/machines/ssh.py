"""Runs the agent's read-only commands over SSH, with pinned host keys."""

import asyncio
from collections.abc import Callable

from agent_app.control_node import pinned_host_keys
from agent_app.errors import ToolFailed, ToolRefused
from agent_app.records import ToolResult
from agent_app.runs.run_endings import code_block
from clients.ssh.client import CommandInterrupted, run_bounded
from fleet.base.messages import Text, localized
from fleet.base.plain_text import one_line, plain
from fleet.base.processes.children import Ended
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import HostKeysChanged
from standalone.base.failure_output import cause_in
from standalone.base.remote_text import show_command

LONGEST_SECONDS = 600
USUAL_SECONDS = 30
_SHOWN_OUTPUT = 1_500
_LONGEST_LINE = 160


async def run_on_machine(
    settings: Settings,
    machine: Machine,
    argv: list[str],
    *,
    seconds: float,
    language: str = "en",
    limit: int | None = None,
    redact: Callable[[str], str] = str,
) -> ToolResult:
    """Run a command on a machine. The result has a summary in `language`, with the output as
    details.

    Raises Unreachable, HostKeysChanged, VerificationFailed (the machine refuses our key),
    SetupFailed, or ToolFailed (timeout, or connection lost mid-command).
    """
    await asyncio.to_thread(check_pinned, settings, machine)
    try:
        ended = await run_bounded(
            settings, machine, argv, seconds=seconds, limit=limit or settings.tool_output_limit
        )
    except CommandInterrupted as error:
        raise ToolFailed(error.detail, remedy=error.remedy) from None
    return make_result(machine, argv, ended, language, redact)


def make_result(
    machine: Machine,
    argv: list[str],
    ended: Ended,
    language: str,
    redact: Callable[[str], str] = str,
) -> ToolResult:
    """Build the tool's result from a finished command. Pure."""
    stdout, stderr = plain(ended.stdout), plain(ended.stderr)
    # The gate could not recognise a secret that the summary cuts in half.
    text = summary(machine.name, argv, redact(stdout), redact(stderr), ended.exit_code).to(language)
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


def summary(machine: str, argv: list[str], output: str, errors: str, exit_code: int) -> Text:
    """The beginning of the output, or the error. Pure."""
    shown, lines = one_line(" ".join(argv), 80), output.strip().splitlines()
    if exit_code:
        cause = cause_in(errors.strip() or output, _LONGEST_LINE) or f"exit code {exit_code}"
        return Text(
            "ssh-failed", machine=machine, command=shown, why=one_line(cause, _LONGEST_LINE)
        )
    line, block = "".join(lines[:1]), code_block(output.strip("\n"), _SHOWN_OUTPUT)
    count = len(lines) + (len(line) > _LONGEST_LINE)
    return Text("ssh-output", machine=machine, command=shown, count=count, line=line, block=block)


def check_pinned(settings: Settings, machine: Machine) -> None:
    """Raise unless the machine's pinned host keys are those in the registry."""
    if not machine.address:
        raise localized(ToolRefused, "ssh-no-address", machine=machine.name)
    keys = pinned_host_keys(settings, machine)
    if not keys:
        raise localized(ToolRefused, "ssh-unpinned", machine=machine.name)
    current = machine.ssh_host_keys
    if current is not None and {f"{machine.id} {key}" for key in current} != keys:
        raise localized(HostKeysChanged, "ssh-pins-differ", machine=machine.name)
