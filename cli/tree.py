"""Arrange the declared commands under their nouns, as `cli/grammar.py` says."""

from collections.abc import Iterator, Mapping
from copy import copy

import typer
from typer.models import CommandInfo

from cli.command import Command
from cli.grammar import NOUNS, RENAMED, SUPERSEDED
from cli.groups import Group

Declared = CommandInfo | typer.Typer


def commands_in(group: typer.Typer, path: str) -> Iterator[tuple[str, Declared]]:
    """All commands and groups below this one, each with its words."""
    for each in group.registered_commands:
        name = each.name or typer.main.get_command_name(getattr(each.callback, "__name__", ""))
        yield f"{path} {name}", each
    for each in group.registered_groups:
        if inner := each.typer_instance:
            if each.name:
                yield f"{path} {each.name}", inner
            yield from commands_in(inner, f"{path} {each.name}" if each.name else path)


def arrange(app: typer.Typer, declared: Mapping[str, Declared], only: str = "") -> None:
    """Add the commands in all their spellings; with `only`, those that begin with these words."""
    spelt = dict(_spellings(declared))
    groups = {"": app}

    def group_at(path: str) -> typer.Typer:
        if path not in groups:
            parent, _, name = path.rpartition(" ")
            hidden = all(each.hidden for at, each in spelt.items() if at.startswith(f"{path} "))
            groups[path] = _group_like(declared.get(path))
            if path in NOUNS:
                groups[path].info.help = NOUNS[path]
            group_at(parent).add_typer(groups[path], name=name, cls=Group, hidden=hidden)
        return groups[path]

    for path, command in spelt.items():
        if not only or f"{path} ".startswith(f"{only} "):
            parent, _, command.name = path.rpartition(" ")
            command.cls = Command
            group_at(parent).registered_commands.append(command)


def _spellings(declared: Mapping[str, Declared]) -> Iterator[tuple[str, CommandInfo]]:
    for path, each in declared.items():
        new = RENAMED.get(path)
        if isinstance(each, typer.Typer):
            if new and each.registered_callback:  # what the group does without a verb
                yield new, CommandInfo(callback=each.registered_callback.callback)
            continue
        old = copy(each)
        if new:
            yield new, copy(each)
        if new or path in SUPERSEDED:
            old.hidden, old.epilog = True, SUPERSEDED.get(path, f"This is now: muster {new}")
        yield path, old


def _group_like(declared: Declared | None) -> typer.Typer:
    group = typer.Typer(no_args_is_help=True)
    if isinstance(declared, typer.Typer):
        group.info, group.registered_callback = copy(declared.info), declared.registered_callback
    return group
