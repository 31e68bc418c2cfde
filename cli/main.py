"""The CLI entry point: the options of `muster` itself, and how errors are printed.

Command modules import their dependencies lazily, so that `./muster machine list` does not wait for
imports that only `up` needs.
"""

import os
import sys
from pathlib import Path
from typing import TYPE_CHECKING, Annotated

import typer

from cli import completion
from cli.control_node.handover import hand_over, refuse_on_standby
from cli.top_group import TopGroup
from runtime import own_site
from runtime.terminal.failure import host_error, print_failure
from runtime.terminal.next_command import suggest_next_command
from standalone.base.errors import MusterError

if TYPE_CHECKING:
    from pydantic_core import ErrorDetails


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


app = typer.Typer(
    name="muster",
    cls=TopGroup,
    callback=muster,
    context_settings={"help_option_names": ["--help", "-h"], "max_content_width": 100},
    no_args_is_help=True,
    add_completion=False,
    pretty_exceptions_enable=False,
    rich_markup_mode=None,
)


def main() -> None:
    """Run a command; on failure, print one line with the error and one with the remedy."""
    try:
        hand_over(sys.argv[1:])
        refuse_on_standby(sys.argv[1:])
        own_site.prepare(sys.argv[1:])
        if os.environ.get(completion.VARIABLE):
            completion.start_completing()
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


def _describe(problem: ErrorDetails) -> str:
    """A problem with one setting, without its value, which may be a secret."""
    name = str(problem["loc"][0]).upper()
    return f"MUSTER_{name}: {problem['msg'].removeprefix('Value error, ')}"
