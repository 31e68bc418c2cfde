"""In a move, copy the mounts that backups leave out.

They go from machine to machine through Muster, so they need no room in a repository.
"""

import os
import select
from collections.abc import Collection
from pathlib import PurePosixPath
from typing import IO

from fleet.applications.compose.left_out import folder_of
from fleet.base.sizes import size_text
from standalone.base import progress
from standalone.base.errors import BackupFailed
from standalone.member.volume_backup.mounts import WORK
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.parts import split

_CHUNK_BYTES = 1 << 20


def carry(source: RemoteFolder, target: RemoteFolder, left_out: Collection[str]) -> None:
    """Replace these mounts' folders in the restored volume. Raises BackupFailed, or an SSH error.

    The jobs must be stopped.
    """
    folders = sorted(map(folder_of, left_out))
    outermost = [x for x in folders if not {*map(str, PurePosixPath(x).parents)} & {*folders}]
    disks = target.layout().inner if outermost else {}
    for part in (part for each in outermost for part in split(disks, each)):
        if source.has_folder("/".join(filter(None, (part.at, part.only)))):
            reading = part.folder(source).reading(part.only, (WORK, *part.without))
            with part.folder(target).writing() as sink, reading as archive:
                _pass_on(archive, sink, source)
            part.folder(target).replace(part.only)


def _pass_on(archive: IO[bytes], sink: IO[bytes], source: RemoteFolder) -> None:
    """Unbuffered, so that nothing is left to write when the target has failed."""
    sent, where = 0, f"{source.path} from {source.machine.name}"
    while select.select([archive], [], [], source.settings.run_timeout)[0]:
        if not (chunk := os.read(archive.fileno(), _CHUNK_BYTES)):
            return
        sent += len(chunk)
        try:
            while chunk:
                chunk = chunk[os.write(sink.fileno(), chunk) :]
        except BrokenPipeError:
            raise BackupFailed(f"Cannot copy {where}: the other machine has stopped.") from None
        progress.report(f"{size_text(sent)} transferred")
    raise BackupFailed(f"Cannot copy {where}: it made no progress (MUSTER_RUN_TIMEOUT).")
