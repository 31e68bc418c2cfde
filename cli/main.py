"""The CLI entry point: registers the commands and prints errors.

Command modules import their dependencies lazily, so that `./muster machine list` does not wait for
imports that only `up` needs.
"""

import os
import sys
from importlib import import_module
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer
from typer.models import CommandInfo

from cli import completion
from cli.control_node.handover import hand_over
from cli.grammar import DECLARED_AS
from cli.top_group import TopGroup
from cli.tree import Declared, arrange, commands_in
from runtime import own_site
from runtime.terminal.failure import host_error, print_failure
from runtime.terminal.next_command import suggest_next_command
from standalone.base.errors import MusterError
from standalone.base.product import IS_INSTALLED

if TYPE_CHECKING:
    from pydantic_core import ErrorDetails

# Where in `cli` each command or group is declared. The catalogue adds its operations.
_COMMANDS = {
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
    "runs": "commands.runs.app",
    "audit": "commands.audit.audit",
    "alert": "commands.alert.app",
    "completion": "completion.completion",
    "cluster": "commands.cluster.app",
    "control-node": "commands.control_node.app",
    "self": "commands.self_update.app",
    "backup": "commands.backup.app",
    "restore": "commands.restore.restore",
    "take-over": "commands.take_over.take_over",
    "volume": "commands.volume.app",
    "todo": "commands.todo.app",
    "mute": "commands.mute.mute",
    "unmute": "commands.mute.unmute",
    "settings": "commands.settings.app",
    "limit": "commands.limit.app",
    "room": "commands.room.app",
    "notify": "commands.notify.app",
    "deploy": "commands.deploy.deploy",
    "env": "commands.env.env",
    "doctor": "commands.doctor.doctor",
    "lab": "commands.lab.app",
    "key": "commands.key.app",
    "ca": "commands.ca.app",
    "assets": "commands.assets.app",
    "stick": "commands.stick.stick",
    "expert": "commands.expert.app",
    "plan": "commands.expert.plans",
    "memory": "commands.memory.app",
}
_HELP = ["--help", "-h"]
if IS_INSTALLED:  # a package has no tests
    del _COMMANDS["test"], _COMMANDS["bench"]


def _print_version(context: typer.Context, wanted: bool) -> None:
    if wanted and not context.resilient_parsing:
        from standalone.base.product import version

        typer.echo(f"Muster {version().partition('+')[0]}")
        raise typer.Exit


def muster(
    version: Annotated[
        bool,
        typer.Option(
            "--version", callback=_print_version, is_eager=True, help="Show the version and exit."
        ),
    ] = False,
    site: Annotated[
        Path | None,
        typer.Option(help="Your site folder (MUSTER_SITE); muster init makes one."),
    ] = None,
    verbose: Annotated[
        bool, typer.Option("--verbose", help="Print every Ansible task of a run, not its progress.")
    ] = False,
) -> None:
    """From a pile of old PCs to a cluster you can talk to."""
    del version
    if site:
        os.environ["MUSTER_SITE"] = str(site)
    if verbose:
        os.environ["MUSTER_VERBOSE"] = "true"


def make_app(first: str = "", second: str = "") -> typer.Typer:
    """The application. Given a command's first words, it leaves out the other commands."""
    app = typer.Typer(
        name="muster",
        cls=TopGroup,
        callback=muster,
        context_settings={"help_option_names": _HELP, "max_content_width": 100},
        no_args_is_help=True,
        add_completion=False,
        pretty_exceptions_enable=False,
        rich_markup_mode=None,
    )
    if first in _HELP:
        return app
    for typed in (f"{first} {second}", first):
        path = DECLARED_AS.get(typed, typed)
        if path != typed or path.partition(" ")[0] in _COMMANDS:
            declared = _declared_by_modules({path.partition(" ")[0]})
            if path != typed and path not in declared:
                declared = _with_operations(declared)
            if path != typed or isinstance(declared.get(path), CommandInfo):
                arrange(app, declared, typed)
                return app
    # A group needs the modules of all its verbs, and an unknown word those of all commands.
    sources = {old.split()[0] for new, old in DECLARED_AS.items() if new.split()[0] == first}
    declared = _with_operations(_declared_by_modules({first, *sources}))
    if sources or first in declared:
        arrange(app, declared, first)
    else:
        arrange(app, _with_operations(_declared_by_modules(set(_COMMANDS))))
    return app


def _declared_by_modules(names: set[str]) -> dict[str, Declared]:
    declared: dict[str, Declared] = {}
    for name in sorted(names & _COMMANDS.keys()):
        place, _, attribute = _COMMANDS[name].rpartition(".")
        module = import_module(f"cli.{place}")
        if isinstance(found := getattr(module, attribute), typer.Typer):
            declared |= {name: found, **dict(commands_in(found, name))}
        else:
            context = getattr(module, "CONTEXT", None)
            declared[name] = CommandInfo(callback=found, context_settings=context)
    return declared


def _with_operations(declared: dict[str, Declared]) -> dict[str, Declared]:
    """A module's own command takes the place of the generated one."""
    from cli.commands import operations

    for path, each in operations.commands():
        declared.setdefault(path, each)
    return declared


def __getattr__(name: str) -> typer.Typer:
    if name != "app":
        raise AttributeError(name)
    return make_app()


def main() -> None:
    """Run a command; on failure, print one line with the error and one with the remedy."""
    try:
        hand_over(sys.argv[1:])
        own_site.prepare(sys.argv[1:])
        is_completing = os.environ.get(completion.VARIABLE)
        words = completion.start_completing() if is_completing else sys.argv[1:] or _HELP
        make_app(*words[:2])(prog_name="muster")
    except MusterError as error:
        print_failure(error.detail, error.remedy)
        suggest_next_command(error)
        sys.exit(1)
    except ValueError as error:
        problems = _settings_problems(error)
        if not problems:
            raise
        for problem in problems:
            print_failure(problem, "docs/reference/settings.md describes every setting.")
        suggest_next_command()
        sys.exit(1)
    except Exception as error:
        fault = host_error(error)
        if fault is None:
            raise
        print_failure(fault.detail, fault.remedy)
        suggest_next_command()
        sys.exit(1)


def _settings_problems(error: ValueError) -> list[str]:
    """Describe each invalid MUSTER_ variable, if the error concerns the settings."""
    from pydantic import ValidationError
    from pydantic_settings import SettingsError

    if isinstance(error, ValidationError) and error.title == "Settings":
        return [_describe(problem) for problem in error.errors(include_url=False)]
    return [str(error)] if isinstance(error, SettingsError) else []


def _describe(problem: "ErrorDetails") -> str:
    """A problem with one setting, without its value, which may be a secret."""
    name = str(problem["loc"][0]).upper()
    return f"MUSTER_{name}: {problem['msg'].removeprefix('Value error, ')}"
