"""Preview an operation, confirm it once, and run or schedule it."""

import asyncio
import getpass
import os
import uuid
from collections.abc import Mapping, Sequence
from contextlib import closing
from functools import partial
from textwrap import indent
from typing import Any

import typer

from agent_app.plain_text import plain
from agent_app.tools.machines.operation_preview import preview
from agent_app.tools.machines.operation_request import flow_parameters, resolve, title
from cli.flow_run import RunFailed, follow
from cli.output.render import print_json
from cli.registry import known_machines, settings_for_machines
from clients.prefect.client import Prefect
from clients.prefect.models import FlowRun, machine_tags
from fleet.errors import InvalidRequest
from fleet.operations.models import MachineResult, Operation, read_results
from fleet.schedules import load_when
from fleet.settings import Settings


def operate(
    operation: Operation,
    given: Mapping[str, Any],
    *,
    plan: bool,
    yes: bool,
    as_json: bool,
    force: bool = False,
) -> None:
    """Run the operation for a command's arguments. Raises RunFailed if any machine failed."""
    settings = settings_for_machines()
    known = known_machines(settings)
    exact = asyncio.run(resolve(settings, known, operation, given))
    shown = asyncio.run(preview(settings, known, operation, exact)).text
    typer.echo(f"{title(operation, exact)}\n{shown}", err=as_json)
    user = os.environ.get("SUDO_USER") or getpass.getuser()
    parameters = flow_parameters(operation, exact, f"{user} (cli)")
    if plan:
        if as_json:
            print_json({"parameters": parameters, "when": exact.get("when"), "preview": shown})
        return
    if not yes:
        typer.confirm("Go ahead?", abort=True, err=True)
    elif exact.get("force") and not force:
        raise InvalidRequest(
            "This may cost the cluster its quorum, so nothing was started.",
            remedy="Run the command without --yes and confirm at the prompt, or add --force.",
        )
    key = uuid.uuid4().hex
    with closing(Prefect(settings)) as prefect:
        if "when" not in exact:
            name, tags = exact["machine"][:200], machine_tags(parameters["machines"])
            run = prefect.create_run(
                operation.deployment, parameters, idempotency_key=key, name=name, tags=tags
            )
            _follow(settings, prefect, run, as_json=as_json)
            return
        when = load_when(exact["when"])
        schedule = prefect.create_schedule(operation.deployment, parameters, when, key=key)
    typer.echo(f"Scheduled. To undo it: muster schedule cancel {schedule.short_id}", err=as_json)
    if as_json:
        print_json(schedule)


def _follow(settings: Settings, prefect: Prefect, run: FlowRun, *, as_json: bool) -> None:
    progress = partial(typer.echo, err=True)
    progress(f"run {settings.flow_run_url(run.id)} (Ctrl-C does not stop it)")
    failure = None
    try:
        follow(settings, prefect, run, progress)
    except RunFailed as error:
        failure = error
    (print_json if as_json else _print_results)(read_results(prefect.artifacts(run.id)))
    if failure:
        raise failure


def _print_results(results: Sequence[MachineResult]) -> None:
    for result in results:
        output = indent(result.stdout + result.stderr + "[…]" * result.cut, "    ")
        typer.echo(plain(f"{result.sentence()}\n{output}").rstrip())
