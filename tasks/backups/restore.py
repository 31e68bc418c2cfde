"""Replace a home with a backup. Needs neither Prefect nor anything in the home.

A restore has two phases. The first unpacks and proves the backup, and changes nothing else. It ends
by renaming its folder to `contents.unfinished_restore`, which keeps Muster from starting. The
second phase carries out the plan in that folder, and can be repeated until it has succeeded. On a
control node it then leaves a record in `recovery.folder`, from which the command line goes on.
"""

import os
import shutil
import subprocess
import uuid
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, ExitStack, contextmanager, suppress
from datetime import UTC, datetime
from pathlib import Path

from pydantic import Field

from clients import sqlite
from clients.restic import Snapshot
from fleet.backups import contents, kit_copy, local, page_restore, recovery, status
from fleet.backups.contents import Manifest
from fleet.backups.repository import KIT, Repository, write_kit
from fleet.base.frozen import Frozen
from fleet.home import active, console_link, control_node
from fleet.home.privileges import as_root
from fleet.home.settings import Settings
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import BackupFailed
from tasks.backups import access, access_rows, convert, postgresql, work
from tasks.backups.databases import Database, after_restore, copy_path, databases_of, void_approvals
from tasks.backups.fetch import InFolder, InRepository
from tasks.backups.local import retire_kit
from tasks.backups.plan import PREVIOUS, Plan, check_fit, make_plan
from tasks.backups.save import is_on_second_disk, refuse_nested
from tasks.backups.timer_files import TimerFiles
from tasks.backups.writers import wait_for_writers

_PLAN = "plan.json"

Source = InRepository | InFolder | TimerFiles
Stopped = Callable[[], AbstractContextManager[object]]
"""Stops Muster, and keeps it from starting until the context ends."""


class Restored(Frozen):
    """A finished restore. `folder` has the replaced state, and the files that the plan skipped."""

    plan: Plan
    folder: Path
    is_new_disk: bool = False
    """Whether a control node had lost its data as a member of the cluster."""
    down: tuple[str, ...] = Field(default=(), exclude=True)
    """The jobs that should run, but still have no instance."""
    volumes: tuple[str, ...] = Field(default=(), exclude=True)
    """The control node's own volumes whose files this attempt has taken from a backup."""

    @property
    def previous(self) -> Path:
        return self.folder / PREVIOUS


def restore(
    settings: Settings,
    source: Source,
    stopped: Stopped,
    step: work.Steps,
    check: Callable[[Path], None] | None = None,
    *,
    is_trial: bool = False,
) -> Restored:
    """Restore a backup. Muster is stopped only once the backup has been verified and checked.

    The home begins a new term, so any other Muster steps down once it runs; unless `is_trial`.
    """
    if source.repository:
        refuse_nested(settings, source.repository)
    # A new name each time, since the restic of a killed attempt may still be writing.
    name, backup = f"incoming-{uuid.uuid4().hex[:8]}", source.backup
    with work.urgently(settings), work.scratch(settings, name) as folder, ExitStack() as held:
        if can_resume(settings):
            contents.refuse_unfinished_restore(settings)
        with _reading_into(folder):
            manifest = source.unpack(folder, step)
        check_fit(settings, manifest)
        if check:
            check(folder)
        if isinstance(source, InRepository):
            with _reading_into(folder):
                access.take_from_later_backups(folder, backup, [source.restic])
        _stop_writers(settings, held, stopped, step)
        with step("prepare the new state"):
            # What a move or a standby brings is the latest state, whatever an earlier attempt left.
            is_latest = isinstance(source, InFolder)
            if not is_latest and access.is_later_state(settings, backup, manifest, folder / "home"):
                access.take_from_home(folder, settings)
            _prepare_databases(settings, manifest, folder)
            void_approvals(folder)
            if source.repository:
                _continue_backups(settings, source.repository, backup, folder)
            term = active.next_term(settings, after=manifest.term or 0)
            active.write(folder / "home", active.Standing(term=term, is_trial=is_trial))
            _prepare_home(settings, manifest, folder)
            plan = make_plan(settings, backup, manifest, folder, is_trial=is_trial)
            (folder / _PLAN).write_text(plan.model_dump_json())
            _sync(folder)
            with suppress(FileNotFoundError):  # a restore with a damaged plan keeps replaced files
                contents.unfinished_restore(settings).rename(
                    settings.home / f"before-restore-{name}"
                )
            folder.rename(contents.unfinished_restore(settings))
            _sync(settings.home)
        return _carry_out(settings, step)


def check_trial(settings: Settings) -> None:
    """Raise BackupFailed if a trial would replace a Muster that is in use."""
    is_used = can_resume(settings) or any(each.exists for each in databases_of(settings))
    staged = active.Standing.from_file(contents.unfinished_restore(settings) / "home" / active.FILE)
    if is_used and not (staged or active.read(settings)).is_trial:
        raise BackupFailed(
            f"A trial would replace the databases of {settings.home}. Nothing was changed.",
            remedy="Set MUSTER_HOME to a new folder. With PostgreSQL, use --to FOLDER.",
        )


def can_resume(settings: Settings) -> bool:
    """Whether an interrupted restore has a readable plan. Without one, a restore starts anew."""
    return Plan.from_file(contents.unfinished_restore(settings) / _PLAN) is not None


