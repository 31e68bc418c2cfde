"""The data that a machine stores, by the home's records, and what a deletion there would reach."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from typing import TYPE_CHECKING, Literal

from catalogue.disturbance import Disturbance
from catalogue.machines.probes import probe
from clients.ssh.shell import Shell
from fleet.base.messages import localized
from fleet.machines import data_disk
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.remote_text import sanitize

if TYPE_CHECKING:
    from fleet.home.settings import Settings
    from fleet.machines.records import Machine

_BACKUP_FOLDER = "/var/lib/muster-backups"  # as in the role backup_target


@dataclass(frozen=True)
class StoredData:
    """A backup repository, a volume, the data disk or Muster's home."""

    kind: Literal["backups", "volume", "disk", "home"]
    path: str
    """Its folder; empty if unknown."""
    name: str = ""
    copy: str = ""
    """The time of its last backup; for a repository, the other one. Empty without one."""
    is_local: bool = False
    """Muster reaches it as a folder, so also after the machine's retirement."""
    left_out: str = ""
    """The mounts that a volume's last backup lacks."""


def stored_on(settings: Settings, machine: Machine) -> list[StoredData]:
    """It does not ask the machine. Raises SetupFailed if a record of volumes is damaged."""
    from fleet.applications.compose.left_out import shown  # noqa: PLC0415
    from fleet.backups import losses, places, volume_status  # noqa: PLC0415 - slow
    from fleet.backups.repository import is_this_computer  # noqa: PLC0415
    from fleet.cluster import volumes  # noqa: PLC0415

    found, latest = [*repositories_on(settings, machine)], volume_status.read(settings)
    here = [*volumes.read(settings).on(machine.name)]
    lost = losses.dead(settings, places.known_fleet(settings)) if here else set[str]()
    for each in here:
        last = latest.get(each.id, volume_status.Latest())
        saved = losses.last_backup(settings, last, lost)
        time = f"{saved.astimezone(settings.zone):%F %H:%M}" if saved else ""
        found.append(
            StoredData("volume", each.path, each.name, time, left_out=shown(last.left_out))
        )
    if machine.data_disk:
        found.append(StoredData("disk", data_disk.MOUNT, machine.data_disk))
    if is_this_computer(machine):
        found.append(StoredData("home", str(settings.home), is_local=True))
    return found


def deletion(shell: Shell, *folders: str) -> Disturbance:
    """Ask the machine what deleting these folders would reach. Raises MusterError."""
    paths = [each.path for each in stored_on(shell.settings, shell.machine) if each.path]
    found = probe(shell, "deletion", json.dumps(folders), json.dumps(paths))
    return Disturbance(deletes=(*folders, *found["paths"]), mounts=tuple(found["mounts"]))


def refuse_mounts_in(shell: Shell, path: str) -> None:
    """Raise before a volume is deleted: `rm --one-file-system` would still empty a bind mount."""
    if mounts := deletion(shell, path, f"{path}.muster-restore").mounts:
        names = sanitize(", ".join(mounts), 300)
        raise localized(
            InvalidRequest, "volume-has-mounts", machine=shell.machine.name, mounts=names
        )


def repositories_on(settings: Settings, machine: Machine) -> Iterator[StoredData]:
    """The backup repositories that the machine holds."""
    from fleet.backups import places, status  # noqa: PLC0415 - slow
    from fleet.backups.repository import is_on, repository_of  # noqa: PLC0415

    try:
        both = repository_of(settings).both
    except BackupFailed:
        return
    own = data_disk.BACKUPS if machine.data_disk else _BACKUP_FOLDER
    paths = {
        index: own if each.sftp else str(each.folder or _sftp_folder(each.name))
        for index, each in enumerate(both)
        if is_on(each, machine)
    }
    # A second repository is no copy before it has got one.
    filled = both if status.read(settings.home).copied_at else both[:1]
    others = [each for index, each in enumerate(filled) if paths and index not in paths]
    # Nor is one on a dead machine.
    fleet = places.known_fleet(settings) if others else []
    other = next((x.name for x in others if x.folder or places.is_there(settings, x, fleet)), "")
    for index, path in paths.items():
        yield StoredData(
            "backups", path, "second" if index else "", other, bool(both[index].folder)
        )


def _sftp_folder(address: str) -> str:
    """The folder in an SFTP address, if it is an absolute one."""
    found = re.fullmatch(r"sftp:(?://[^/]+/|[^/]+:)(/.*)", address)
    return found[1] if found else ""
