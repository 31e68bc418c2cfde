"""Preview an operation, confirm it once, and run or schedule it."""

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
from catalogue.deployments import deployment_of
from catalogue.operation import Operation
from catalogue.requests import examine, flow_parameters, title
from cli.flow_run import RunFailed, follow
from cli.output.render import print_json
from cli.registry import known_machines, settings_for_machines
from clients.prefect.client import Prefect
from clients.prefect.models import FlowRun, machine_tags
from fleet.errors import InvalidRequest
from fleet.operations.models import MachineResult, read_results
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
    request = examine(settings, known_machines(settings), operation, given)
    exact, shown = request.exact, request.preview()
    typer.echo(plain(f"{title(operation, exact)}\n{shown}"), err=as_json)
    user = os.environ.get("SUDO_USER") or getpass.getuser()
    parameters = flow_parameters(operation, exact, f"{user} (cli)")
    if plan:
        if as_json:
            print_json({"parameters": parameters, "when": exact.get("when"), "preview": shown})
        return
    has_loss = exact.get("force") and not force
    if has_loss and yes:
        raise InvalidRequest(
            f"Nothing was started. {request.warnings()[0]}",
            remedy="Run the command without --yes and confirm at the prompt, or add --force.",
        )
    # A command on the cluster names all that it does, so it asks only about a loss.
    if not yes and (has_loss or not operation.on_cluster):
        typer.confirm("Go ahead?", abort=True, err=True)
    if force and not parameters["accept"]:  # it overrules a lock on the shutdown, but no new loss
        parameters |= {"force": True, "accept": []}
    key = uuid.uuid4().hex
    with closing(Prefect(settings)) as prefect:
        if operation.is_own:
            prefect.declare(deployment_of(operation))
        if "when" not in exact:
            name, tags = (
                exact.get("machine", "")[:200],
                machine_tags(parameters.get("machines", ())),
            )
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
        # On machines, the log's last lines only repeat the results.
        follow(settings, prefect, run, progress, 0 if "machines" in run.parameters else 2)
    except RunFailed as error:
        failure = error
    (print_json if as_json else _print_results)(read_results(prefect.artifacts(run.id)))
    if failure:
        raise failure


def _print_results(results: Sequence[MachineResult]) -> None:
    for result in results:
        output = indent(result.stdout + result.stderr + "[…]" * result.cut, "    ")
        typer.echo(plain(f"{result.sentence()}\n{output}").rstrip())