def resume(settings: Settings, wanted: str | None, stopped: Stopped, step: work.Steps) -> Restored:
    """Finish a restore that was interrupted in its second phase. Needs no repository."""
    with work.urgently(settings), ExitStack() as held:
        begun = _stored_plan(settings).backup.id
        if wanted is not None and not wanted.startswith(begun):
            raise BackupFailed(
                f"The restore of backup {begun} is unfinished.",
                remedy="Finish it first: muster backup restore",
            )
        _stop_writers(settings, held, stopped, step)
        return _carry_out(settings, step)


@contextmanager
def _reading_into(folder: Path) -> Iterator[None]:
    """On a control node root reads the backups, which may belong to any user."""
    user, group = os.geteuid(), os.getegid()
    with as_root():
        try:
            yield
        finally:
            if os.geteuid() != user:
                for path in (folder, *folder.rglob("*")):
                    os.lchown(path, user, group)


def _stop_writers(settings: Settings, held: ExitStack, stopped: Stopped, step: work.Steps) -> None:
    with step("stop Muster"):
        held.enter_context(stopped())
        wait_for_writers(settings)


def _prepare_databases(settings: Settings, manifest: Manifest, folder: Path) -> None:
    """Make the SQLite copies ready for use. For PostgreSQL, keep its contents and rehearse."""
    for database in _saved(settings, manifest):
        copy = copy_path(folder, database.name, manifest.databases[database.name])
        if database.engine == "sqlite":
            sqlite.execute(copy, after_restore(database, datetime.now(UTC)))
            continue
        database.dump(folder / PREVIOUS)
        if manifest.databases[database.name] == "sqlite":
            convert.migrate(database, copy)
        _load(database, manifest, folder, commit=False)


def _saved(settings: Settings, manifest: Manifest) -> list[Database]:
    return [each for each in databases_of(settings) if each.name in manifest.databases]


def _load(database: Database, manifest: Manifest, folder: Path, *, commit: bool) -> None:
    engine = manifest.databases[database.name]
    load = convert.load if engine == "sqlite" else postgresql.load
    statements = access_rows.pending(folder, database.name) + after_restore(
        database, datetime.now(UTC)
    )
    load(database.url, copy_path(folder, database.name, engine), statements, commit=commit)


def _continue_backups(
    settings: Settings, repository: Repository, backup: Snapshot, folder: Path
) -> None:
    """Make the unpacked home go on with backups to the repository that it came from."""
    home, replaced = folder / "home", Repository.from_file(settings.home / KIT)
    if replaced and replaced.home_id and replaced.home_id != backup.home_id:
        retire_kit(replaced.home_id)
    status.update(
        home,
        home_id=backup.home_id,
        repository=repository.name,
        saved_at=backup.time,
        is_on_second_disk=is_on_second_disk(settings, repository),
        failures={},
    )
    configured = settings.backup_repository and settings.backup_repository.get_secret_value()
    if configured != repository.address:
        # The second repository may have been set, changed or given up since the kit was copied.
        kits = (Repository.from_file(each / KIT) for each in (settings.home, home))
        newest = next(
            (kit for kit in kits if kit and kit.address == repository.address), repository
        )
        kit = {"home_id": backup.home_id, "second": newest.second}
        write_kit(home / KIT, repository.model_copy(update=kit))
        present = Repository.from_file(settings.home / KIT)
        is_owners_copy = present is None or present.address != repository.address
        is_owners_copy &= not (local.folder_of(backup.home_id) / KIT).exists()  # it may be that one
        if is_owners_copy and newest.second == repository.second:
            kit_copy.record(home, repository, "restore")


def _prepare_home(settings: Settings, manifest: Manifest, folder: Path) -> None:
    home = folder / "home"
    if control_node.addresses():  # the settings that kept these files elsewhere do not apply here
        places = {name: Path("files", name) for name in manifest.files} | manifest.places
        for name, path in contents.key_files(settings).items():
            saved = name in places and folder / places[name]
            if saved and saved.is_file() and path.is_relative_to(settings.home):
                target = home / path.relative_to(settings.home)
                target.parent.mkdir(mode=0o700, parents=True, exist_ok=True)
                saved.replace(target)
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
            for database in _saved(settings, plan.manifest):
                if database.engine == "postgresql":
                    _load(database, plan.manifest, folder, commit=True)
            for move in plan.moves:
                move.apply(folder)
        except (BackupFailed, OSError) as error:
            raise BackupFailed(
                f"The restore is unfinished: {error}",
                remedy="Fix the cause, then run `muster backup restore` again. What was replaced "
                f"so far is in {folder / PREVIOUS}.",
            ) from error
        _sync(settings.home, plan.site)
        done = Restored(plan=plan, folder=settings.home / f"before-restore-{now:%Y%m%dT%H%M%S.%fZ}")
        if control_node.addresses():
            is_from_page = bool((shown := page_restore.read()) and shown.state == "running")
            screen = console_link.after_restore(now, is_from_page=is_from_page)
            console_link.write(settings.home, screen)
            recovery.folder(settings).mkdir(exist_ok=True)
            atomic_write(recovery.record(settings), done.model_dump_json())
        folder.rename(done.folder)
        with as_root():  # a killed attempt leaves root's files
            for left in contents.work_folder(settings).glob("incoming-*"):
                shutil.rmtree(left, ignore_errors=True)
    return done


def _stored_plan(settings: Settings) -> Plan:
    return Plan.model_validate_json((contents.unfinished_restore(settings) / _PLAN).read_bytes())


def _sync(*folders: Path) -> None:
    existing = [str(folder) for folder in folders if folder.exists()]
    subprocess.run(["sync", "--file-system", *existing], check=True)
