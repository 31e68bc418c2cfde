"""A machine's data disk, which holds its new volumes and the backups that it keeps. Pure."""

from collections.abc import Mapping
from typing import TYPE_CHECKING, Any

if TYPE_CHECKING:
    from fleet.machines.hardware import Hardware
    from fleet.machines.records import Machine

MOUNT = "/srv/muster-disk"
"""As in roles/common/files/muster_data_disk.py."""
BACKUPS = f"{MOUNT}/muster-backups"
VARIABLE = "common_data_disk"
"""The remembered variable: the filesystem's `uuid`, the disk's `serial`, and its `ids` in by-id."""


def volume_folder(machine: Machine, volume: str) -> str:
    """The default folder of a new volume."""
    return f"{MOUNT}/volumes/{volume}" if machine.data_disk else f"/srv/{volume}"


def holds(path: str) -> bool:
    return f"{path}/".startswith(f"{MOUNT}/")


def names(variables: Mapping[str, Any]) -> set[str]:
    """The names by which an installation could select the data disk; empty without one."""
    disk = variables.get(VARIABLE)
    return {disk["serial"], *disk["ids"]} if disk else set()


def protected(facts: Hardware | None, variables: Mapping[str, Any]) -> Hardware | None:
    """An inspection in which the data disk is unfit for an installation."""
    if facts is None or not (own := names(variables)):
        return facts
    disks = tuple(
        disk.model_copy(update={"unfit": "it is the data disk"})
        if own & {(disk.serial or "").strip(), *disk.by_id}
        else disk
        for disk in facts.disks
    )
    return facts.model_copy(update={"disks": disks})
