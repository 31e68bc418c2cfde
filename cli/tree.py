"""Where each command is declared. A command is imported and built when it is first used."""

from collections.abc import Iterator, Mapping
from copy import copy
from functools import cache
from importlib import import_module
from typing import Any

import typer
from typer.models import CommandInfo

from cli.command import Command
from cli.groups import Group
from standalone.base.product import IS_INSTALLED

Declared = CommandInfo | typer.Typer

# A function or a Typer below `cli`. A verb is listed if its group need not import its module.
# The catalogue adds its operations.
_PLACES = {
    "up": "commands.up.up",
    "status": "commands.status.status",
    "init": "commands.init.init",
    "ansible": "commands.ansible.ansible",
    "test": "commands.test.test",
    "bench": "commands.bench.bench",
    "chat": "commands.chat.chat",
    "talk": "commands.talk.talk",
    "sign-in": "commands.sign_in.sign_in",
    "machine": "commands.machine.app",
    "look": "commands.look.app",
    "schedule": "commands.schedule.app",
    "job": "commands.job.app",
    "job deploy": "commands.job_deploy.deploy",
    "job validate": "commands.job_deploy.validate",
    "job search": "commands.job_store.search",
    "job notes": "commands.job_store.notes",
    "job open": "commands.job_open.open_in_browser",
    "job exec": "commands.access.execute",
    "job cp": "commands.access.copy",
    "runs": "commands.runs.app",
    "audit": "commands.audit.audit",
    "alert": "commands.alert.app",
    "completion": "completion.completion",
    "cluster": "commands.cluster.app",
    "control-node": "commands.control_node.app",
    "self": "commands.self_update.app",
    "backup": "commands.backup.app",
    "backup restore": "commands.backup_restore.restore",
    "take-over": "commands.take_over.take_over",
    "volume": "commands.volume.app",
    "todo": "commands.todo.app",
    "settings": "commands.settings.app",
    "limit": "commands.limit.app",
    "room": "commands.room.app",
    "calendar": "commands.calendar.app",
    "env": "commands.env.env",
    "doctor": "commands.doctor.doctor",
    "lab": "commands.lab.app",
    "key": "commands.key.app",
    "ca": "commands.ca.app",
    "assets": "commands.assets.app",
    "stick": "commands.stick.stick",
    "house": "commands.house.app",
    "model": "commands.model.app",
    "drawer": "commands.drawer.app",
    "memory": "commands.memory.app",
}
if IS_INSTALLED:  # a package has no tests
    del _PLACES["test"], _PLACES["bench"]


class Commands(Mapping[str, Any]):
    """The commands of one group, by name. A module's command replaces a generated one."""

    def __init__(self, noun: str = "", verbs: Mapping[str, CommandInfo] | None = None) -> None:
        self._noun = noun
        self._verbs = verbs or {}
        self._built: dict[str, Any] = {}

    def __getitem__(self, name: str) -> Any:
        if name not in self._built:
            self._built[name] = _build(name, self._declared(name))
        return self._built[name]

    def __iter__(self) -> Iterator[str]:
        paths = (path.rpartition(" ") for path in (*_PLACES, *_generated()))
        listed = (name for noun, _, name in paths if noun == self._noun)
        return iter(dict.fromkeys([*self._verbs, *listed]))

    def __len__(self) -> int:
        return sum(1 for _ in self)

    def _declared(self, name: str) -> Declared:
        if name.split() != [name]:  # "job deploy" in quotes is no command
            raise KeyError(name)
        if name in self._verbs:
            return self._verbs[name]
        path = f"{self._noun} {name}".strip()
        return _imported(_PLACES[path]) if path in _PLACES else _generated()[path]


def _imported(place: str) -> Declared:
    module_name, _, attribute = place.rpartition(".")
    module = import_module(f"cli.{module_name}")
    if isinstance(found := getattr(module, attribute), typer.Typer):
        return found
    return CommandInfo(callback=found, context_settings=getattr(module, "CONTEXT", None))


@cache
def _generated() -> dict[str, Declared]:
    from cli.commands import operations

    return dict(operations.commands())


def _build(name: str, declared: Declared) -> Any:
    if isinstance(declared, typer.Typer):
        verbs: Any = Commands(name, dict(_verbs_of(declared)))
        help_text = declared.info.help
        return Group(
            name=name, commands=verbs, help=help_text, no_args_is_help=True, rich_markup_mode=None
        )
    command = copy(declared)
    command.name, command.cls = name, Command
    return typer.main.get_command_from_info(
        command, pretty_exceptions_short=False, rich_markup_mode=None
    )


def _verbs_of(group: typer.Typer) -> Iterator[tuple[str, CommandInfo]]:
    for each in group.registered_commands:
        yield each.name or typer.main.get_command_name(getattr(each.callback, "__name__", "")), each
    for each in group.registered_groups:
        if each.typer_instance:
            yield from _verbs_of(each.typer_instance)
