"""Show a control node's recovery, and the logs of its runs."""

from collections.abc import Mapping
from functools import partial
from pathlib import Path

import typer

from fleet.home.settings import Settings
from netboot.first_boot import installer
from runtime.opening import open_prefect
from runtime.terminal import flow_run
from runtime.terminal.steps import shown_steps
from tasks.home.control_node.recovery import FirstBoot, Frontend

_FIRST_BOOT = FirstBoot(
    installer.installer, installer.operator_keys, Path(installer.CONFIG_PATH), installer.UNIT_NAME
)


def frontend(settings: Settings, *, as_json: bool = False) -> Frontend:
    tell = partial(typer.echo, err=as_json)

    def run(flow: str, parameters: Mapping[str, object]) -> None:
        with open_prefect(settings) as prefect:
            started = flow_run.start(prefect, f"{flow}/{flow}", parameters)
            flow_run.follow(settings, prefect, started, tell)

    def follow(run_id: str) -> None:
        with open_prefect(settings) as prefect:
            flow_run.follow(settings, prefect, flow_run.find(prefect, run_id), tell)

    return Frontend(shown_steps(as_json=as_json), tell, run, follow, _FIRST_BOOT)
