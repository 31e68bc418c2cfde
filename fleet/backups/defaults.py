"""What a set-up of backups chooses unless the owner does."""

from collections.abc import Collection, Sequence
from contextlib import suppress

from fleet.backups import local
from fleet.backups.repository import repository_of
from fleet.base.host import addresses
from fleet.home.settings import Settings
from fleet.machines import data_disk
from fleet.machines.readings.records import Health
from fleet.machines.records import Machine
from fleet.machines.states import MachineState
from standalone.base.errors import InvalidRequest


def can_keep(machine: Machine, own_addresses: Collection[str]) -> bool:
    """Whether backups are safer on this machine than in the local repository. Pure."""
    is_other_disk = machine.address not in own_addresses or bool(machine.data_disk)
    return is_other_disk and not machine.has_failing_disk


def propose_place(fleet: Sequence[Machine], own_addresses: Collection[str]) -> Machine | None:
    """Another machine, else Muster's own with a data disk; None leaves the local repository."""
    for avoided in (own_addresses, ()):
        with suppress(InvalidRequest):
            return propose([each for each in fleet if can_keep(each, own_addresses)], avoided)
    return None


def propose(fleet: Sequence[Machine], own_addresses: Collection[str]) -> Machine:
    """The healthy machine with the most free space. Pure. Raises InvalidRequest."""

    def free_space(machine: Machine) -> int:
        mounts = {each.mount: each.free_bytes for each in machine.health.readings.filesystems or ()}
        if machine.data_disk:
            return mounts.get(data_disk.MOUNT, 0)
        return mounts.get("/var", mounts.get("/", 0))

    able = [
        each
        for each in fleet
        if each.state is MachineState.READY and _is_online_or_new(each.health)
        if each.address not in own_addresses and not each.has_failing_disk
    ]
    if not able:
        raise InvalidRequest(
            "No other machine is ready, online and healthy enough to keep the backups.",
            remedy="Name a second disk or a restic address: muster backup setup FOLDER",
        )
    return max(able, key=free_space)


def _is_online_or_new(health: Health) -> bool:
    """A machine that has just become ready has had no check yet, and the choice is for good."""
    return health.status == "online" or (health.status == "unknown" and health.valid_until is None)


def propose_second(
    fleet: Sequence[Machine], first: str, own_addresses: Collection[str]
) -> Machine | None:
    """Where the first machine's own volumes survive it; Muster's computer comes last. Pure."""
    for avoided in (own_addresses, ()):
        with suppress(InvalidRequest):
            return propose([each for each in fleet if each.name != first], avoided)
    return None


def proposed_copy(settings: Settings, fleet: Sequence[Machine], first: str) -> str | None:
    """An existing set-up keeps its second repository, or none, unless that becomes the first."""
    if not local.lacks_place(settings):
        second = repository_of(settings).second
        if not (second and second.sftp and second.address.startswith(f"sftp:{first}:")):
            return None
    found = propose_second(fleet, first, addresses.own_addresses())
    return found.name if found else None
