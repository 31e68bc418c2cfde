"""Reboot machines, and switch them off and on."""

from typing import Annotated

from catalogue.disturbance import Disturbance
from catalogue.operation import Change, Steps, operation
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.base.messages import Text
from fleet.machines.operations import apt

OnlyIfRequired = Annotated[bool, Arg("Only if updates need a reboot.", internal=True)]
OnlyIfIdle = Annotated[
    bool, Arg("Leave machines on that are in use; a job wakes the others.", internal=True)
]


@operation(
    "machine reboot",
    tool="restart_machine",
    disturbs=lambda _: Disturbance("reboot"),
    rolling=True,
    enables=("user remove",),
    button="on",
)
def reboot_machines(shell: Shell, only_if_required: OnlyIfRequired = False) -> Steps:
    """Reboot machines one at a time, moving the cluster's jobs away first."""
    is_needless = only_if_required and shell.run(apt.IS_REBOOT_REQUIRED).exit_code != 0
    actor = yield Change(_state(shell, "status"), Disturbance() if is_needless else None)
    if is_needless and not actor.was_interrupted:
        return actor.result("reboot-not-required")
    if actor.is_control_node:
        return actor.reboot_control_node()
    with actor.out_of_service():
        actor.reboot()
    return actor.result("rebooted")


@operation(
    "machine power-off",
    tool="power_off",
    disturbs=lambda _: Disturbance("off"),
    sets="power",
    button="on",
    inverse="wake_machine",
)
def power_off_machines(shell: Shell, only_if_idle: OnlyIfIdle = False) -> Steps:
    """Switch machines off, moving the cluster's jobs away first."""
    actor = yield Change(_state(shell, "wake"))
    return actor.power_off(sleep=only_if_idle)


@operation(
    "machine wake",
    tool="wake_machine",
    sets="power",
    button="off",
    inverse="power_off",
    is_harmless=True,
)
def wake_machines(shell: Shell) -> Steps:
    """Switch machines on, by Wake-on-LAN or their wake command."""
    actor = yield Change(_state(shell, "wake"))
    return actor.wake()


def _state(shell: Shell, kind: str) -> Text:
    health = shell.machine.health
    wake = "untested" if health.wake is None else "worked" if health.wake.succeeded else "failed"
    return Text(
        f"power-preview-wake-{wake}" if kind == "wake" else "power-preview",
        status=Text(f"health-status-{health.status}"),
        users=(health.status == "online" and health.readings.users) or 0,
    )
