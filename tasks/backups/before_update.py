"""The copy of the home and the databases that a rollback restores. Muster must be stopped.

It is in the home, so it needs neither a backup repository nor the network. The fleet does not go
back in time, so a rollback first carries access, facts, choices and the audit log over into the
copy. It rewinds a database only if the older version could not open it. `runtime.rollback` converts
the agent's beforehand.
"""

import filecmp
import os
import pkgutil
import shutil
from collections.abc import Collection
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path

from sqlalchemy import NullPool, create_engine
from sqlalchemy.exc import SQLAlchemyError
from sqlalchemy.orm import Session

from clients import sqlite
from fleet.backups import contents
from fleet.backups.repository import repository_of
from fleet.home.audit_spool import DEFERRED, AuditSpool, Spooled
from fleet.home.settings import Settings
from fleet.home.state.files import (
    ACCESS,
    FILES,
    SNAPSHOTS,
    Kind,
    StoredFile,
    declaration_of,
)
from fleet.home.state.survey import damaged_files, is_damaged
from fleet.machines.registry import audit
from standalone.base.atomic_files import sync_paths
from standalone.base.errors import BackupFailed
from standalone.updater.files import mirror, remove
from tasks.backups import access, access_rows, postgresql
from tasks.backups.databases import Database, after_restore, copy_path, databases_of, verify

# In a copy whose own version carries changes over. It knows best what it can read.
_CARRIES_OVER = "carries-over"
# A deferred report enters the log later than its time. A repeated one still makes one entry.
_AUDIT_OVERLAP = timedelta(days=1)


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
        (partial / _CARRIES_OVER).touch()
        remove(folder)
        partial.rename(folder)
    finally:
        remove(partial)


def restore(settings: Settings, name: str, *, has_served: bool = True) -> None:
    """Put a copy back, and keep what it replaces if that can be read. Repeatable.

    Nothing is carried over from a version that failed its health check, and so never served.
    """
    folder = _existing_copy(settings, name)
    if not (_copies(settings) / f"{name}-replaced").exists():
        with suppress(BackupFailed, OSError):
            save(settings, f"{name}-replaced")
    kept = kept_databases(settings, name) if has_served else []
    _verify_dumps(settings, folder, kept)
    if has_served:
        _carry_over(settings, folder, kept)
        _carry_access_rows(settings, folder)
    _restore_files(settings, folder / "home")
    for database in databases_of(settings):
        copy = copy_path(folder, database.name, database.engine)
        statements = after_restore(database, datetime.now(UTC))
        if database in kept:
            database.execute(statements)
            continue
        if database.engine == "postgresql":
            statements += access_rows.pending(folder, database.name)
            postgresql.load(database.url, copy, statements, commit=True)
            continue
        for file in sqlite.files_of(real := database.files[-1].resolve()):
            file.unlink(missing_ok=True)
        if copy.exists():
            _copy(copy, real)
            sqlite.execute(real, statements)


def prepare_rollback(settings: Settings, name: str) -> None:
    """Prepare a copy for the older version that restores it. Muster may run; call it as its user.

    Raises BackupFailed if that version would forget all that has changed since the update.
    """
    folder = _existing_copy(settings, name)
    if not (folder / _CARRIES_OVER).exists():
        raise BackupFailed(
            "The previous version is too old for a rollback: it would accept revoked keys again, "
            "and forget every change since the update.",
            remedy="Keep this version.",
        )
    _carry_access_rows(settings, folder)


def carry_agents_files(settings: Settings, name: str) -> Path:
    """Put the files of the agent's present database into a copy; return the agent's folder there.

    Snapshots are left out: an older version would load what the conversion has set aside.
    """
    saved = _existing_copy(settings, name) / "home"
    companions = [each for each in _companions({"agent"}) if each != declaration_of(SNAPSHOTS)]
    _carry_companions(saved, _entries(settings), companions)
    return saved / settings.agent_dir.relative_to(settings.home)


def folder_of(settings: Settings, name: str) -> Path:
    return _copies(settings) / name


def kept_databases(settings: Settings, name: str) -> list[Database]:
    """The databases that the rollback of a successful update does not rewind."""
    return [each for each in databases_of(settings) if each.can_replace(_copies(settings) / name)]


def prune(settings: Settings, keep: Collection[str]) -> None:
    """Delete the copies of all other updates."""
    for folder in _copies(settings).glob("*"):
        if folder.name.removesuffix("-replaced") not in keep:
            remove(folder)


def _existing_copy(settings: Settings, name: str) -> Path:
    folder = _copies(settings) / name
    if not (folder / "home").is_dir():
        raise BackupFailed(f"The copy from before the update is missing: {folder}")
    return folder


