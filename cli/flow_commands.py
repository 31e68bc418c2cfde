"""Three ways in which a command runs an entry whose action is an existing flow."""

import os
from collections.abc import Callable
from dataclasses import replace
from functools import partial
from typing import Any

import typer
from sqlalchemy.exc import SQLAlchemyError

from catalogue.operation import Operation
from catalogue.requests import Arguments, Request, flow_parameters
from cli.operation_run import follow_log, submit
from fleet.cluster.jobs.plan_digest import DIGEST_ARTIFACT
from runtime.opening import known_machines, settings_for_machines
from runtime.terminal.flow_run import run_to_end
from runtime.terminal.render import print_json
from standalone.base.errors import MusterError

Artifacts = dict[str | None, Any]


def run_flow(
    operation: Operation, given: Arguments, *, plan: bool, as_json: bool, **more: Any
) -> None:
    """Submit it and print its log; `more` goes to `submit`."""
    done = submit(operation, given, plan=plan, as_json=as_json, **more)
    follow_log(done, as_json=as_json)
    if as_json and not plan:
        print_json({"run": done and done.run and done.run.id})


def run_planned(
    operation: Operation,
    given: Arguments,
    *,
    plan: bool,
    yes: bool,
    as_json: bool,
    question: str,
    always_checks: bool = False,
    is_needed: Callable[[Artifacts], bool] = lambda _: True,
) -> Artifacts:
    """Show a check run's plan and ask; then run exactly that plan. Returns the plan's artifacts."""
    checked: Artifacts = {}

    def check(request: Request) -> Request:
        if yes and not (plan or always_checks):
            return request
        wanted = flow_parameters(operation, request.exact | {"check": True}, "")
        tell = partial(typer.echo, err=as_json)
        checked.update(run_to_end(settings_for_machines(), operation.deployment, wanted, tell=tell))
        exact = request.exact | {"digest": checked[DIGEST_ARTIFACT]}
        return replace(request, exact=exact, is_needed=yes or is_needed(checked))

    # The check run's log is the preview.
    done = submit(
        operation, given, plan=plan, yes=yes, question=question, refine=check, show=lambda _: None
    )
    return follow_log(done, as_json=as_json) | checked


def run_here(
    operation: Operation, given: Arguments, work: Callable[[], object], *, plan: bool, **more: Any
) -> None:
    """Do work that loses nothing in this process, even if the registry is lost or damaged."""
    if plan or _has_registry():
        submit(operation, given, plan=plan, here=work, **more)
    else:
        work()


def _has_registry() -> bool:
    settings = settings_for_machines()
    # Opening one would create it, and a backup could no longer tell that it is missing.
    if settings.database_url is None and not os.path.exists(settings.home / "registry.db"):
        return False
    try:
        known_machines(settings)
    except MusterError, OSError, SQLAlchemyError:
        typer.echo("The audit log misses this change: the registry cannot be read.", err=True)
        return False
    return True
