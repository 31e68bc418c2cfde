"""The disks that a machine is expected to have."""

from typing import Annotated

from catalogue.operation import Change, Steps, operation, refusal
from catalogue.parameters import Arg
from clients.ssh.shell import Shell
from fleet.messages import Text

DiskId = Annotated[str, Arg("Its serial number, or its last name.", "sdb", r"\S{1,80}")]


@operation("disk forget")
def forget_disk(shell: Shell, disk: DiskId) -> Steps:
    """Confirm that you removed a disk, so that it is no longer reported as gone."""
    from fleet.health.smart import absent_disk  # noqa: PLC0415 - slow

    if not absent_disk(shell.machine.health.readings.smart or (), disk):
        raise refusal("disk-not-gone", disk=disk, machine=shell.machine.name)
    actor = yield Change(Text("disk-forget-plan"))
    actor.run.records.forget_disk(shell.machine.id, disk)
    return actor.result("disk-forgotten", detail=disk)
