"""Change which repositories the home's recovery kit names. The caller holds the backup lock."""

import logging

from clients.restic import answers
from fleet.backups import status, volume_status
from fleet.backups.keeper_address import is_retired
from fleet.backups.repository import Repository, own_kit, repository_of, write_kit
from fleet.home.settings import Settings

logger = logging.getLogger(__name__)


def write_pair(settings: Settings, first: Repository, second: Repository | None) -> None:
    """Write the kit, and forget what was recorded about a repository that it no longer names."""
    before = Repository.from_file(own_kit(settings))
    write_kit(own_kit(settings), first.model_copy(update={"second": second}))
    if before and before.second != second:
        if before.second and first.name in {each.name for each in before.both}:
            _count_only(settings, first.name)
        forget_copies(settings)


def forget_copies(settings: Settings) -> None:
    """Record that the second repository has nothing."""
    status.update(settings.home, copied_at=None, copy_saved_at=None)
    for kind in ("copy", "second_check"):
        status.record(settings.home, kind, None)
    for volume_id in volume_status.read(settings):
        volume_status.update(settings, volume_id, copied_to=None, copy_saved_at=None)


def is_behind(settings: Settings) -> bool:
    """Whether one repository may lack backups that the other has."""
    latest = status.read(settings.home)
    return "copy" in latest.failures or not latest.copied_at


def drop_retired(settings: Settings) -> None:
    """Go on without a retired machine's repository, unless it is the only one.

    One that still answers stays until the other has all its backups.
    """
    kit = repository_of(settings)
    gone = [each for each in kit.both if each.sftp and is_retired(settings, each.sftp)]
    if not kit.second or len(gone) != 1 or (is_behind(settings) and answers(settings, gone[0])):
        return
    left = kit.second if gone[0] is kit else kit
    # A setting that names the retired one would bring it back, without its login.
    named = settings.backup_repository and settings.backup_repository.get_secret_value()
    if named in {None, left.address}:
        own = {"home_id": status.read(settings.home).home_id, "is_swapped": False}
        write_pair(settings, left.model_copy(update=own), None)
        logger.warning("Backups now go only to %s: the other machine is retired.", left.name)


def _count_only(settings: Settings, repository: str) -> None:
    """Where the last backup was made in the other repository, its copy is now the last."""
    home = status.read(settings.home)
    if home.repository != repository and home.copy_saved_at:
        status.update(settings.home, repository=repository, saved_at=home.copy_saved_at)
    for volume_id, last in volume_status.read(settings).items():
        if last.copied_to == repository != last.saved_in:
            changes = {"saved_in": repository, "saved_at": last.copy_saved_at}
            volume_status.update(settings, volume_id, **changes)
