"""Create the local repository (`fleet/backups/local.py`) where the backups need it."""

import secrets
from collections.abc import Sequence
from contextlib import suppress

from clients.restic import Restic
from fleet.backups import local, places, status, volume_status
from fleet.backups.repository import (
    KIT,
    Repository,
    is_configured,
    is_on,
    is_this_computer,
    own_kit,
    repository_of,
    write_kit,
)
from fleet.cluster import volumes
from fleet.cluster.volumes import Volume
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import MusterError
from tasks.backups import kit, work


def start(settings: Settings) -> None:
    """Give a home that has no repository the local one. Raises MusterError or OSError."""
    with work.locked(settings):
        if is_configured(settings):
            return
        folder = local.folder_of(status.update(settings.home).home_id)
        if earlier := Repository.from_file(folder / KIT):  # the home has lost its own
            write_kit(own_kit(settings), earlier)
        else:
            first = _opened(settings, secrets.token_urlsafe(32))
            write_kit(folder / KIT, first)
            kit.write_pair(settings, first, None)


def keep_up(settings: Settings, fleet: Sequence[Machine]) -> None:
    """Add the local repository as the second one if needed, and recreate it if it is gone.

    The caller holds the backup lock. Raises MusterError or OSError.
    """
    latest = status.read(settings.home)
    first = repository_of(settings).model_copy(update={"home_id": latest.home_id})
    stored = Repository.from_file(own_kit(settings))
    if first.is_own:
        first = first.model_copy(update={"address": _opened(settings, first.password).address})
    elif first.second is None or first.second.is_own:
        had_it = stored and any(each.is_own for each in stored.both)
        if had_it or (not latest.declines_copy and _holds_only_backups(settings, first, fleet)):
            second = _opened(settings, first.password, like=first)
            first = first.model_copy(update={"second": second})
    if first != stored and any(each.is_own for each in first.both):
        kit.write_pair(settings, first, first.second)
    # Without this copy, the loss of the home's folder would make the repository unreadable.
    copy = local.folder_of(latest.home_id) / KIT
    if local.is_standard():  # `muster backup restore` looks there, wherever the backups are
        copy.parent.mkdir(mode=0o700, exist_ok=True)
    if copy.parent.exists() and first != Repository.from_file(copy):
        write_kit(copy, first)


def recreate_if_gone(settings: Settings, fleet: Sequence[Machine]) -> None:
    """Recreate a missing local repository. The caller holds the backup lock.

    After a move, the kit still names the former computer's folder.
    """
    with suppress(MusterError, OSError):  # the backup that follows reports it
        own = (each.folder for each in repository_of(settings).both if each.is_own)
        if any(folder and not folder.exists() for folder in own):
            keep_up(settings, fleet)


def retire_kit(home_id: str) -> None:
    """Keep `muster backup restore FOLDER` from choosing a home that a restore has replaced."""
    with suppress(FileNotFoundError):
        (copy := local.folder_of(home_id) / KIT).rename(copy.with_name(f"replaced-{KIT}"))


def _holds_only_backups(settings: Settings, first: Repository, fleet: Sequence[Machine]) -> bool:
    """Whether a volume would be lost with `first`, but not with the local repository."""

    def dies_with_it(volume: Volume, keeper: Machine) -> bool:
        if not is_this_computer(keeper):
            return True
        disk = places.disk_of(keeper, volume.path)
        return disk != places.SYSTEM and places.dies_with(first, keeper, disk)

    return any(
        dies_with_it(volume, keeper)
        for keeper in fleet
        if is_on(first, keeper)
        for volume in volumes.read(settings).on(keeper.name)
        if volume_status.is_wanted(settings, volume)
    )


def _opened(settings: Settings, password: str, like: Repository | None = None) -> Repository:
    """This computer's local repository, created if necessary.

    After a restore or a move, it differs from the one that the kit names.
    """
    home_id = status.read(settings.home).home_id
    folder = local.folder_of(home_id)
    if earlier := Repository.from_file(folder / KIT):
        password = next((each.password for each in earlier.both if each.is_own), password)
    repository = Repository(address=str(folder), password=password, home_id=home_id)
    if not (folder / "config").exists():
        folder.mkdir(mode=0o700, parents=True, exist_ok=True)
        restic = Restic(settings, repository)
        if like:
            restic.create_like(like)
            kit.forget_copies(settings)
        else:
            restic.create()
    return repository
