"""The tool `code_runner`: sandboxed Python and shell, with named input and output files."""

import asyncio
import dataclasses
import hashlib
import re
from collections.abc import Mapping

from agent_app.approvals.tool import Arguments, Tool, takes, tool
from agent_app.errors import ToolRefused
from agent_app.records import Caller, Origin, ToolResult
from agent_app.sandbox.sandbox import PROGRAM, Done, Execution, Limits, run_in_sandbox
from agent_app.sandbox.service import run_in_service
from agent_app.sandbox.workspaces import Workspace, check_name
from fleet.base.messages import translate
from fleet.base.plain_text import plain
from fleet.base.processes.children import Ended, Stop
from fleet.home.settings import Settings

COMMANDS: Mapping[str, tuple[str, ...]] = {
    "python": ("/usr/bin/python3", "-X", "utf8", PROGRAM),
    "shell": ("/usr/bin/bash", "--noprofile", "--norc", PROGRAM),
}
_AT_ONCE = 2
_LONGEST_SECONDS = 120
_USUAL_SECONDS = 20
_SPARE_SECONDS = 30
_CODE_LIMIT = 65_536
_FILES = 16
_SIGNS = {
    "python": re.compile(
        r"\A#!.*python|\bprint\(|^(import \w|from [\w.]+ import |def \w+\()", re.M
    ),
    "shell": re.compile(r"\A#!.*sh\b|(^|[;|&]|\bdo|\bthen)\s*(echo|printf|seq) ", re.M),
}
_NAMES = {
    "type": "array",
    "items": {"type": "string", "minLength": 1, "maxLength": 100},
    "maxItems": _FILES,
    "uniqueItems": True,
}
_PARAMETERS = takes(
    {
        "language": {"type": "string", "enum": sorted(COMMANDS)},
        "code": {"type": "string", "minLength": 1, "maxLength": _CODE_LIMIT},
        "inputs": _NAMES | {"description": "Files of this conversation to put beside the code"},
        "outputs": _NAMES | {"description": "Files that the code writes, to keep afterwards"},
        "seconds": {"type": "integer", "minimum": 1, "maximum": _LONGEST_SECONDS},
    },
    "code",
)


def make_tools(settings: Settings, *, search_path: str | None = None) -> list[Tool]:
    """Build the tool `code_runner`. `search_path` overrides PATH for finding bubblewrap.

    The tool counts as read-only: outside the sandbox it changes only the conversation's files. Its
    output is untrusted if it had input files. Its `data` holds `exit_code`, `stdout`, `stderr`,
    `cut`, `stopped` (None or the reason), `seconds`, `files` {name: {size, sha256}} and `missing`
    {name: reason}.
    """
    # A semaphore belongs to the loop that first waits on it: the agent's.
    slots = asyncio.Semaphore(_AT_ONCE)

    @tool(_PARAMETERS, timeout=_LONGEST_SECONDS + _SPARE_SECONDS)
    async def code_runner(arguments: Arguments, caller: Caller) -> ToolResult:
        """Run Python or shell code in a sandbox without network; the files of this conversation go
        in and come out by name. For computing, parsing and converting.
        """
        workspace = Workspace(settings, caller.conversation)
        limits = make_limits(settings, arguments)
        async with slots:
            execution = await asyncio.to_thread(make_execution, workspace, arguments)
            if settings.sandbox_socket:
                done = await run_in_service(settings.sandbox_socket, execution, limits)
            else:
                done = await run_in_sandbox(execution, limits, search_path=search_path)
            await asyncio.to_thread(_keep, workspace, done)
        result = make_result(done, untrusted=bool(execution.files))
        is_for_a_program = caller.by_model or caller.origin is Origin.MCP or execution.outputs
        return result if is_for_a_program else _in_words(result, limits, caller)

    return [code_runner]


def guess_language(code: str) -> str | None:
    """The language that the code is clearly written in. Pure."""
    return next((name for name, sign in _SIGNS.items() if sign.search(code)), None)


