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

from cli.control_node.handover import hand_over
from cli.groups import Group
from cli.output.failure import host_error, print_failure
from cli.output.next_command import suggest_next_command
from fleet.configuration.product import IS_INSTALLED
from fleet.errors import MusterError

if TYPE_CHECKING:
    from pydantic_core import ErrorDetails

# Where in `cli` each command or group is. The catalogue adds its operations.
_COMMANDS = {
    "up": "commands.up.up",
    "status": "commands.status.status",
    "init": "commands.init.init",
    "ansible": "commands.ansible.ansible",
    "test": "dev.test.test",
    "bench": "dev.bench.bench",
    "chat": "commands.chat.chat",
    "talk": "commands.talk.talk",
    "sign-in": "commands.sign_in.sign_in",
    "machine": "commands.machine.app",
    "look": "commands.look.app",
    "schedule": "commands.schedule.app",
    "job": "commands.job.app",
    "cluster": "commands.cluster.app",
    "control-node": "commands.control_node.app",
    "backup": "commands.backup.app",
    "restore": "commands.restore.restore",
    "volume": "commands.volume.app",
    "todo": "commands.todo.app",
    "mute": "commands.mute.mute",
    "unmute": "commands.mute.unmute",
    "settings": "commands.settings.app",
    "limit": "commands.limit.app",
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
if IS_INSTALLED:  # a package has no tests
    del _COMMANDS["test"], _COMMANDS["bench"]


def _print_version(wanted: bool) -> None:
    if wanted:
        from fleet.configuration.product import version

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
        cls=Group,
        callback=muster,
        epilog="Settings come from options, MUSTER_ variables or muster.toml: "
        "see docs/settings.md.",
        no_args_is_help=True,
        add_completion=False,
        pretty_exceptions_enable=False,
    )
    for name in [first] if first in _COMMANDS else _COMMANDS:
        place, _, attribute = _COMMANDS[name].rpartition(".")
        module = import_module(f"cli.{place}")
        if isinstance(found := getattr(module, attribute), typer.Typer):
            app.add_typer(found, name=name)
            is_complete = any(each.name == second for each in found.registered_commands)
        else:
            app.command(name, context_settings=getattr(module, "CONTEXT", None))(found)
            is_complete = True
        if name == first and is_complete:
            return app
    from cli.commands import operations

    operations.register(app)
    if first == "--help":  # it shows neither the commands' parameters nor the groups' commands
        for command in app.registered_commands:
            command.help, command.callback = command.help or command.callback.__doc__, lambda: None
        for group in app.registered_groups:
            group.typer_instance = typer.Typer(help=typer.main.solve_typer_info_help(group))
    return app


def __getattr__(name: str) -> typer.Typer:
    if name != "app":
        raise AttributeError(name)
    return make_app()


def main() -> None:
    """Run a command; on failure, print one line with the error and one with the remedy."""
    try:
        hand_over(sys.argv[1:])
        make_app(*sys.argv[1:3])(prog_name="muster")
    except MusterError as error:
        print_failure(error.detail, error.remedy)
        suggest_next_command(error)
        sys.exit(1)
    except ValueError as error:
        problems = _settings_problems(error)
        if not problems:
            raise
        for problem in problems:
            print_failure(problem, "docs/settings.md describes every setting.")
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
