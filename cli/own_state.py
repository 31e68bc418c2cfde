"""Change Muster's own state from a command. Importing this module is cheap."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

import typer

if TYPE_CHECKING:
    from catalogue.operation import Operation


def change(
    entry: Operation, given: Mapping[str, Any], plan: bool, yes: bool, as_json: bool, **more: Any
) -> Any:
    """Submit the change, and return what it has made. With `plan`, the command ends here."""
    from cli.operation_run import submit

    done = submit(entry, given, plan=plan, yes=yes, as_json=as_json, **more)
    if plan:
        raise typer.Exit
    return done.value if done else None


def user() -> str:
    """Who runs this command, also through sudo."""
    from cli.auditing import requester

    return requester().who
