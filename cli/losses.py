"""The guard for commands whose flows are not in the catalogue."""

import typer

from catalogue.guard import Disturbances, enforce
from catalogue.requests import assess
from cli.registry import known_machines
from fleet.settings import Settings


def accepted(settings: Settings, changes: Disturbances, *, may_lose: bool) -> dict[str, list[str]]:
    """Print what a change would cost, and return the flow's parameter that accepts it."""
    request = assess(settings, known_machines(settings), changes)
    enforce(request.losses, request.kinds if may_lose else ())
    for warning in request.warnings():
        typer.echo(warning, err=True)
    return {"accept": request.kinds} if request.kinds else {}
