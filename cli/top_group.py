"""The group `muster` itself: its help, and the owner's operations."""

import os
from collections import ChainMap
from pathlib import Path
from typing import Any

import typer

from cli.command import Command
from cli.groups import Group
from cli.output.help_text import OVERVIEW
from cli.output.usage import summary
from cli.tree import Commands
from standalone.base.errors import MusterError


class TopGroup(Group):
    """Reads the owner's operations only for help, and for a name that is no command."""

    def __init__(self, **kwargs: Any) -> None:
        super().__init__(**kwargs | {"commands": Commands()})

    def format_help(self, ctx: Any, formatter: Any) -> None:
        formatter.write(OVERVIEW)
        if _may_have_operations(ctx) and (own := _own_commands(ctx)[0]):
            with formatter.section("Your operations"):
                formatter.write_dl([(name, summary(each)) for name, each in own.items()])

    def list_commands(self, ctx: Any) -> list[str]:
        if _may_have_operations(ctx):
            self._add(_own_commands(ctx)[0])
        return super().list_commands(ctx)

    def resolve_command(self, ctx: Any, args: list[str]) -> tuple[str | None, Any, list[str]]:
        if (name := args[0]) not in self.commands:
            own, errors = _own_commands(ctx)
            if name in errors and not ctx.resilient_parsing:
                raise errors[name]
            self._add(own)
        return super().resolve_command(ctx, args)

    def _add(self, own: dict[str, Any]) -> None:
        self.commands = ChainMap(self.commands, own)


def _own_commands(ctx: Any) -> tuple[dict[str, Any], dict[str, MusterError]]:
    """The owner's commands, and the errors of the files that are no operations."""
    from catalogue.entries import all_operations
    from catalogue.site import read_operations
    from cli.commands.operations import command_of
    from fleet.home.settings import load_settings

    try:
        site = ctx.params.get("site") or load_settings().site
    except MusterError, ValueError:  # the next real command reports it
        return {}, {}
    found, errors = read_operations(Path(site), all_operations().values())
    own = typer.Typer(rich_markup_mode=None)
    for name, operation in found.items():
        own.command(name, cls=Command)(command_of(operation))
    return dict(typer.main.get_group(own).commands), errors


def _may_have_operations(ctx: Any) -> bool:
    """A guess without the settings, whose import would double the time of --help."""
    import tomllib

    from fleet.home.configuration.site import find_site

    named = ctx.params.get("site") or os.environ.get("MUSTER_SITE")
    try:
        if config := os.environ.get("MUSTER_CONFIG"):
            named = named or tomllib.loads(Path(config).read_text("utf-8")).get("site")
        return (find_site(named) / "operations").is_dir()
    except MusterError, OSError, ValueError, TypeError:
        return True
