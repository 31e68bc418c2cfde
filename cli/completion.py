"""Shell completion: the shell calls `muster` with VARIABLE set, and typer answers."""

import os
from contextlib import suppress
from pathlib import Path
from typing import Annotated, Any, Literal

import typer

VARIABLE = "_MUSTER_COMPLETE"


def completion(
    shell: Annotated[Literal["bash", "zsh", "fish"], typer.Argument(help="Your shell.")],
) -> None:
    """Print the script that completes commands, options and machines' names.

    Add `eval "$(muster completion bash)"` to ~/.bashrc, or the same with zsh to ~/.zshrc.
    For fish: `muster completion fish > ~/.config/fish/completions/muster.fish`.
    """
    from typer._completion_shared import get_completion_script

    typer.echo(get_completion_script(prog_name="muster", complete_var=VARIABLE, shell=shell))


def start_completing() -> list[str]:
    """Let typer answer the shell. Returns the finished words after the program's name."""
    from typer._completion_classes import completion_init

    completion_init()
    if words := os.environ.get("COMP_WORDS"):
        return words.split()[1 : int(os.environ["COMP_CWORD"])]
    return f"{os.environ.get('_TYPER_COMPLETE_ARGS', '')}.".split()[1:-1]


def complete_machines(ctx: Any, incomplete: str) -> list[Any]:
    """Complete the last of several names that commas separate."""
    from typer._click.shell_completion import CompletionItem

    if site := ctx.find_root().params.get("site"):
        os.environ["MUSTER_SITE"] = str(site)
    before, comma, begun = incomplete.rpartition(",")
    return [CompletionItem(before + comma + name) for name in _names() if name.startswith(begun)]


def _names() -> list[str]:
    """Pressing Tab neither prints an error nor creates a home."""
    from cli.registry import registry, settings
    from fleet.registry import machines

    with suppress(Exception):
        loaded = settings()
        if loaded.database_url or Path(loaded.registry_url.partition(":///")[2]).is_file():
            with registry(loaded) as opened, opened.read() as session:
                return [each.name for each in machines.listing(session)]
    return []
