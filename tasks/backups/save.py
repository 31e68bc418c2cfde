"""Back up a home while Muster runs: assemble the backup in a folder, then give that to restic."""

import asyncio
import logging
import os
import shutil
from collections.abc import Iterable, Sequence
from contextlib import closing, suppress
from datetime import UTC, datetime
from functools import partial
from pathlib import Path

from clients.cluster import backups as cluster_backups
from clients.restic import Restic, Stored, answering
from clients.restic_errors import NoRepository
from clients.restic_fencing import Fence
from fleet.backups import contents, recovery, status
from fleet.backups.keeper_address import has_data_disk, present_host
from fleet.backups.repository import Repository, repository_of
from fleet.base.frozen import Frozen
from fleet.base.host.addresses import is_real, own_addresses
from fleet.base.host.disks import is_on_another_disk
from fleet.cluster import credentials, servers
from fleet.home import active, control_node
from fleet.home.settings import Settings
from fleet.home.state.reading import damage, empty_warning
from fleet.home.state.survey import damaged_files, empty_files
from fleet.machines.own_computer import own_machine
from fleet.machines.records import Machine
from fleet.machines.registry import machines
from fleet.machines.registry.database import newest_revision, open_registry
from standalone.base.errors import BackupFailed, MusterError
from standalone.base.product import OWN_SITE, PRODUCT, version
from tasks.backups import identity, kit, local, prune, work
from tasks.backups.databases import databases_of
from tasks.backups.waking import wake_keepers

logger = logging.getLogger(__name__)

_CLUSTER_SNAPSHOT = "backups/restored-cluster.backup"
_SNAPSHOT_SECONDS = 120.0


class Saved(Frozen):
    """A finished backup. `size` and `added` are bytes before compression."""

    id: str
    repository: str
    size: int
    added: int
    is_on_second_disk: bool
    warnings: tuple[str, ...]

    def sentence(self) -> str:
        new = min(self.added, self.size)  # restic counts its own metadata as added
        sizes = f"{self.size / 1e6:.1f} MB, of which {new / 1e6:.1f} MB are new"
        return f"Backup {self.id} is in {self.repository}: {sizes}."


def save(settings: Settings, step: work.Steps = work.quietly, *, prunes: bool = True) -> Saved:
    """Make a backup, and delete those past their retention. Raises MusterError or OSError.

    It goes to the second repository if only that answers, or has room.
    """
    check_source(settings, repository_of(settings))  # the lock would create a missing home
    return work.resumable(settings, partial(_save, settings, step, prunes=prunes))


def _save(settings: Settings, step: work.Steps, *, prunes: bool) -> Saved:
    for each in repository_of(settings).both:  # a restore may have come in between
        check_source(settings, each)
    began, latest = datetime.now(UTC), status.update(settings.home)  # stores a new home's id
    kit.drop_retired(settings)
    wake_keepers(settings, step)
    _keep_local(settings)
    repository = answering(settings, repository_of(settings))
    with work.scratch(settings, "saving") as folder:
        _open(settings, Restic(settings, repository), latest)
        Fence(settings, repository).confirm()
        with step("copy the databases and files"):
            warnings = assemble(settings, repository, folder)

        def store_in(target: Repository) -> tuple[Repository, Stored]:
            if target is not repository:
                Fence(settings, target).confirm()
            with step(f"store them in {target.name}") as progress:
                store = partial(Restic(settings, target).store, folder, latest.home_id, progress)
                return target, prune.with_room(settings, target, store)

        repository, stored = prune.in_either(settings, repository, store_in)
    # A disk that is unplugged counts as it did at the last backup.
    is_apart = any(
        latest.is_on_second_disk
        if each.folder and not os.path.exists(each.folder)
        else is_on_second_disk(settings, each)
        for each in repository.both
    )
    _record(settings, repository, began, is_apart=is_apart)
    if prunes:
        with step("delete old backups"), prune.unless_full(settings, repository):
            restic = Restic(settings, repository)
            prune.with_room(settings, repository, partial(restic.prune, latest.home_id))
            prune.set_reserve(settings, repository, is_wanted=True)
    work.succeeded(settings, "backup", began)
    warnings += [
        str(damage(settings.home, settings.home / x)) for x in damaged_files(settings.home)
    ]
    warnings += [str(empty_warning(settings.home / x)) for x in empty_files(settings.home)]
    if not is_apart:
        warnings.append(
            "The repository's machine runs on this computer, so the backups would be lost with it."
            if repository.sftp
            else "The repository is not on a second disk, so it would die with this one."
        )
    return Saved(
        **stored.model_dump(),
        repository=repository.name,
        is_on_second_disk=is_apart,
        warnings=tuple(warnings),
    )


