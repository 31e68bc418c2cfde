"""Wake machines on request, or when a Nomad job needs capacity."""

import time
from collections.abc import Callable

from fleet.machines.operations.power import seems_powered, sleepers
from fleet.machines.operations.results import MachineResult
from flows.runtime.runs import Run
from flows.steps.cluster.maintenance import wait_until_rejoined
from flows.steps.many_machines import Batch
from flows.steps.target import Target
from standalone.base.errors import InvalidRequest, MusterError
from tasks.machines import systemd, wake


def wake_until(run: Run, fits: Callable[[], bool]) -> None:
    """Wake sleeping cluster members one by one until a Nomad job fits or all are awake."""

    def wake_and_rejoin(target: Target) -> MachineResult:
        result = wake_machine(target)
        wait_until_rejoined(target)
        return result

    for machine in sleepers(run.records.fleet()):
        if fits():
            return
        target = Target(run, machine, "Muster (wake on demand)", is_control_node=False)
        Batch("wake-machines").apply(wake_and_rejoin, target)


def wake_machine(target: Target) -> MachineResult:
    """Power on the machine unless it is reachable, and record whether that worked."""
    records = target.run.records
    if target.step("check whether it is on", lambda: systemd.is_on(target.shell)):
        records.end_downtime(target.machine.id)
        return target.result("already-on")
    # A wake command may cycle a smart plug, which would cut a running machine's power.
    if target.run.settings.wake_command(target.name) and seems_powered(target.machine):
        raise InvalidRequest(
            f"{target.name} seems to be on, but SSH does not answer. Its wake command was not run.",
            remedy="Check the machine, then retry.",
        )
    began = time.monotonic()
    try:
        _switch_on(target)
    except MusterError:
        records.record_wake(target.machine.id, seconds=None)
        raise
    records.record_wake(target.machine.id, seconds=time.monotonic() - began)
    return target.result("woken", undo={})


def _switch_on(target: Target) -> None:
    settings, fleet = target.run.settings, target.run.records.fleet()
    command = settings.wake_command(target.name)

    if command:
        target.step("run its wake command", lambda: wake.run_wake_command(target.name, command))
    else:
        target.step(
            "send magic packet", lambda: wake.send_magic_packets(settings, target.machine, fleet)
        )
    target.step(
        "wait for boot", lambda: wake.wait_until_on(target.shell, fleet, target.present_shell)
    )
