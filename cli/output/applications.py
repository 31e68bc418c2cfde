"""Print the states of applications."""

from collections.abc import Sequence
from typing import TYPE_CHECKING

import typer

from fleet.base.messages import translate

if TYPE_CHECKING:
    from fleet.cluster.jobs.deployments import JobState


def print_wake_hints(jobs: Sequence[JobState]) -> None:
    """Print the commands that bring back the machines for which applications wait."""
    for machine in sorted({each.machine_to_wake for each in jobs} - {""}):
        typer.echo(translate("application-wake", "en", machine=machine))
    for machine in sorted({each.machine_to_undrain for each in jobs} - {""}):
        typer.echo(translate("application-undrain", "en", machine=machine))