def _keep_local(settings: Settings) -> None:
    """Maintain the local repository. A failure is only logged, so the other backup still runs."""
    try:
        local.keep_up(settings, _fleet(settings))
    except (MusterError, OSError) as error:
        logger.warning("The local backup repository cannot be used. %s", error)


def _fleet(settings: Settings) -> Sequence[Machine]:
    with closing(open_registry(settings.registry_url)) as registry, registry.read() as session:
        return machines.listing(session)


def _record(settings: Settings, repository: Repository, began: datetime, *, is_apart: bool) -> None:
    last = status.read(settings.home)
    was_in_other = repository.second and last.repository == repository.second.name
    status.update(
        settings.home,
        repository=repository.name,
        saved_at=began,
        is_on_second_disk=is_apart,
        checked_at=last.checked_at if was_in_other or last.repository == repository.name else None,
        copy_saved_at=last.saved_at if was_in_other else last.copy_saved_at,
    )


def check_source(settings: Settings, repository: Repository) -> None:
    """Raise MusterError unless there is a home that can be backed up to this repository."""
    contents.refuse_unfinished_restore(settings)
    active.require_active(settings)
    if recovery.is_under_way(settings):  # the newest backup would have an empty cluster
        raise BackupFailed("A restore is unfinished.", remedy="Finish it: muster backup restore")
    if not databases_of(settings)[0].exists:
        raise BackupFailed(
            f"There is nothing to back up: {settings.home} has no registry.",
            remedy="Check MUSTER_HOME, or start Muster first: muster up",
        )
    if settings.site == PRODUCT:  # only in the health check of an update from 0.7.0
        raise BackupFailed("An update is unfinished.", remedy="See: muster self status")
    refuse_nested(settings, repository)


def refuse_nested(settings: Settings, repository: Repository) -> None:
    """Raise BackupFailed if a backup would contain its repository, or a restore would remove it."""
    for folder in (settings.home, settings.site):
        if repository.folder and repository.folder.resolve().is_relative_to(folder.resolve()):
            raise BackupFailed(
                f"The backup repository {repository.name} is inside {folder}, which it backs up.",
                remedy="Keep it in a folder on another disk.",
            )


def is_on_second_disk(settings: Settings, repository: Repository) -> bool:
    """Whether the repository would outlive the home's disk. A restic address is assumed to."""
    if repository.sftp:
        host = present_host(settings, repository.sftp)
        if host in own_addresses():
            return has_data_disk(settings, repository.sftp)
        try:
            return is_real([host], settings.lab_subnet)
        except ValueError:  # a name that the owner wrote into the kit
            return host != "localhost"
    return repository.folder is None or is_on_another_disk(repository.folder, settings.home)


def _open(settings: Settings, restic: Restic, latest: status.Status) -> None:
    """Fail before the databases are copied. Create a repository that only the settings name."""
    try:
        restic.probe()
    except NoRepository:
        # One that has disappeared is probably on a disk that is not mounted.
        if settings.backup_repository is None or latest.repository == restic.repository.name:
            raise
        restic.create()


