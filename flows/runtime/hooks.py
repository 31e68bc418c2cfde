"""Locking and end-of-run hooks shared by all flows.

`lifecycle_flow` turns a function into a Prefect flow. Prefect calls the hooks with exactly the
keywords `flow`, `flow_run` and `state`; the crash and cancellation hooks run in the worker, after
the flow's process has ended.
"""

from collections.abc import Callable
from functools import wraps
from typing import Any

import prefect
from prefect.client.orchestration import get_client
from prefect.client.schemas.objects import FlowRun, State
from prefect.flows import Flow
from prefect.logging.handlers import APILogWorker
from prefect.logging.loggers import flow_run_logger

from catalogue.entries import all_operations
from clients import host_programs
from clients.prefect.failures import reason_of, subject_of, work_name
from clients.prefect.responses import machine_of
from fleet.base.processes import marked
from fleet.home import todo
from fleet.home.settings import Settings, load_settings
from fleet.machines.states import ProvisioningState
from flows.runtime import failures
from flows.runtime.masking import masked, masked_errors
from flows.runtime.runs import entered, flow_run_id, now
from standalone.base.errors import MusterError
from tasks.machines.ansible import playbook_runs

_ENDING_SECONDS = 5.0
_FLUSH_SECONDS = 5.0
_CANCELLED = frozenset({"CANCELLING", "CANCELLED"})


def lifecycle_flow[**P, R](
    *, name: str, flow_run_name: str | None = None, is_fenced: bool = True
) -> Callable[[Callable[P, R]], Flow[P, R]]:
    """Create a flow that holds its run lock while running and records every outcome.

    Failure adds a TODO.md entry and ends provisioning for `job_id` or `machine`. Cancellation only
    ends provisioning. Success resolves matching entries. The result is persisted, so a retried
    parent does not rerun the flow. Only the active Muster runs a flow that `is_fenced`.
    It first installs the programs that its entry in the catalogue `needs`.
    """

    def decorate(body: Callable[P, R]) -> Flow[P, R]:
        @wraps(body)
        def run(*args: P.args, **kwargs: P.kwargs) -> R:
            with masked_errors(), entered(flow_run_id(), is_fenced=is_fenced) as current:
                if entry := all_operations().get(name):
                    host_programs.provide(current.settings, entry.needs)
                return masked(body(*args, **kwargs))

        return prefect.flow(
            name=name,
            flow_run_name=flow_run_name,
            persist_result=True,
            result_serializer="json",
            on_completion=[tick_entries],
            on_failure=[record_failure],
            on_crashed=[record_crash],
            on_cancellation=[record_cancellation],
        )(run)

    return decorate


def tick_entries(flow: Flow[..., Any], flow_run: FlowRun, state: State) -> None:
    """On success, resolve the matching TODO.md entries."""
    del state
    if _is_child(flow_run):
        return
    settings = load_settings()
    with get_client(sync_client=True) as client:
        tags = client.read_flow_run(flow_run.id).tags
    success = todo.run_succeeded(
        flow_run_id=str(flow_run.id),
        flow=work_name(flow.name, flow_run.parameters or {}),
        machine=subject_of(flow.name, flow_run.parameters or {}, machine_of(tags)),
        now=now(),
    )
    if todo.update(settings.todo_file, resolves=success):
        flow_run_logger(flow_run, flow).info("entries in TODO.md ticked")


def record_failure(flow: Flow[..., Any], flow_run: FlowRun, state: State) -> None:
    """On failure, update the registry and write a TODO.md entry."""
    if _is_child(flow_run):
        return
    APILogWorker.drain_all(timeout=_FLUSH_SECONDS)
    _record(load_settings(), flow, flow_run, state)


def record_crash(flow: Flow[..., Any], flow_run: FlowRun, state: State) -> None:
    """On a crash, kill leftover processes, update the registry and write a TODO.md entry."""
    if _is_child(flow_run):
        return
    settings = load_settings()
    _clean_up(settings, flow_run)
    message = "the run that called it crashed"
    if failures.settle_children(settings, str(flow_run.id), message) in _CANCELLED:
        return
    _record(settings, flow, flow_run, state)


def record_cancellation(flow: Flow[..., Any], flow_run: FlowRun, state: State) -> None:
    """On cancellation, kill leftover processes and update the registry; no TODO.md entry."""
    if _is_child(flow_run):
        return
    settings = load_settings()
    _clean_up(settings, flow_run)
    _end_work(settings, flow_run, ProvisioningState.CANCELLED, state.message or "cancelled")
    failures.settle_children(settings, str(flow_run.id), "the run that called it was cancelled")
    flow_run_logger(flow_run, flow).info("cancelled; the machine is free")


def _record(settings: Settings, flow: Flow[..., Any], flow_run: FlowRun, state: State) -> None:
    log = flow_run_logger(flow_run, flow)
    # The registry first: it needs no Prefect, and the layers behind this one mend the rest.
    reason = reason_of(state.message, state.name or state.type.value)
    _end_work(settings, flow_run, ProvisioningState.FAILED, reason)
    if failures.record(settings, str(flow_run.id)):
        log.info("recorded in %s", settings.todo_file)


def _end_work(
    settings: Settings, flow_run: FlowRun, outcome: ProvisioningState, reason: str
) -> None:
    work = failures.work_of(flow_run.parameters or {})
    try:
        failures.end_work(settings, str(flow_run.id), work, outcome, reason, now())
    except MusterError as error:
        # The entry in TODO.md is owed all the same.
        flow_run_logger(flow_run).warning("the work of this run: %s", error)


def _clean_up(settings: Settings, flow_run: FlowRun) -> None:
    left = marked.marked(marked.RUN_MARK, str(flow_run.id))
    marked.end(left, grace=_ENDING_SECONDS)
    # Ansible's supervisor removes its folder, unless it is killed too or Ansible writes there.
    try:
        playbook_runs.remove_leftovers(settings)
    except (MusterError, OSError) as error:
        flow_run_logger(flow_run).warning("cannot remove the run's folder: %s", error)


def _is_child(flow_run: FlowRun) -> bool:
    return flow_run.parent_task_run_id is not None
