"""Open a repository's files by the kind of its address."""

import os
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, nullcontext
from functools import partial
from pathlib import Path

from clients.repository_files.files import Files, FolderFiles
from clients.repository_files.rclone import rclone_files
from clients.repository_files.rest import rest_files
from clients.repository_files.sftp import sftp_files
from clients.restic_errors import failure
from fleet.backups import local
from fleet.backups.repository import Repository
from fleet.home.settings import Settings


@contextmanager
def open_files(settings: Settings, repository: Repository) -> Iterator[Files]:
    """An OSError in the block is raised as the repository's BackupFailed."""
    try:
        with _by_kind(settings, repository) as files:
            yield files
    except OSError as error:
        raise failure("transfer", repository, str(error)) from None


def _by_kind(settings: Settings, repository: Repository) -> AbstractContextManager[Files]:
    kind, _, place = repository.address.partition(":")
    environment = {**os.environ, **repository.environment}
    if repository.folder or kind == "local":
        has_room = partial(local.has_room, repository)
        return nullcontext(FolderFiles(repository.folder or Path(place), has_room))
    if kind == "sftp":
        return sftp_files(settings, repository)
    if kind == "rest":
        return rest_files(place, environment)
    return rclone_files(repository.address, environment)
