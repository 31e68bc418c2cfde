"""Rolling operations and reboots, one machine at a time."""

from collections.abc import Sequence
from contextlib import nullcontext, suppress

from prefect.logging import get_run_logger

from fleet.cluster.impact import next_to_roll
from fleet.cluster.servers import is_server
from fleet.machines.operations.power import is_switched_off
from fleet.machines.operations.results import MachineResult
from fleet.machines.readings.records import DowntimeKind
from flows.steps.cluster.maintenance import maintenance_lock, read_snapshot
from flows.steps.many_machines import Action, Batch
from flows.steps.target import Target
from standalone.base.errors import MusterError
from tasks.machines import systemd
from tasks.machines.waiting import wait_until

_CONTROL_NODE_DELAY = 60  # seconds for the run to finish first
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
        if (total := len(batch.pending)) > 1:
            batch.log.info("Machine %d of %d: %s.", total - len(waiting), total, target.name)
        with maintenance_lock(batch.run) if target.is_member else nullcontext():
            if batch.apply(action, target).status == "failed":
                failed = target.name
    for target in waiting:
        batch.record(target, target.result("not-reached", "skipped", detail=failed))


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
        begin_shutdown(target, "reboot")
        _wait_for_boot(target, unlike=boot_id)
    records.end_downtime(target.machine.id)


def reboot_control_node(target: Target) -> MachineResult:
    """Schedule a reboot of the host that runs this flow. The flow cannot verify the reboot."""
    begin_shutdown(target, "reboot")
    return target.result("reboot-scheduled")


def begin_shutdown(target: Target, kind: DowntimeKind) -> None:
    """Plan the downtime, and tell the machine to reboot or switch off."""
    shell, action = target.shell, "reboot" if kind == "reboot" else "poweroff"
    if not target.force:
        target.step("check inhibitors", lambda: systemd.require_no_inhibitor(shell))
    target.run.records.plan_downtime(target.machine.id, kind, target.requested_by)
    delay = _CONTROL_NODE_DELAY if target.is_control_node else 2
    target.step(action, lambda: systemd.shut_down(shell, action, delay=delay))


def _wait_for_boot(target: Target, *, unlike: str) -> None:
    def is_back() -> bool:
        shell = target.present_shell()
        return systemd.boot_id(shell) != unlike and systemd.has_booted(shell)

    problem, remedy = f"{target.name} has not finished rebooting", "Look at its screen, then retry."
    target.step("wait for boot", lambda: wait_until(is_back, _BOOT_SECONDS, problem, remedy))


def _next(batch: Batch, waiting: Sequence[Target]) -> Target:
    leaders = frozenset[str]()
    if sum(is_server(target.machine) for target in waiting) > 1:
        with suppress(MusterError):  # the guard reports it
            leaders = read_snapshot(batch.run).leaders
    chosen = next_to_roll(
        [target.machine for target in waiting],
        interrupted={target.name for target in waiting if target.was_interrupted},
        leaders=leaders,
        control_node=next((target.name for target in waiting if target.is_control_node), None),
    )
    return next(target for target in waiting if target.machine is chosen)
