"""The copy of the home and the databases that a rollback restores. Muster must be stopped.

It is in the home, so it needs neither a backup repository nor the network.
"""

import os
import shutil
from collections.abc import Collection
from contextlib import suppress
from datetime import UTC, datetime
from pathlib import Path

from fleet import active
from fleet.backup import contents
from fleet.backup.repository import repository_of
from fleet.errors import BackupFailed
from fleet.settings import Settings
from fleet.updater.files import mirror, remove
from tasks.backup import postgresql, sqlite
from tasks.backup.databases import after_restore, copy_path, databases_of, verify


def save(settings: Settings, name: str) -> None:
    """Make a copy, and read its databases back. Raises BackupFailed or OSError."""
    folder = _copies(settings) / name
    _copies(settings).mkdir(mode=0o700, exist_ok=True)
    remove(partial := folder.with_suffix(".partial"))
    (partial / "home").mkdir(parents=True)
    try:
        for database in databases_of(settings):
            if database.exists:
                database.dump(partial)
                verify(partial, database.name, database.engine)
        for entry, source in _entries(settings).items():
            _copy(source, partial / "home" / entry)
        remove(folder)
        partial.rename(folder)
    finally:
        remove(partial)


def restore(settings: Settings, name: str) -> None:
    """Put a copy back, and keep what it replaces if that can be read. Repeatable."""
    folder = _copies(settings) / name
    if not (folder / "home").is_dir():
        raise BackupFailed(f"The copy from before the update is missing: {folder}")
    if not (_copies(settings) / f"{name}-replaced").exists():
        with suppress(BackupFailed, OSError):
            save(settings, f"{name}-replaced")
    _restore_files(settings, folder / "home")
    for database in databases_of(settings):
        copy = copy_path(folder, database.name, database.engine)
        statements = after_restore(database, datetime.now(UTC))
        if database.engine == "postgresql":
            postgresql.load(database.url, copy, statements, commit=True)
            continue
        for file in sqlite.files_of(real := database.files[-1].resolve()):
            file.unlink(missing_ok=True)
        if copy.exists():
            _copy(copy, real)
            sqlite.execute(real, statements)


def prune(settings: Settings, keep: Collection[str]) -> None:
    """Delete the copies of all other updates."""
    for folder in _copies(settings).glob("*"):
        if folder.name.removesuffix("-replaced") not in keep:
            remove(folder)


def _restore_files(settings: Settings, saved: Path) -> None:
    present = _entries(settings)
    for entry, real in reversed(present.items()):
        # What lies behind a link that the owner has added since is not Muster's to delete.
        if not os.path.lexists(saved / entry) and real == settings.home.resolve() / entry:
            if real.is_symlink() or not real.is_dir():
                real.unlink()
            elif not any(real.iterdir()):
                real.rmdir()
    for source in sorted(saved.rglob("*")):
        entry = source.relative_to(saved)
        target = present.get(entry, settings.home / entry)
        if entry in present and target.is_symlink():  # one that a backup does not follow
            target.unlink()
        _copy(source, target)


def _copy(source: Path, target: Path) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    if source.is_symlink() or not source.is_dir():
        mirror(source, target)
    elif not target.is_dir():
        remove(target)
        target.mkdir()
        shutil.copymode(source, target)


def _entries(settings: Settings) -> dict[Path, Path]:
    """Logs explain a failed update, and a Muster that has stepped down must stay so."""
    skip = [settings.logs_dir, settings.home / active.FILE]
    skip += [file for each in databases_of(settings) for file in each.files]
    with suppress(BackupFailed):
        skip += [each.folder for each in repository_of(settings).both if each.folder]
    return dict(contents.home_entries(settings, {each.resolve() for each in skip}))


def _copies(settings: Settings) -> Path:
    return settings.home / "before-update"
