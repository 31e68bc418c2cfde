"""The CLI entry point: registers the commands and prints errors.

Command modules import their dependencies lazily, so that `./muster machine list` does not wait for
imports that only `up` needs.
"""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli.commands import (
    ansible,
    assets,
    backup,
    ca,
    chat,
    cluster,
    deploy,
    doctor,
    env,
    expert,
    init,
    job,
    key,
    lab,
    look,
    machine,
    memory,
    mute,
    notify,
    operations,
    restore,
    schedule,
    sign_in,
    status,
    talk,
    todo,
    up,
    volume,
)
from cli.dev import bench, test
from cli.output.failure import host_error, print_failure
from cli.output.next_command import suggest_next_command
from fleet.configuration.product import IS_INSTALLED
from fleet.errors import MusterError

if TYPE_CHECKING:
    from pydantic_core import ErrorDetails

app = typer.Typer(
    name="muster",
    cls=operations.WithOwnOperations,
    help="From a pile of old PCs to a cluster you can talk to.",
    epilog="Settings come from options, MUSTER_ variables or muster.toml: see docs/settings.md.",
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
)


def _print_version(wanted: bool) -> None:
    if wanted:
        from fleet.configuration.product import version

        typer.echo(f"Muster {version().partition('+')[0]}")
        raise typer.Exit


@app.callback()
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


app.command("up")(up.up)
app.command("status")(status.status)
app.command("init")(init.init)
app.command("ansible", context_settings=ansible.CONTEXT)(ansible.ansible)
if not IS_INSTALLED:  # a package has no tests
    app.command("test", context_settings=test.CONTEXT)(test.test)
    app.command("bench", context_settings=test.CONTEXT)(bench.bench)
app.command("chat")(chat.chat)
app.command("talk")(talk.talk)
app.command("sign-in")(sign_in.sign_in)
app.add_typer(machine.app, name="machine")
app.add_typer(look.app, name="look")
app.add_typer(schedule.app, name="schedule")
app.add_typer(job.app, name="job")
app.add_typer(cluster.app, name="cluster")
app.add_typer(backup.app, name="backup")
app.command("restore")(restore.restore)
app.add_typer(volume.app, name="volume")
app.add_typer(todo.app, name="todo")
app.command("mute")(mute.mute)
app.command("unmute")(mute.unmute)
app.add_typer(notify.app, name="notify")
app.command("deploy")(deploy.deploy)
app.command("env")(env.env)
app.command("doctor")(doctor.doctor)
app.add_typer(lab.app, name="lab")
app.add_typer(key.app, name="key")
app.add_typer(ca.app, name="ca")
app.add_typer(assets.app, name="assets")
app.add_typer(expert.app, name="expert")
app.add_typer(expert.plans, name="plan")
app.add_typer(memory.app, name="memory")
operations.register(app)


def main() -> None:
    """Run a command; on failure, print one line with the error and one with the remedy."""
    try:
        app(prog_name="muster")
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
