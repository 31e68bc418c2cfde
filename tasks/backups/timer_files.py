"""Restore the files that a control node's nightly timer wrote up to Muster 0.7.0.

They are `registry-TIME.dump`, `keys-TIME.tar` with a part of the home, and `agent-TIME.db` if the
control node has an agent.
"""

import os
import re
import shutil
import tarfile
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path

from clients.restic import Snapshot
from fleet.backups import local
from fleet.backups.choice import best_first
from fleet.backups.contents import Engine, Manifest
from standalone.base.errors import BackupFailed
from tasks.backups import databases, work

_NAME = re.compile(r"(?:registry|keys|agent)-(\d{8}T\d{6}Z)\.(?:dump|tar|db)")
_OLDER = "Restore the files of another night: muster backup restore FOLDER --backup TIME"


@dataclass(frozen=True)
class TimerFiles:
    """One night's files in `folder`. The backup's id is the TIME in their names."""

    folder: Path
    backup: Snapshot
    repository: None = None

    def unpack(self, target: Path, step: work.Steps) -> Manifest:
        """Lay the files out like any other backup, and verify them. Raises BackupFailed."""
        time = self.backup.id
        found: dict[str, Engine] = {"registry": "postgresql"}
        if (self.folder / f"agent-{time}.db").exists():
            found["agent"] = "sqlite"
        with step(f"read the files of {self.backup.time:%F %R %Z}"):
            _extract(self.folder / f"keys-{time}.tar", target / "home")
            (target / "databases").mkdir()
            for name, engine in found.items():
                copy = databases.copy_path(target, name, engine)
                copy.touch(mode=0o600)
                shutil.copyfile(self.folder / f"{name}-{time}{copy.suffix}", copy)
                databases.verify(target, name, engine)
        unknown = {"muster": "", "registry_revision": "", "count": 0}
        return Manifest(
            **unknown, databases=found, site=None, files={}, cluster_snapshot=None, is_partial=True
        )


def source_of(path: Path | None, wanted: str | None = None) -> Path | None:
    """For a folder with a local repository, that one's kit, unless a night's TIME is `wanted`.

    Raises BackupFailed rather than guess the home.
    """
    if path is None or (wanted and _NAME.fullmatch(f"keys-{wanted}.tar")):
        return path
    if len(kits := local.kits_in(path)) > 1:
        raise BackupFailed(
            f"{path} has the backups of several homes.",
            remedy=f"Name one of their kits: {', '.join(map(str, kits))}",
        )
    return kits[0] if kits else path


def are_named(path: Path) -> bool:
    """Whether the path is a folder or one of the timer's files, rather than a recovery kit."""
    return path.is_dir() or bool(_NAME.fullmatch(path.name))


def listing(path: Path) -> list[Snapshot]:
    """The complete backups in the folder, or the one that the file belongs to; oldest first."""
    folder, names = (path, os.listdir(path)) if path.is_dir() else (path.parent, [path.name])
    found = []
    for time in sorted({match[1] for name in names if (match := _NAME.fullmatch(name))}):
        if all((folder / name).is_file() for name in (f"registry-{time}.dump", f"keys-{time}.tar")):
            with suppress(ValueError):
                at = datetime.strptime(time, "%Y%m%dT%H%M%SZ").replace(tzinfo=UTC)
                found.append(Snapshot(id=time, time=at, host="the timer", home_id=""))
    return found


def choose(path: Path, wanted: str | None) -> TimerFiles:
    """The backup of the time `wanted`, else the newest. Raises BackupFailed."""
    found = [each for each in listing(path) if wanted in {None, each.id}]
    if not found:
        time = wanted[:64] if wanted else "TIME"
        raise BackupFailed(
            f"There is no backup at {path}: it needs registry-{time}.dump and keys-{time}.tar in "
            "one folder.",
            remedy="For a restic repository, name its recovery kit, or set backup_repository and "
            "backup_password.",
        )
    return TimerFiles(
        path if path.is_dir() else path.parent, best_first(found, datetime.now(UTC))[0]
    )


def _extract(archive: Path, home: Path) -> None:
    """Unpack folders and plain files. Debian 12's Python has no extraction filters."""
    home.mkdir()
    try:
        with tarfile.open(archive, "r:") as opened:
            for entry in opened:
                path = home / entry.name
                if not path.resolve().is_relative_to(home.resolve()):
                    raise tarfile.TarError(f"{entry.name!r} is outside of the home")
                if entry.isdir():
                    path.mkdir(entry.mode & 0o777 | 0o700, parents=True, exist_ok=True)
                elif not entry.issym() and (file := opened.extractfile(entry)):
                    path.parent.mkdir(0o700, parents=True, exist_ok=True)
                    path.touch(entry.mode & 0o777 | 0o600)
                    with path.open("wb") as writer:
                        shutil.copyfileobj(file, writer)
                    os.utime(path, (entry.mtime, entry.mtime))
            # tarfile takes a file that was cut between two entries for a complete one.
            if archive.stat().st_size < opened.offset + 2 * tarfile.BLOCKSIZE:
                raise tarfile.TarError("it ends early")
    except tarfile.TarError as error:
        raise BackupFailed(f"{archive} is damaged: {error}.", remedy=_OLDER) from error
