"""Which machines should keep the backups. Pure."""

from collections.abc import Collection, Sequence
from contextlib import suppress

from fleet import data_disk
from fleet.errors import InvalidRequest
from fleet.models import Machine
from fleet.states import MachineState


def propose(fleet: Sequence[Machine], own_addresses: Collection[str]) -> Machine:
    """The healthy machine with the most free space. Raises InvalidRequest."""

    def free_space(machine: Machine) -> int:
        mounts = {each.mount: each.free_bytes for each in machine.health.readings.filesystems or ()}
        if machine.data_disk:
            return mounts.get(data_disk.MOUNT, 0)
        return mounts.get("/var", mounts.get("/", 0))

    able = [
        each
        for each in fleet
        if each.state is MachineState.READY and each.health.status == "online"
        if each.address not in own_addresses and not each.has_failing_disk
    ]
    if not able:
        raise InvalidRequest(
            "No other machine is ready, online and healthy enough to keep the backups.",
            remedy="Name a second disk or a restic address: muster backup setup FOLDER",
        )
    return max(able, key=free_space)


def propose_second(
    fleet: Sequence[Machine], first: str, own_addresses: Collection[str]
) -> Machine | None:
    """Where the first machine's own volumes survive it; Muster's computer comes last."""
    for avoided in (own_addresses, ()):
        with suppress(InvalidRequest):
            return propose([each for each in fleet if each.name != first], avoided)
    return None
