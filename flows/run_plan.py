"""Perform several operations in order, and stop at the first failure."""

from contextlib import closing
from typing import Any

from prefect.logging import get_run_logger

from catalogue.deployments import PREFECT_USER
from catalogue.entries import deployed
from catalogue.operation import refusal
from catalogue.plans import PLAN_FLOW, is_done, results_of
from catalogue.requests import flow_parameters
from clients.prefect.client import RetryingPrefect
from fleet.machines.operations.results import read_results
from flows.runtime import finishing
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.runs import current_run, in_step, label_run
from flows.runtime.step import logged_as_step
from flows.steps.many_machines import skip_if_missed
from flows.steps.operations.perform import perform


@lifecycle_flow(name=PLAN_FLOW)
def run_plan(
    steps: list[dict[str, Any]], machines: list[str] | None = None, requested_by: str = PREFECT_USER
) -> str:
    """Perform operations in order, and stop at the first failure. A retry goes on from there.

    Args:
        steps: Each has an operation's `tool`, and its `arguments` as an approval shows them.
        machines: The machines of all steps, to find the run by.
        requested_by: Who asked, for the timeline.
    """
    run, log = current_run(), get_run_logger()
    label_run(machines or ())
    skip_if_missed("a plan")
    known = {each.tool: each for each in deployed(run.settings.site).values()}
    changes = {number: step for number, step in enumerate(steps, 1) if not step.get("is_read")}
    for step in changes.values():
        if step["tool"] not in known:
            raise refusal("plan-unknown-step", tool=step["tool"])
    with closing(RetryingPrefect(run.settings)) as prefect:
        earlier = read_results(prefect.artifacts(run.id))
    said = []
    for number, step in changes.items():
        if is_done(step, results_of(number, earlier)):
            continue
        finishing.stop_if_requested(run)
        operation = known[step["tool"]]
        log.info("Step %d of %d: %s.", number, len(steps), operation.name)
        with in_step(number), logged_as_step(f"step {number} of {len(steps)} ({operation.name})"):
            parameters = flow_parameters(operation, step["arguments"], requested_by)
            said.append(perform(operation, parameters))
    return " ".join(said)
