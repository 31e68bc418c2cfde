"""Switch machines off."""

import asyncio
from contextlib import nullcontext
from functools import partial

from clients.cluster import workload
from clients.cluster.connection import answering
from clients.cluster.workload import Snapshot
from fleet.errors import MusterError
from fleet.operations.impact import busy_machines, impact_of
from fleet.operations.models import MachineResult, Operation
from fleet.operations.power import may_sleep
from flows.runtime.hooks import lifecycle_flow
from flows.runtime.step import run_step
from flows.steps.maintenance import ask_nomad, check_quorum, drained, is_member, maintenance_lock
from flows.steps.operation import PREFECT_USER, Batch, Machines, Requester, operation_on
from flows.steps.rolling import CONTROL_NODE_DELAY
from flows.steps.target import Target, wait_until
from tasks.machines import systemd

_OFF_SECONDS = 300.0


@lifecycle_flow(name=Operation.POWER_OFF.value)
def power_off_machines(
    machines: Machines,
    force: bool = False,
    only_if_idle: bool = False,
    requested_by: Requester = PREFECT_USER,
    machine_ids: list[str] | None = None,
) -> str:
    """Move the machines' jobs away and switch them off, the control node last.

    Args:
        machines: Names of machines or groups, or `machines` for all.
        force: Go on even if the cluster loses its quorum or jobs cannot move.
        only_if_idle: Leave machines on that are in use; wake the others when a job needs room.
        requested_by: Who asked, for the timeline.
        machine_ids: If given, only machines with these ids are changed.
    """
    with (
        operation_on(Operation.POWER_OFF, machines, machine_ids, requested_by) as batch,
        maintenance_lock(batch.run) if any(map(is_member, batch.pending)) else nullcontext(),
    ):
        cluster = run_step("check quorum", lambda: _remaining_cluster(batch, force=force))
        action = partial(_power_off, cluster=cluster, force=force, sleep=only_if_idle)
        batch.in_parallel(action, [each for each in batch.pending if not each.is_control_node])
        failed = [each.machine for each in batch.results.values() if each.status == "failed"]
        for own in [each for each in batch.pending if each.is_control_node]:
            if failed:  # Retry needs the control node
                batch.record(own, own.result("not-reached", "skipped", detail=failed[0]))
            else:
                batch.apply(action, own)
    return batch.summary


def _remaining_cluster(batch: Batch, *, force: bool) -> Snapshot | None:
    """Return the cluster's state if members are going down and others can take their jobs."""
    members = [target.machine for target in batch.pending if is_member(target)]
    names = sorted(asyncio.run(answering(batch.run.settings, members)))
    cluster = check_quorum(batch.run, batch.operation, names, force=force) if names else None
    if cluster is None or impact_of(batch.operation, names, cluster.status, ()).quorum:
        return None
    return cluster if cluster.has_nomad else None


def _power_off(
    target: Target, *, cluster: Snapshot | None, force: bool, sleep: bool
) -> MachineResult:
    records, shell = target.run.records, target.shell
    kind = "asleep" if sleep else "off"
    plan_downtime = partial(records.plan_downtime, target.machine.id, kind, target.requested_by)
    if sleep and not target.step("check that it is idle", lambda: _is_idle(target)):
        return target.result("not-idle", "skipped")
    if not target.step("connect", lambda: systemd.is_on(shell)):
        if target.machine.health.status != "offline":  # an outage must stay in TODO.md
            plan_downtime()
        return target.result("not-answering")
    if target.is_control_node:
        plan_downtime()
        target.step(
            "power off", lambda: systemd.shut_down(shell, "poweroff", delay=CONTROL_NODE_DELAY)
        )
        return target.result("off-scheduled")
    with drained(target, cluster, force=force):
        if sleep and systemd.has_logins(shell):  # somebody logged in during the drain
            return target.result("not-idle", "skipped")
        plan_downtime()
        target.step("power off", lambda: _shut_down(target))
        if cluster is not None and is_member(target):
            target.step("wait for Nomad", lambda: _wait_until_missed(target))
    return target.result("off")


def _is_idle(target: Target) -> bool:
    return (
        may_sleep(target.machine)
        and not target.is_control_node
        and target.name not in busy_machines(ask_nomad(target.run, workload.allocations))
        and not systemd.has_logins(target.shell)
    )


def _shut_down(target: Target) -> None:
    problem, remedy = f"{target.name} is still on", "Look at its screen, then retry."
    try:
        systemd.shut_down(target.shell, "poweroff")
        wait_until(lambda: not systemd.is_on(target.shell), _OFF_SECONDS, problem, remedy)
    except MusterError:
        target.run.records.end_downtime(target.machine.id)
        raise


def _wait_until_missed(target: Target) -> None:
    """Wait until Nomad marks the machine down; undraining earlier would send jobs to it."""

    def is_down() -> bool:
        nodes = ask_nomad(target.run, lambda nomad: nomad.nodes())
        return all(node.status != "ready" for node in nodes if node.name == target.name)

    problem = f"Nomad still hears from {target.name}"
    wait_until(is_down, _OFF_SECONDS, problem, "Check whether it has started again by itself.")