def verbatim(text: str, caller: Caller) -> str:
    """A text in a code block that it cannot close; without one for speech, which skips those."""
    if caller.origin is Origin.VOICE:
        return text
    fence = "`" * max([2, *map(len, re.findall("`+", text))]) + "`"
    return f"{fence}\n{text}\n{fence}"


def make_limits(settings: Settings, arguments: Arguments) -> Limits:
    """The limits of one run. Pure."""
    return dataclasses.replace(
        Limits(),
        seconds=float(arguments.get("seconds", _USUAL_SECONDS)),
        output=settings.tool_output_limit,
    )


def make_execution(workspace: Workspace, arguments: Arguments) -> Execution:
    """Build a sandbox execution from the arguments and load its input files. Raises ToolRefused."""
    command = COMMANDS.get(
        arguments.get("language") or guess_language(arguments["code"]) or "python"
    )
    code = arguments["code"].encode("utf-8", "replace")
    inputs, outputs = arguments.get("inputs", ()), arguments.get("outputs", ())
    if command is None or len(code) > 4 * _CODE_LIMIT or max(len(inputs), len(outputs)) > _FILES:
        raise ToolRefused("This cannot be run.", remedy="See the tool's parameters.")
    names = tuple(check_name(name) for name in outputs)
    files = {check_name(name): workspace.read(name) for name in inputs}
    if sum(map(len, files.values())) > Limits().folder_size // 2:
        raise ToolRefused(
            "The combined size of these files is too large for the sandbox.",
            remedy=f"At most {Limits().folder_size >> 21} MiB.",
        )
    return Execution(command=command, program=code, files=files, outputs=names)


def make_result(done: Done, *, untrusted: bool) -> ToolResult:
    """Build the tool's result from a sandbox run. Pure."""
    ended = done.ended
    stdout, stderr = plain(ended.stdout), plain(ended.stderr)
    data = {
        "exit_code": ended.exit_code,
        "stdout": stdout,
        "stderr": stderr,
        "cut": ended.cut,
        "stopped": ended.stopped and ended.stopped.value,
        "seconds": round(ended.seconds, 3),
        "files": {
            name: {"size": len(content), "sha256": hashlib.sha256(content).hexdigest()}
            for name, content in done.files.items()
        },
        "missing": dict(done.missing),
    }
    parts = [_headline(ended)]
    parts += [f"{name}:\n{text}" for name, text in (("stdout", stdout), ("stderr", stderr)) if text]
    if ended.cut:
        parts.append("(The output was longer; this is its beginning.)")
    if done.files:
        parts.append(f"Files kept: {', '.join(done.files)}.")
    parts += [f"{name} was not kept: {why}." for name, why in done.missing.items()]
    return ToolResult(
        ok=ended.stopped is None and ended.exit_code == 0,
        text="\n".join(parts),
        data=data,
        untrusted=untrusted,
    )


def _in_words(result: ToolResult, limits: Limits, caller: Caller) -> ToolResult:
    """The result as an answer to a person."""
    data, language = result.data, caller.language
    parts = [
        verbatim(data[name].rstrip("\n"), caller) for name in ("stdout", "stderr") if data[name]
    ]
    if data["stopped"]:
        why = Stop(data["stopped"]).name.lower()
        parts.append(translate("code-stopped", language, why=why, seconds=limits.seconds))
    elif data["exit_code"]:
        parts.append(translate("code-failed", language, code=data["exit_code"]))
    if data["cut"]:
        parts.append(translate("code-cut", language))
    text = "\n".join(parts) or translate("code-silent", language)
    return result.model_copy(update={"text": text})


def _headline(ended: Ended) -> str:
    if ended.stopped is not None:
        return f"Stopped after {ended.seconds:.1f} s: {ended.stopped.value}."
    return f"Ended with exit code {ended.exit_code} after {ended.seconds:.1f} s."


def _keep(workspace: Workspace, done: Done) -> None:
    for name, content in done.files.items():
        workspace.write(name, content)
