"""Access does not go back in time: in a restore, its newest intact version wins.

`fleet.home.state` declares which files and columns grant access. Their later states are the
backups after the restored one, and then the present home. All changes are made in the folder of
the unpacked backup, whose own versions go to `superseded/`.
"""

import filecmp
import shutil
import tempfile
from collections.abc import Collection, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

from clients.restic import Restic, Snapshot
from fleet.backups import status
from fleet.backups.contents import Manifest
from fleet.home import active
from fleet.home.settings import Settings
from fleet.home.state.files import ACCESS, SITE_ACCESS, StoredFile
from fleet.home.state.survey import is_intact
from standalone.base.errors import BackupFailed
from tasks.backups import access_rows

SUPERSEDED = Path("superseded")
_SSH_KEY = Path("keys/operator_ed25519")
_PARTS = {"home": ACCESS, "site": SITE_ACCESS}
_PATTERNS = [
    f"/{part}/{pattern}"
    for part, files in _PARTS.items()
    for declared in files
    for pattern in declared.patterns
]

Parts = Mapping[str, Path]
"""The folders `home` and `site` of one state."""


def take_from_later_backups(folder: Path, backup: Snapshot, repositories: Sequence[Restic]) -> None:
    """Give the backup in `folder` the access that its home's later backups have.

    What is damaged or unreadable in the newest comes from the one before: `backup` may have been
    chosen because of that.
    """
    found = {
        each: restic
        for restic in reversed(repositories)
        for each in restic.snapshots()
        if each.home_id == backup.home_id and each.time > backup.time and each.id != backup.id
    }
    if found:  # signing out starts no backup, so none vouches for a session
        access_rows.end_sessions(folder)
    own, settled, has_rows = _names(_parts_of(folder)).keys(), set[Path](), False
    for snapshot in sorted(found, key=lambda each: each.time, reverse=True):
        with suppress(BackupFailed), tempfile.TemporaryDirectory(dir=folder) as scratch:
            later, restic = Path(scratch), found[snapshot]
            restic.manifest(snapshot.id)
            restic.extract(snapshot, later, _PATTERNS + ([] if has_rows else access_rows.DUMPS))
            settled |= _take_files(folder, _parts_of(later), settled)
            has_rows = has_rows or access_rows.take_from_backup(folder, later)
        if has_rows and own <= settled:
            return


def take_from_home(folder: Path, settings: Settings) -> None:
    """Give the backup in `folder` the access that the present home has."""
    is_lost = not (settings.home / _SSH_KEY).exists()
    _take_files(folder, {"home": settings.home, "site": settings.site}, is_lost=is_lost)
    access_rows.take_from_home(folder, settings)


def is_later_state(settings: Settings, backup: Snapshot, manifest: Manifest, home: Path) -> bool:
    """Whether the present home descends from the one in the folder `home`.

    A new installation does not, nor does a computer that Muster had left before the backup.
    """
    ours, theirs = settings.home / _SSH_KEY, home / _SSH_KEY
    has_same_key = ours.is_file() and theirs.is_file() and filecmp.cmp(ours, theirs, shallow=False)
    is_same = has_same_key or status.read(settings.home).home_id == backup.home_id
    standing = active.read(settings)
    return is_same and (standing.is_damaged or standing.term.number >= (manifest.term or 0))


def _parts_of(backup: Path) -> Parts:
    return {part: backup / part for part in _PARTS}


def _names(state: Parts) -> dict[Path, StoredFile]:
    """The files of a state that grant access, by their paths in a backup."""
    return {
        part / path.relative_to(folder): declared
        for part, folder in state.items()
        for declared in _PARTS[part]
        for pattern in declared.patterns
        for path in folder.glob(pattern)
    }


def _take_files(
    folder: Path, later: Parts, settled: Collection[Path] = (), *, is_lost: bool = False
) -> set[Path]:
    """Take the files that are not yet `settled`, and return those that `later` could settle.

    A damaged or missing file settles nothing, since it may be the reason for the restore. The
    exception is a file that Muster deletes with its last entry, unless the whole home `is_lost`.
    """
    taken = set[Path]()
    for name, declared in (_names(_parts_of(folder)) | _names(later)).items():
        source = later[name.parts[0]].joinpath(*name.parts[1:])
        is_emptied = declared.goes_when_empty and not (is_lost or source.exists())
        if name not in settled and (is_emptied or is_intact(declared, source)):
            _replace(folder, name, None if is_emptied else source)
            taken.add(name)
    return taken


def _replace(folder: Path, name: Path, source: Path | None) -> None:
    target, aside = folder / name, folder / SUPERSEDED / name
    if target.is_file():
        if source and filecmp.cmp(source, target, shallow=False):
            return
        if not aside.exists():
            aside.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
            shutil.copy2(target, aside)
    target.unlink(missing_ok=True)
    if source:
        target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
        shutil.copy2(source, target)
