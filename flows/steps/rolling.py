"""Rolling operations and reboots, one machine at a time."""

from collections.abc import Sequence
from contextlib import nullcontext, suppress

from prefect.logging import get_run_logger

from fleet.cluster.servers import is_server
from fleet.errors import MusterError
from fleet.operations.impact import next_to_roll
from fleet.operations.models import MachineResult, Operation
from fleet.operations.power import is_switched_off
from flows.steps.maintenance import check_quorum, is_member, maintenance_lock, read_snapshot
from flows.steps.operation import Action, Batch
from flows.steps.target import Target, wait_until
from tasks.machines import systemd

CONTROL_NODE_DELAY = 60
"""Seconds to delay the control node's shutdown, so that the run can finish first."""
_BOOT_SECONDS = 900.0


def roll(batch: Batch, action: Action) -> None:
    """Apply the action to one machine after another, and stop at the first failure.

    Machines that are off on purpose are skipped.
    """
    waiting, failed = list(batch.pending), ""
    while waiting and not failed:
        target = _next(batch, waiting)
        waiting.remove(target)
        machine = batch.run.records.machine(target.machine.id)
        if is_switched_off(machine) and not systemd.is_on(target.shell):
            batch.record(target, target.result("switched-off", "skipped"))
            continue
        with maintenance_lock(batch.run) if is_member(target) else nullcontext():
            if batch.apply(action, target).status == "failed":
                failed = target.name
    for target in waiting:
        batch.record(target, target.result("not-reached", "skipped", detail=failed))


def was_interrupted(target: Target) -> bool:
    """Whether an earlier attempt drained or rebooted the machine, and did not finish."""
    return "instances" in target.saved or "boot_id" in target.saved


def connect(target: Target) -> None:
    """Check that the machine is reachable; wait for boot if an earlier attempt rebooted it."""
    if "boot_id" in target.saved:
        _wait_for_boot(target, unlike="")
    else:
        target.step("connect", lambda: systemd.boot_id(target.shell))


def reboot_and_wait(target: Target) -> None:
    """Reboot the machine, unless an earlier attempt has, and wait until it has started."""
    records, boot_id = target.run.records, systemd.boot_id(target.shell)
    if target.saved.get("boot_id", boot_id) == boot_id:
        get_run_logger().info("Rebooting %s.", target.name)
        target.save("rebooting", "rebooting", boot_id=boot_id)
        records.plan_downtime(target.machine.id, "reboot", target.requested_by)
        target.step("reboot", lambda: systemd.shut_down(target.shell, "reboot"))
        _wait_for_boot(target, unlike=boot_id)
    records.end_downtime(target.machine.id)


def reboot_control_node(target: Target, *, force: bool) -> MachineResult:
    """Schedule a reboot of the host that runs this flow. The flow cannot verify the reboot."""
    run = target.run
    if is_member(target):
        target.step(
            "check quorum", lambda: check_quorum(run, Operation.REBOOT, [target.name], force=force)
        )
    run.records.plan_downtime(target.machine.id, "reboot", target.requested_by)
    target.step(
        "reboot", lambda: systemd.shut_down(target.shell, "reboot", delay=CONTROL_NODE_DELAY)
    )
    return target.result("reboot-scheduled")


def _wait_for_boot(target: Target, *, unlike: str) -> None:
    def is_back() -> bool:
        return systemd.boot_id(target.shell) != unlike and systemd.has_booted(target.shell)

    problem, remedy = f"{target.name} has not finished rebooting", "Look at its screen, then retry."
    target.step("wait for boot", lambda: wait_until(is_back, _BOOT_SECONDS, problem, remedy))


def _next(batch: Batch, waiting: Sequence[Target]) -> Target:
    leaders = frozenset[str]()
    if sum(is_server(target.machine) for target in waiting) > 1:
        with suppress(MusterError):  # the quorum check reports it
            leaders = read_snapshot(batch.run).leaders
    chosen = next_to_roll(
        [target.machine for target in waiting],
        interrupted={target.name for target in waiting if was_interrupted(target)},
        leaders=leaders,
        control_node=next((target.name for target in waiting if target.is_control_node), None),
    )
    return next(target for target in waiting if target.machine is chosen)
