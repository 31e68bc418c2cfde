"""Read a backup back from its repository, and prove that it is whole."""

import shutil
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from pydantic import ValidationError

from clients.restic import Restic, Snapshot
from fleet.backups import contents, status
from fleet.backups.choice import best_first
from fleet.backups.contents import Manifest
from fleet.backups.problems import MAX_AGE
from fleet.backups.repository import Repository, host_of, read_kit, repository_of
from fleet.base.frozen import Frozen
from fleet.base.messages import localized
from fleet.home.settings import Settings
from fleet.home.state.survey import damaged_files
from standalone.base.errors import BackupFailed
from tasks.backups import databases, work
from tasks.backups.locate import AskAddress, locate
from tasks.backups.volumes.check import Verified, check_volumes
from tasks.backups.waking import wake_keepers

_OLDER = (
    "`muster backup list` shows the backups; choose one with `muster backup restore --backup ID`."
)


class Checked(Frozen):
    """A backup that was read back, with the databases that were opened."""

    backup: Snapshot
    files: int
    databases: tuple[str, ...]
    data: Verified

    def sentence(self) -> str:
        return (
            f"Backup {self.backup.id} of {self.backup.time:%F %R %Z} is intact: {self.files} "
            f"files, with the databases {', '.join(self.databases)}. {self.data.sentence()}"
        )


@dataclass(frozen=True)
class InRepository:
    """A backup in a restic repository."""

    restic: Restic
    backup: Snapshot

    @property
    def repository(self) -> Repository:
        return self.restic.repository

    def unpack(self, target: Path, step: work.Steps) -> Manifest:
        return fetch(self.restic, self.backup, target, step)


@dataclass(frozen=True)
class InFolder:
    """A backup that a move has sent as plain files. Unpacking it empties the folder."""

    folder: Path
    backup: Snapshot
    repository: None = None

    def unpack(self, target: Path, step: work.Steps) -> Manifest:
        for part in list(self.folder.iterdir()):
            shutil.move(part, target)
        return _verified(self.backup, target, step)


def check(settings: Settings, step: work.Steps = work.quietly) -> Checked:
    """Check the repository, and read this home's newest backup back. Raises MusterError."""
    return work.resumable(settings, partial(_check, settings, step))


def _check(settings: Settings, step: work.Steps) -> Checked:
    restic, began = Restic(settings, repository_of(settings)), datetime.now(UTC)
    with work.scratch(settings, "checking") as folder:
        wake_keepers(settings, step)
        with step(f"check {restic.repository.name}"):
            snapshot = choose(restic.snapshots(), None, status.read(settings.home).home_id)
            restic.check()
        manifest = fetch(restic, snapshot, folder, step)
        data = check_volumes(settings, step)
        if names := ", ".join(map(str, damaged_files(folder / "home"))):
            raise localized(BackupFailed, "stored-backup-damaged", backup=snapshot.id, names=names)
        status.update(settings.home, checked_at=began)
        work.succeeded(settings, "check", began)
    return Checked(
        backup=snapshot, files=manifest.count, databases=tuple(manifest.databases), data=data
    )


def opened(
    settings: Settings,
    kit: Path | None,
    *,
    second: bool,
    address: str | None = None,
    ask: AskAddress | None = None,
    wanted: str | None = None,
) -> Restic:
    """The repository of a kit, else this home's. Raises BackupFailed unless it answers.

    Of two, it is the one with the backup `wanted`, else with the home's best.
    """
    repository = read_kit(kit) if kit else repository_of(settings)
    chosen = repository.swapped() if second else repository
    wake_keepers(settings)
    is_open = repository.second and not (second or address)
    if is_open and (better := _better_of_two(settings, repository, wanted)):
        return better
    try:
        return locate(settings, chosen, address, ask)
    except BackupFailed as error:
        if second or not repository.second:
            raise
        remedy = f"{error.remedy}\nTo use the copy in {repository.second.name}, add --second."
        raise BackupFailed(error.detail, remedy=remedy) from None


def _better_of_two(settings: Settings, first: Repository, wanted: str | None) -> Restic | None:
    """None if only the second answers, and the first may have a much newer backup."""
    found, now = dict[Snapshot, Restic](), datetime.now(UTC)
    for each in first, first.swapped():
        with suppress(BackupFailed):
            restic = locate(settings, each)
            best = choose(restic.snapshots(), wanted, first.home_id)
            # A repository on the control node dies with it. Any other may only be off.
            has_died = first.sftp and best.host.partition(".")[0].lower() == host_of(first)
            if each is first or found or wanted or has_died or now - best.time < MAX_AGE:
                found.setdefault(best, restic)
    return found[best_first(found, now)[0]] if found else None


def choose(snapshots: Sequence[Snapshot], wanted: str | None, home_id: str | None) -> Snapshot:
    """The backup with the id `wanted`, else the home's newest; one from the future comes last.

    Raises BackupFailed rather than guess the home: a new, empty one may have the newest backup.
    """
    if wanted is not None:
        found = [each for each in snapshots if each.id == wanted[:8]]
    else:
        found = [each for each in snapshots if home_id in {None, each.home_id}]
    if not found:
        what = "of this home" if wanted is None else repr(wanted[:64])
        remedy = _OLDER if snapshots else "Check its address, or make one: muster backup create"
        raise BackupFailed(f"The repository has no backup {what}.", remedy=remedy)
    found = best_first(found, datetime.now(UTC))
    newest = {each.home_id: each for each in reversed(found)}
    if len(newest) > 1:
        listed = ", ".join(f"{s.id} ({s.host}, {s.time:%F %R})" for s in newest.values())
        raise BackupFailed(
            f"The repository has backups of several homes. The newest of each: {listed}.",
            remedy="Choose one: muster backup restore --backup ID",
        )
    return found[0]


def fetch(restic: Restic, snapshot: Snapshot, folder: Path, step: work.Steps) -> Manifest:
    """Unpack a backup into an empty folder, and open its databases. Raises BackupFailed."""
    with step(f"read backup {snapshot.id} of {snapshot.time:%F %R %Z}"):
        restic.extract(snapshot, folder)
    return _verified(snapshot, folder, step)


def _verified(snapshot: Snapshot, folder: Path, step: work.Steps) -> Manifest:
    try:
        manifest = Manifest.model_validate_json((folder / contents.MANIFEST).read_bytes())
    except FileNotFoundError, ValidationError:
        raise BackupFailed(
            f"Backup {snapshot.id} is incomplete, or from a newer Muster.", remedy=_OLDER
        ) from None
    if len(contents.files_below(folder)) != manifest.count + 1:
        raise BackupFailed(f"Backup {snapshot.id} is incomplete.", remedy=_OLDER)
    with step("open its databases"):
        for name, engine in manifest.databases.items():
            databases.verify(folder, name, engine)
    return manifest
