"""The trials of the cluster's models, for `model list`."""

from collections.abc import Sequence
from datetime import UTC, datetime

import typer

from fleet.home import control_node
from fleet.home.settings import Settings
from fleet.machines.own_computer import own_member
from fleet.models.choice import read_host
from fleet.models.placement import measured_speed
from fleet.models.speed import Host
from fleet.models.trials import Trial
from runtime.opening import cluster_members
from runtime.terminal.render import print_table, since

_VERDICTS = {"pending": "not tried yet", "untried": "timed", "broken": "no answer"}


def with_measurements(settings: Settings, trials: Sequence[Trial]) -> Host:
    """This host, with the speeds that were measured on it as a member of the cluster."""
    is_asked = trials and control_node.has_agent()
    if not (here := is_asked and own_member(cluster_members(settings))):
        return read_host()
    speeds = {each.sha256: measured_speed(trials, each.sha256, [here.name]) for each in trials}
    return read_host().model_copy(update={"measured": {k: v for k, v in speeds.items() if v}})


def print_trials(trials: Sequence[Trial]) -> None:
    """Print each model's last trial on each set of machines, the newest first."""
    if not trials:
        return
    now, newest = datetime.now(UTC), sorted(trials, key=lambda each: each.at, reverse=True)
    typer.echo("\nMeasured on the cluster, in tokens/s:")
    print_table(
        ("model", "machines", "reads", "writes", "trial", "when"),
        [
            (
                each.model,
                " + ".join(each.machines),
                *(f"{rate:.1f}" if rate else "" for rate in (each.reading, each.writing)),
                _VERDICTS.get(each.verdict, each.verdict),
                f"{since(each.at, now)} ago",
            )
            for each in newest
        ],
    )
    for each in newest:
        if each.reason:
            typer.echo(each.sentence)
