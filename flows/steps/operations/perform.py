"""Perform an operation of the catalogue: lock, look, guard, act, verify."""

import asyncio
from collections.abc import Collection, Mapping
from contextlib import ExitStack, nullcontext
from dataclasses import replace
from functools import partial
from typing import Any, cast

from prefect.exceptions import TerminationSignal
from prefect.logging import get_run_logger

from catalogue import guard
from catalogue.deployments import flow_signature
from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Cluster, ClusterSteps, Operation, Steps, Values, finish
from catalogue.parameters import Parameter, values_in
from catalogue.state import State, StateActor
from clients.cluster.connection import answering
from clients.cluster.workload import Snapshot
from fleet.applications import basis
from fleet.cluster import inventory
from fleet.cluster.jobs import names as job_names
from fleet.machines.operations.results import MachineResult
from fleet.machines.records import Machine
from flows.runtime.runs import current_run, label_run
from flows.runtime.step import run_step
from flows.steps.cluster.maintenance import maintenance_lock
from flows.steps.guarding import check
from flows.steps.many_machines import Batch, log_result, publish, skip_if_missed
from flows.steps.operations import rolling
from flows.steps.operations.actors import MachineActor
from flows.steps.target import Target
from standalone.base.errors import StillStarting
from standalone.base.remote_text import sanitize, show_command


def perform(operation: Operation, given: Mapping[str, Any]) -> str:
    """Run an operation with its flow's parameters, and return the results in words.

    Raises MusterError if it failed anywhere, or started too late.
    """
    given = values_in(flow_signature(operation), given)
    values = {each.name: given[each.name] for each in operation.parameters}
    accepted = given["accept"]
    if accepted is None:
        accepted = guard.KINDS if given["force"] else ()
    if operation.on_cluster:
        return _on_cluster(operation, values, accepted, given)
    batch = Batch(operation.name, _subject(operation, values), operation.sets.format_map(values))
    batch.select(given["machines"], given["machine_ids"] or (), given["requested_by"])
    try:
        batch.skip_if_missed()
        _on_machines(batch, operation, values, accepted, given)
    except TerminationSignal:
        batch.record_interruption()
        raise
    finally:
        publish(batch.results.values())
        inventory.refresh(batch.run.settings, batch.run.records.fleet)  # with what was remembered
    batch.raise_for_failures()
    return batch.summary


def _on_machines(
    batch: Batch,
    operation: Operation,
    values: Values,
    accepted: Collection[str],
    given: Mapping[str, Any],
) -> None:
    run, expected = batch.run, operation.disturbs(values)
    takes_turns = operation.rolling or guard.touches_cluster(replace(expected, outage=None))
    takes_turns = takes_turns and not expected.is_guess
    # Machines that go down side by side are checked together, before the first of them.
    is_joint = not takes_turns and (bool(expected.outage) or expected.is_guess)

    def act(target: Target, cluster: Snapshot | None = None) -> MachineResult:
        def look() -> tuple[Steps, Change]:
            steps = cast("Steps", operation.steps(target.shell, **values))
            return steps, next(steps)

        if operation.in_process:
            return _on_state(operation, values, accepted, target.requested_by, target.machine)
        basis.require_same(given["basis"], [target.machine])
        if takes_turns:
            rolling.connect(target)
        steps, change = target.step("look", look, retry=target.is_expected_up)
        disturbs = Disturbance() if is_joint else change.disturbs or expected
        disturbs = expected if target.was_interrupted else disturbs
        if disturbs != Disturbance():
            cluster = target.step("guard", lambda: check(run, {target.name: disturbs}, accepted))
        return finish(steps, MachineActor.of(target, cluster, force=given["force"]))

    if takes_turns:
        rolling.roll(batch, act)
        return
    members = [each.machine for each in batch.pending if each.is_member]
    members = members if is_joint and guard.touches_cluster(expected) else []
    with maintenance_lock(run) if members else nullcontext():
        cluster = None
        if is_joint:
            silent = {each.name for each in members} - asyncio.run(answering(run.settings, members))
            together = {each.name: expected for each in batch.pending if each.name not in silent}
            cluster = run_step("guard", lambda: check(run, together, accepted))
        last = [each for each in batch.pending if each.is_control_node and expected.outage]
        action = partial(act, cluster=cluster)
        batch.in_parallel(action, [each for each in batch.pending if each not in last])
        failed = [each.machine for each in batch.results.values() if each.status == "failed"]
        for own in last:
            if failed:  # Retry needs the control node
                batch.record(own, own.result("not-reached", "skipped", detail=failed[0]))
            else:
                batch.apply(action, own)


def _on_cluster(
    operation: Operation, values: Values, accepted: Collection[str], given: Mapping[str, Any]
) -> str:
    from flows.steps.operations.cluster_actor import ClusterActor  # noqa: PLC0415 - slow

    run, log, expected = current_run(), get_run_logger(), operation.disturbs(values)
    label_run([values["machine"]] if "machine" in values else [])
    log.info("%s, asked by %s.", operation.name, sanitize(given["requested_by"]))
    skip_if_missed(sanitize(f"{operation.name} {_subject(operation, values)}", 200))

    def look() -> tuple[ClusterSteps, Change]:
        cluster = Cluster(run.settings, run.records.fleet())
        steps = cast("ClusterSteps", operation.steps(cluster, **values))
        return steps, next(steps)

    if operation.in_process:
        result = _on_state(operation, values, accepted, given["requested_by"])
        inventory.refresh(run.settings, run.records.fleet)
    else:
        job, seen = values.get(operation.job_parameter or ""), given.get("basis", "")
        with ExitStack() as job_lock, ExitStack() as held:
            if job:  # first: while it waits for a deployment, the cluster stays free
                job_lock.enter_context(basis.admitted(run.settings, job, seen, run.id, log.info))
            if operation.rolling or guard.touches_cluster(expected):
                held.enter_context(maintenance_lock(run))
            basis.require_same(seen, run.records.fleet())
            steps, change = run_step("look", look, retry=True)
            if disturbances := change.disturbances(expected):
                run_step("guard", lambda: check(run, disturbances, accepted))
            if job and job.lower() not in job_names.applications(run.settings.home):
                job_lock.close()  # in Nomad, a later change may supersede one that is stuck
            actor = ClusterActor(run, log)
            try:
                result = finish(steps, actor)
            except StillStarting:
                result = actor.result(values["name"], "application-still-starting")
    publish([result])
    log_result(result)
    return result.sentence()


def _on_state(
    operation: Operation,
    values: Values,
    accepted: Collection[str],
    requested_by: str,
    machine: Machine | None = None,
) -> MachineResult:
    """A change of Muster's own state, as part of a schedule or a plan."""
    from catalogue import in_process  # noqa: PLC0415 - slow

    run = current_run()
    state = State(run.settings, run.records.fleet(), run.records.registry)
    actor = StateActor(state.registry, requested_by)
    return in_process.change(operation, values, accepted, state, actor, machine)


def _subject(operation: Operation, values: Values) -> str:
    """The required values: only a success with the same ones resolves an entry in TODO.md."""

    def shown(parameter: Parameter, value: Any) -> str:
        if parameter.arg.joined_as:
            return ", ".join(value)
        return show_command(value) if parameter.kind is list else str(value)

    return " ".join(shown(p, values[p.name]) for p in operation.parameters if p.is_required)
