"""Print the states of applications."""

from collections.abc import Iterable
from typing import TYPE_CHECKING

import typer

from fleet.base.messages import translate

if TYPE_CHECKING:
    from fleet.cluster.jobs.deployments import JobState


def print_wake_hints(jobs: Iterable[JobState]) -> None:
    for machine in sorted({each.machine_to_wake for each in jobs} - {""}):
        typer.echo(translate("application-wake", "en", machine=machine))
