"""Command groups that suggest the right command for a common synonym."""

import shlex
from collections.abc import Mapping
from difflib import get_close_matches
from typing import Any

from typer.core import TyperGroup

from cli.output.usage import write_help

_LONGEST = 80
MEANT: Mapping[str, Mapping[str, str]] = {
    "muster": {
        "help": "--help",
        "version": "--version",
        "start": "up",
        "health": "status",
        "install": "package install",
        "update": "machine update",
        "upgrade": "machine update",
        "reboot": "machine reboot",
        "shutdown": "machine power-off",
        "list": "machine list",
        "ls": "machine list",
        "logs": "job logs",
        "log": "runs logs",
        "jobs": "job status",
        "deploy": "job deploy",
        "run": "exec",
        "restore": "backup restore",
        "config": "settings list",
    },
    "machine": {
        "remove": "retire",
        "delete": "retire",
        "rm": "retire",
        "install": "approve",
        "status": "show",
        "info": "show",
        "new": "add",
        "create": "add",
        "restart": "reboot",
        "shutdown": "power-off",
        "upgrade": "update",
    },
    "job": {
        "kill": "stop",
        "remove": "stop",
        "run": "deploy",
        "rerun": "dispatch",
        "ls": "status",
        "list": "status",
    },
}
_ENDS = "Ctrl-C in the terminal of `{path} up` ends Muster."
_SAID = "The agent understands plain words: `{path} chat {said}`."


class Group(TyperGroup):
    """A group whose error for an unknown command names the one that was probably meant."""

    def format_help(self, ctx: Any, formatter: Any) -> None:
        write_help(self, ctx, formatter)

    def resolve_command(self, ctx: Any, args: list[str]) -> tuple[str | None, Any, list[str]]:
        if args and args[0] not in self.commands and not args[0].startswith("-"):
            hint = self._hint(ctx, args)
            if hint and not ctx.resilient_parsing:
                ctx.fail(f"No such command {args[0][:_LONGEST]!r}. {hint}")
        return super().resolve_command(ctx, args)

    def _hint(self, ctx: Any, args: list[str]) -> str | None:
        is_top, path = ctx.parent is None, ctx.command_path
        meant = MEANT.get("muster" if is_top else str(ctx.info_name), {}).get(args[0].lower())
        if meant:
            return f"Did you mean `{path} {meant}`?"
        if not is_top or get_close_matches(args[0], self.commands, cutoff=0.65):
            return None
        if args[0].lower() in {"stop", "down", "quit", "exit"} and len(args) == 1:
            return _ENDS.format(path=path)
        return _SAID.format(path=path, said=shlex.join(args)[:_LONGEST])
