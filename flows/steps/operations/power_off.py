"""Switch a machine off."""

from clients.cluster import workload
from fleet.cluster import standby
from fleet.cluster.impact import busy_machines
from fleet.machines.operations.power import may_sleep
from fleet.machines.operations.results import MachineResult
from fleet.rooms.overview import names_on
from flows.steps.cluster.jobs import ask_nomad
from flows.steps.cluster.maintenance import drained
from flows.steps.operations.rolling import begin_shutdown
from flows.steps.target import Target
from standalone.base.errors import MusterError
from tasks.machines import systemd
from tasks.machines.waiting import wait_until

_OFF_SECONDS = 300.0


def power_off(target: Target, *, sleep: bool) -> MachineResult:
    """Move the machine's jobs away and switch it off. With `sleep`, only if it is idle."""
    shell, kind = target.shell, "asleep" if sleep else "off"
    if sleep and not target.step("check that it is idle", lambda: _is_idle(target)):
        return target.result("not-idle", "skipped")
    if not target.step("connect", lambda: systemd.is_on(shell)):
        if target.machine.health.status != "offline":  # an outage must stay in TODO.md
            target.run.records.plan_downtime(target.machine.id, kind, target.requested_by)
        return target.result("not-answering")
    if target.is_control_node:
        begin_shutdown(target, kind)
        return target.result("off-scheduled")
    with drained(target):
        if sleep and systemd.has_logins(shell):  # somebody logged in during the drain
            return target.result("not-idle", "skipped")
        problem, remedy = f"{target.name} is still on", "Look at its screen, then retry."
        try:
            begin_shutdown(target, kind)
            wait_until(lambda: not systemd.is_on(shell), _OFF_SECONDS, problem, remedy)
        except MusterError:
            target.run.records.end_downtime(target.machine.id)
            raise
        if target.is_member and target.cluster is not None and target.cluster.has_nomad:
            target.step("wait for Nomad", lambda: _wait_until_missed(target))
    return target.result("off", undo={})


def _is_idle(target: Target) -> bool:
    return (
        may_sleep(target.machine)
        and not target.is_control_node
        and not standby.chosen(target.run.settings, [target.machine])
        and not names_on(target.run.settings, target.machine)
        and target.name not in busy_machines(ask_nomad(target.run, workload.allocations))
        and not systemd.has_logins(target.shell)
    )


def _wait_until_missed(target: Target) -> None:
    """Wait until Nomad marks the machine down; undraining earlier would send jobs to it."""

    def is_down() -> bool:
        nodes = ask_nomad(target.run, lambda nomad: nomad.nodes())
        return all(node.status != "ready" for node in nodes if node.name == target.name)

    problem = f"Nomad still hears from {target.name}"
    wait_until(is_down, _OFF_SECONDS, problem, "Check whether it has started again by itself.")