def assemble(settings: Settings, repository: Repository | None, folder: Path) -> list[str]:
    """Fill the folder with the parts of a backup; return warnings."""
    fleet = _fleet(settings)
    # First, because the first snapshot creates its key in the home.
    warnings = _snapshot_cluster(settings, fleet, folder / "home" / _CLUSTER_SNAPSHOT)
    own = own_machine(fleet)
    if own and own.can_be_managed:
        try:
            identity.save(settings, own, folder)
        except MusterError as error:
            warnings.append(f"The backup lacks the SSH host keys of {own.name}: {error.detail}")
    has_snapshot = (folder / "home" / _CLUSTER_SNAPSHOT).exists()
    # Before the files, so that every file that a row refers to is saved too.
    databases = [each for each in databases_of(settings) if each.exists]
    for database in databases:
        database.dump(folder)
    skip = {file.resolve() for each in databases_of(settings) for file in each.files}
    if repository:  # a link may lead there
        skip.update(each.folder.resolve() for each in repository.both if each.folder)
    named = contents.named_files(settings)
    _gather(contents.home_entries(settings, skip), folder / "home")
    _gather(contents.site_entries(settings, skip), folder / "site")
    if control_node.has_installer():  # its site may be a copy of another folder
        _gather([(Path("muster.toml"), control_node.OWNER_SETTINGS.resolve())], folder / "site")
    _gather(((Path(name), path.resolve()) for name, path in named.items()), folder / "files")
    manifest = contents.Manifest(
        muster=version(),
        registry_revision=newest_revision(),
        databases={each.name: each.engine for each in databases},
        site=None if settings.site == OWN_SITE else settings.site,
        files=named,
        cluster_snapshot=_CLUSTER_SNAPSHOT if has_snapshot else None,
        count=len(contents.files_below(folder)),
        places=contents.places(settings),
        term=active.read(settings).term.number,
        control_node=own.id if own and (folder / identity.FOLDER).exists() else None,
    )
    (folder / contents.MANIFEST).write_text(manifest.model_dump_json(indent=2))
    if repository and has_snapshot:  # a dead server is rebuilt without a restore of the home
        try:
            cluster_backups.keep_recent(settings, folder / "home" / _CLUSTER_SNAPSHOT)
        except OSError as error:
            warnings.append(
                f"The cluster's snapshot is in the backup, but not in the home: {error}"
            )
    return warnings


def _snapshot_cluster(settings: Settings, fleet: Sequence[Machine], file: Path) -> list[str]:
    """Save the cluster's state. A cluster that is down must not prevent the rest of the backup."""
    if not credentials.is_formed(settings):
        return []
    file.parent.mkdir(mode=0o700, parents=True)
    try:
        saving = cluster_backups.save(settings, servers.members(fleet), file)
        asyncio.run(asyncio.wait_for(saving, _SNAPSHOT_SECONDS))
    except (MusterError, TimeoutError) as error:
        cause = getattr(error, "detail", "The cluster did not answer in time.")
        return [f"The backup has only the cluster's earlier snapshots: {cause}"]
    return []


def _gather(entries: Iterable[tuple[Path, Path]], folder: Path) -> None:
    """Link or copy (name, source) pairs into the folder."""
    folder.mkdir(exist_ok=True)
    for name, source in entries:
        target = folder / name
        with suppress(FileNotFoundError):  # deleted since it was listed
            if source.is_dir() and not source.is_symlink():
                target.mkdir(exist_ok=True)
                target.chmod(source.stat().st_mode | 0o700)
            elif not target.exists():
                target.parent.mkdir(parents=True, exist_ok=True)
                _link_or_copy(source, target)


def _link_or_copy(source: Path, target: Path) -> None:
    try:
        os.link(source, target, follow_symlinks=False)
    except OSError:  # another file system, or another user's file
        shutil.copy2(source, target, follow_symlinks=False)