def _verify_dumps(settings: Settings, folder: Path, kept: list[Database]) -> None:
    """Raise BackupFailed before a damaged dump replaces a database."""
    for each in databases_of(settings):
        if each not in kept and (copy := copy_path(folder, each.name, each.engine)).exists():
            if copy.stat().st_size <= 1:  # SQLite would take it for a new database
                raise BackupFailed(f"The copy from before the update is empty: {copy}")
            verify(folder, each.name, each.engine)


def _carry_over(settings: Settings, folder: Path, kept: list[Database]) -> None:
    """Update the copy with the intact facts and choices. `superseded/` gets what it had."""
    saved, present = folder / "home", _entries(settings)
    files = {entry for entry, real in present.items() if real.is_file()}
    for entry in sorted({*files, *contents.files_below(saved)}):
        declared = declaration_of(entry)
        if not (declared and declared.kind.is_kept) or is_damaged(settings.home, entry):
            continue
        copy, former = saved / entry, folder / access.SUPERSEDED / entry
        if entry in files and copy.is_file() and filecmp.cmp(present[entry], copy, shallow=False):
            continue
        if copy.exists() and not former.exists():
            _copy(copy, former)
        if entry in files:
            _copy(present[entry], copy)
            sync_paths(copy, copy.parent)
        elif declared.is_deletable and entry not in present:
            copy.unlink()
    _carry_companions(saved, present, _companions({each.name for each in kept}))
    _withdraw_access(settings.home, folder)
    # Into the copy, because a running Muster would empty the home's own spool.
    waiting = AuditSpool(settings.home / DEFERRED).read()
    AuditSpool(saved / DEFERRED).extend([*_audit_since(settings, folder), *waiting])


def _companions(databases: set[str]) -> list[StoredFile]:
    """The files that belong to these databases."""
    return [each for each in FILES if each.database in databases]


def _carry_companions(saved: Path, present: dict[Path, Path], companions: list[StoredFile]) -> None:
    """Replace these files of the copy by the present ones."""
    for path in [x for each in companions for p in each.patterns for x in saved.glob(p)]:
        remove(path)
    for entry, source in present.items():
        if declaration_of(entry) in companions:
            with suppress(FileNotFoundError):  # a running Muster has just deleted it
                _copy(source, saved / entry)


def _withdraw_access(home: Path, folder: Path) -> None:
    """Withdraw all access from the copy's files whose present versions are damaged.

    A damaged file does not show what was revoked, so nothing may come back. Only the keys that
    Muster cannot do without go back.
    """
    for name in damaged_files(home):
        declared, copy = declaration_of(name), folder / "home" / name
        if not (declared in ACCESS and declared.is_deletable and copy.exists()):
            continue
        if not (former := folder / access.SUPERSEDED / name).exists():
            _copy(copy, former)
        if declared.withdraw and not is_damaged(folder / "home", name):
            pkgutil.resolve_name(declared.withdraw)(copy)
        else:
            copy.unlink()


def _carry_access_rows(settings: Settings, folder: Path) -> None:
    """For a database that is rewound. If the present one is unreadable, all sessions end."""
    access_rows.end_sessions(folder)
    access_rows.take_from_home(folder, settings)


def _audit_since(settings: Settings, folder: Path) -> list[Spooled]:
    """The entries that the copy may lack, oldest first; none if the registry is unreadable."""
    registry = databases_of(settings)[0]
    copy = copy_path(folder, registry.name, registry.engine)
    if not registry.exists:
        return []
    saved_at = datetime.fromtimestamp(copy.stat().st_mtime if copy.exists() else 0, UTC)
    try:  # `open_registry` would refuse the schema of a newer version
        with Session(create_engine(registry.url, poolclass=NullPool)) as session:
            entries = audit.listing(session, limit=2 * audit.MOST_KEPT)
    except SQLAlchemyError, ValueError:
        return []
    found = list[Spooled]()
    for each in reversed(entries):
        if each.at > saved_at - _AUDIT_OVERLAP:
            is_this_rollback = (each.action, each.outcome) == ("roll_back_muster", "started")
            found.append(Spooled(at=each.at, report=each.ended("ok") if is_this_rollback else each))
    return found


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
    """What a backup includes, without the logs, which explain a failed update."""
    skip = [settings.home / x for each in FILES if each.kind is Kind.LOG for x in each.patterns]
    skip += [file for each in databases_of(settings) for file in each.files]
    with suppress(BackupFailed):
        skip += [each.folder for each in repository_of(settings).both if each.folder]
    return dict(contents.home_entries(settings, {each.resolve() for each in skip}))


def _copies(settings: Settings) -> Path:
    return settings.home / "before-update"
