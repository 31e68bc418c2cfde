"""Host volumes in the home's restic repository: each backup is one tar file.

restic takes the end of a cut stream for the end of the file, and 0.14 has no --stdin-from-command.
So a new snapshot is tagged as unfinished, and counts only once its sender has ended without error.
"""

import json
from datetime import datetime
from typing import Any

from clients.restic import VOLUME_ID_TAG, VOLUME_TAG, Restic
from fleet.backup import status
from fleet.backup.repository import repository_of
from fleet.backup.schedule import retention
from fleet.cluster.volumes import Volume
from fleet.errors import BackupFailed
from fleet.models import Frozen
from fleet.settings import Settings
from tasks.volumes.folder import RemoteFolder

_FINISHED, _UNFINISHED = VOLUME_TAG, "muster-volume-unfinished"
_FILE = "volume.tar"


class VolumeBackup(Frozen):
    """One backup of a volume, which was on `machine` at the time."""

    id: str
    time: datetime
    machine: str


class VolumeRepository(Restic):
    """The backups of this home's volumes. Raises BackupFailed, and the folders' SSH errors."""

    def __init__(self, settings: Settings) -> None:
        super().__init__(settings, repository_of(settings))
        self._home = f"home:{status.read(settings.home).home_id}"

    def backups(self, volume: Volume) -> list[VolumeBackup]:
        """A volume's backups, oldest first."""
        return sorted(map(_backup_of, self._listed(self._tags(volume))), key=lambda b: b.time)

    def choose(self, volume: Volume, wanted: str | None = None) -> VolumeBackup:
        """The backup with the id `wanted`, else the newest."""
        backups = self.backups(volume)
        if not backups:
            raise BackupFailed(
                f"The volume {volume} has no backup in {self.repository.name}.",
                remedy=f"If {volume.machine} still has its files, run: muster backup now",
            )
        if found := [each for each in backups if wanted is None or each.id == wanted[:8]]:
            return found[-1]
        raise BackupFailed(
            f"The volume {volume} has no backup {str(wanted)[:64]!r}.",
            remedy=f"See: muster volume list {volume.name}",
        )

    def save(self, volume: Volume, folder: RemoteFolder) -> VolumeBackup:
        """Store the folder as a new backup of the volume."""
        source = ("--stdin", f"--stdin-filename={_FILE}", f"--host={volume.machine}")
        options = ("--json", "--quiet", f"--tag={_UNFINISHED},{self._home}")
        with folder.reading() as stream:
            output = self._run_locking("backup", *source, *options, stdin=stream)
        summary = next(json.loads(line) for line in output.splitlines() if '"snapshot_id"' in line)
        self._run_locking("tag", f"--set={self._tags(volume)}", summary["snapshot_id"])
        # Tagging changes the id, and restic reports no failure to tag in its exit code.
        for each in self._listed(self._tags(volume)):
            if each.get("original", "").startswith(summary["snapshot_id"]):
                return _backup_of(each)
        raise BackupFailed(f"restic could not tag the new backup in {self.repository.name}.")

    def restore(self, backup: VolumeBackup, folder: RemoteFolder) -> str:
        """Replace the folder once the whole backup is unpacked; return where the old files are."""
        with folder.writing() as stream:
            self._run("dump", "--no-lock", backup.id, f"/{_FILE}", stdout=stream)
        return folder.replace()

    def prune_volumes(self) -> None:
        """Delete unfinished backups, and each volume's backups that are past their retention."""
        if unfinished := [each["id"] for each in self._listed(f"{_UNFINISHED},{self._home}")]:
            self._run_locking("forget", *unfinished)
        self._run_locking(
            "forget",
            f"--tag={_FINISHED},{self._home}",
            "--group-by=tags",
            *retention(self._settings),
        )
        # Also if nothing was forgotten: a backup that filled the disk has left no snapshot.
        self._run_locking("prune")

    def _tags(self, volume: Volume) -> str:
        return f"{_FINISHED},{self._home},{VOLUME_ID_TAG}{volume.id}"

    def _listed(self, tags: str) -> list[dict[str, Any]]:
        return json.loads(self._run("snapshots", "--no-lock", "--json", f"--tag={tags}")) or []


def _backup_of(found: dict[str, Any]) -> VolumeBackup:
    return VolumeBackup(id=found["short_id"], time=found["time"], machine=found["hostname"])
