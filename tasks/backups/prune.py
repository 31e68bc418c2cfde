"""Delete backups that are past their retention, also from a repository that is full.

restic must write a lock and an index before it deletes anything. So a repository in a file system
has a reserve file, which is deleted to make room for those.
"""

import logging
import os
from collections.abc import Callable, Iterator
from contextlib import contextmanager

from clients.repository_files.files import FolderFiles
from clients.repository_files.opening import open_files
from clients.repository_files.sftp import SftpFiles
from clients.restic import Restic, answers
from clients.restic_errors import RepositoryFull, full
from clients.restic_fencing import Fence
from fleet.backups import status
from fleet.backups.repository import Repository, repository_of
from fleet.home.settings import Settings
from standalone.base.errors import BackupFailed
from tasks.backups import work
from tasks.backups.volumes.repository import VolumeRepository
from tasks.backups.waking import wake_keepers

logger = logging.getLogger(__name__)

_RESERVE, _RESERVE_ID, _RESERVE_BYTES = "reserve", "0" * 64, 16 * 2**20


def prune(settings: Settings, step: work.Steps = work.quietly) -> list[str]:
    """Prune both repositories, and return their names. Raises MusterError."""

    def act() -> list[str]:
        wake_keepers(settings, step)
        for each in (both := repository_of(settings).both):
            with step(f"delete old backups in {each.name}"):
                Fence(settings, each).confirm()
                make_room(settings, each)
        return [each.name for each in both]

    return work.resumable(settings, act)


def with_room[T](settings: Settings, repository: Repository, store: Callable[[], T]) -> T:
    """Store something. If the repository is full, prune it and try once more."""
    try:
        return store()
    except RepositoryFull:
        make_room(settings, repository)
        return store()


def in_either[T](settings: Settings, repository: Repository, store: Callable[[Repository], T]) -> T:
    """Store something in the repository or, if that is full, in its second."""
    try:
        return store(repository)
    except RepositoryFull:
        if not (repository.second and answers(settings, repository.second)):
            raise
        _report_full(settings, repository)
        return store(repository.swapped())


@contextmanager
def unless_full(settings: Settings, repository: Repository) -> Iterator[None]:
    """A full repository is only reported, if there is another to take the backups."""
    try:
        yield
    except RepositoryFull:
        if not repository.second:
            raise
        _report_full(settings, repository)


def _report_full(settings: Settings, repository: Repository) -> None:
    """It lacks backups that the other has, which is a condition until a copy succeeds."""
    detail = full(repository.name).detail
    logger.warning("%s Backups go to the other one.", detail)
    status.record(settings.home, "copy", detail)


def make_room(settings: Settings, repository: Repository) -> None:
    """Prune the home's backups and the volumes'. The caller holds the backup lock."""
    restic = Restic(settings, repository)
    restic.probe()
    set_reserve(settings, repository, is_wanted=False)
    try:
        restic.prune(status.read(settings.home).home_id)
        VolumeRepository(settings, repository).prune_volumes()
    finally:
        set_reserve(settings, repository, is_wanted=True)


def set_reserve(settings: Settings, repository: Repository, *, is_wanted: bool) -> None:
    """Create or delete the reserve, if that is possible."""
    if not (repository.folder or repository.address.startswith("sftp:")):
        return
    try:
        with open_files(settings, repository) as files:
            exists, name = bool(files.listing(_RESERVE)), f"{_RESERVE}/{_RESERVE_ID}"
            if is_wanted and not exists:
                files.add(name, os.urandom(_RESERVE_BYTES))  # zeros could be compressed
            elif exists and not is_wanted and isinstance(files, FolderFiles | SftpFiles):
                files.remove(name)
    except BackupFailed as error:
        logger.warning("The reserve for pruning was left as it is. %s", error.detail)
