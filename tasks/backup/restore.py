"""Replace a home with a backup. Needs neither Prefect nor anything in the home.

A restore has two phases. The first unpacks and proves the backup, and changes nothing else. It ends
by renaming its folder to `contents.unfinished_restore`, which keeps Muster from starting. The
second phase carries out the plan in that folder, and can be repeated until it has succeeded.
"""

import os
import shutil
import subprocess
import uuid
from collections.abc import Callable
from contextlib import AbstractContextManager, ExitStack
from datetime import UTC, datetime
from pathlib import Path

from fleet.backup import contents, status
from fleet.backup.repository import Repository, own_kit, write_kit
from fleet.errors import BackupFailed
from fleet.models import Frozen
from fleet.settings import Settings
from tasks.backup import postgresql, sqlite, work
from tasks.backup.databases import after_restore, copy_path, databases_of
from tasks.backup.fetch import fetch
from tasks.backup.plan import PREVIOUS, Plan, check_fit, make_plan
from tasks.backup.restic import Restic, Snapshot
from tasks.backup.save import is_on_second_disk, refuse_nested
from tasks.backup.writers import wait_for_writers

_PLAN = "plan.json"

Stopped = Callable[[], AbstractContextManager[object]]
"""Stops Muster, and keeps it from starting until the context ends."""


class Restored(Frozen):
    """A finished restore. `folder` has the replaced state, and the files that the plan skipped."""

    plan: Plan
    folder: Path

    @property
    def previous(self) -> Path:
        return self.folder / PREVIOUS


def restore(
    settings: Settings, restic: Restic, backup: Snapshot, stopped: Stopped, step: work.Steps
) -> Restored:
    """Restore a backup. Muster is stopped only once the backup has been read and verified."""
    refuse_nested(settings, restic.repository)
    # A new name each time, since the restic of a killed attempt may still be writing.
    name = f"incoming-{uuid.uuid4().hex[:8]}"
    with work.locked(settings), work.scratch(settings, name) as folder, ExitStack() as held:
        contents.refuse_unfinished_restore(settings)
        manifest = fetch(restic, backup, folder, step)
        check_fit(settings, manifest)
        _stop_writers(settings, held, stopped, step)
        with step("prepare the new state"):
            _prepare_databases(settings, folder)
            _prepare_home(settings, restic.repository, backup, folder)
            plan = make_plan(settings, backup, manifest, folder)
            (folder / _PLAN).write_text(plan.model_dump_json())
            _sync(folder)
            folder.rename(contents.unfinished_restore(settings))
            _sync(settings.home)
        return _carry_out(settings, step)


def resume(settings: Settings, wanted: str | None, stopped: Stopped, step: work.Steps) -> Restored:
    """Finish a restore that was interrupted in its second phase. Needs no repository."""
    with work.locked(settings), ExitStack() as held:
        begun = _stored_plan(settings).backup.id
        if wanted is not None and wanted[:8] != begun:
            raise BackupFailed(
                f"The restore of backup {begun} is unfinished.",
                remedy="Finish it first: muster restore",
            )
        _stop_writers(settings, held, stopped, step)
        return _carry_out(settings, step)


def _stop_writers(settings: Settings, held: ExitStack, stopped: Stopped, step: work.Steps) -> None:
    with step("stop Muster"):
        held.enter_context(stopped())
        wait_for_writers(settings)


def _prepare_databases(settings: Settings, folder: Path) -> None:
    """Make the SQLite copies ready for use. For PostgreSQL, keep its contents and rehearse."""
    for database in databases_of(settings):
        copy = copy_path(folder, database.name, database.engine)
        statements = after_restore(database, datetime.now(UTC))
        if database.engine == "postgresql":
            database.dump(folder / PREVIOUS)
            postgresql.load(database.url, copy, statements, commit=False)
        elif copy.exists():
            sqlite.execute(copy, statements)


def _prepare_home(
    settings: Settings, repository: Repository, backup: Snapshot, folder: Path
) -> None:
    """Make the unpacked home go on with backups to the repository that it came from."""
    home = folder / "home"
    status.update(
        home,
        repository=repository.name,
        saved_at=backup.time,
        is_on_second_disk=is_on_second_disk(settings, repository),
        failures={},
    )
    configured = settings.backup_repository and settings.backup_repository.get_secret_value()
    if configured != repository.address:
        kit = repository.model_copy(update={"home_id": backup.home_id})
        write_kit(home / own_kit(settings).relative_to(settings.home), kit)
    if os.geteuid() == 0:  # restic has restored the user ids of the old computer
        owner = settings.home.stat()
        for path in (folder.parent, folder, home, *home.rglob("*"), *folder.glob("databases/*")):
            os.lchown(path, owner.st_uid, owner.st_gid)


def _carry_out(settings: Settings, step: work.Steps) -> Restored:
    folder, now = contents.unfinished_restore(settings), datetime.now(UTC)
    plan = _stored_plan(settings)
    check_fit(settings, plan.manifest)
    with step("put it in place"):
        try:
            for database in databases_of(settings):
                if database.engine == "postgresql":
                    copy = copy_path(folder, database.name, database.engine)
                    postgresql.load(database.url, copy, after_restore(database, now), commit=True)
            for move in plan.moves:
                move.apply(folder)
        except (BackupFailed, OSError) as error:
            raise BackupFailed(
                f"The restore is unfinished: {error}",
                remedy="Fix the cause, then run `muster restore` again. What was replaced so far "
                f"is in {folder / PREVIOUS}.",
            ) from error
        _sync(settings.home, plan.site)
        kept = folder.rename(settings.home / f"before-restore-{now:%Y%m%dT%H%M%S.%fZ}")
        shutil.rmtree(contents.work_folder(settings), ignore_errors=True)
    return Restored(plan=plan, folder=kept)


def _stored_plan(settings: Settings) -> Plan:
    return Plan.model_validate_json((contents.unfinished_restore(settings) / _PLAN).read_bytes())


def _sync(*folders: Path) -> None:
    existing = [str(folder) for folder in folders if folder.exists()]
    subprocess.run(["sync", "--file-system", *existing], check=True)
