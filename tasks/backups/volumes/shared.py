"""Restore an application's volume without taking its shared folders from the others.

Such a folder never goes into the volume. It is either left alone, or replaced at its own path,
with its earlier files set aside next to it.
"""

import subprocess
from collections.abc import Collection, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import replace
from functools import partial

from pydantic import BaseModel, ValidationError

from clients.backup_search import release_in
from clients.ssh.shell import Shell
from fleet.applications import sharing
from fleet.applications.compose.privileges import place_of
from fleet.applications.sharing import Route, is_in
from fleet.backups import folder_users, volume_status
from fleet.backups.volume_backups import VolumeBackup
from fleet.base.messages import localized, translate
from fleet.cluster.volumes import Volume, overlap
from standalone.base.errors import BackupFailed, InvalidRequest
from standalone.base.failure_output import cause_in
from standalone.base.programs import captured
from standalone.base.remote_text import sanitize
from tasks.backups.volumes.folder import RemoteFolder
from tasks.backups.volumes.repository import PartlyRestored, VolumeRepository


class _Release(BaseModel):
    joined: dict[str, str] = {}


def require_room(volume: Volume, target: RemoteFolder, along: Collection[str]) -> None:
    """Raise InvalidRequest if a shared folder would replace files that no preview has named."""
    machine = target.machine.name
    route = sharing.route(folder_users.read(target.settings), volume.name, machine, along)
    for path, users in route.written.items():
        is_expected = users or machine in volume.former
        if not is_expected and replace(target, path=path).state() == "used":
            raise localized(InvalidRequest, "sharing-has-files", path=path, machine=machine)


def if_lost(folder: RemoteFolder, route: Route) -> Route:
    """For a restore that nobody has previewed: it fills only shared folders without files."""
    written = {path: users for path, users in route.written.items() if _is_empty(folder, path)}
    return route._replace(written=written)


def roll_back(
    repository: VolumeRepository, backup: VolumeBackup, folder: RemoteFolder, name: str
) -> str:
    """Restore an application's own data, and none of its shared folders."""
    return restore(repository, backup, folder, _own_route(folder, name))


def check_roll_back(
    repository: VolumeRepository, backup: VolumeBackup, folder: RemoteFolder, name: str
) -> None:
    """Raise now, while the application runs, if a mount or a full disk is in the way."""
    repository.check_restore(backup, folder)
    check_space(repository, backup, folder, _own_route(folder, name))


def _own_route(folder: RemoteFolder, name: str) -> Route:
    route = sharing.route(folder_users.read(folder.settings), name, folder.machine.name)
    return route._replace(written={})


def check_space(
    repository: VolumeRepository,
    backup: VolumeBackup,
    folder: RemoteFolder,
    route: Route,
    only: str = "",
) -> None:
    """Raise BackupFailed if `restore` would lack the room, in place."""
    repository.check_space(backup, folder, only, _outside(repository, backup, folder, route)[0])


def restore(
    repository: VolumeRepository,
    backup: VolumeBackup,
    folder: RemoteFolder,
    route: Route,
    only: str = "",
    *,
    is_in_place: bool = True,
) -> str:
    """Like `repository.restore`. The applications that the route disturbs must be stopped."""
    put = partial(repository.restore, backup, folder, only, is_in_place=is_in_place)
    outside, joined = _outside(repository, backup, folder, route)
    if only or not outside:
        return put(outside)
    with _then_joined(backup, folder, outside, [x for x in joined if place_of(x) in outside]):
        return put(outside)


def _outside(
    repository: VolumeRepository, backup: VolumeBackup, folder: RemoteFolder, route: Route
) -> tuple[dict[str, str], list[str]]:
    """Where the shared folders go, as for `parts.split`; and the backup's joined paths."""
    if not (route.written or route.brought or route.foreign or route.spared):
        return {}, []
    joined, layout = _joined_in(repository, backup), folder.layout()
    outside = {place_of(path): _direct(folder, path) for path in route.written}
    for path in {*joined, *route.spared, *(x.path for x in route.folders)} - {*route.written}:
        place = place_of(path)
        is_used = any(overlap(path, each) for each in route.foreign) or (
            path in route.spared and not _is_empty(folder, path)
        )
        # If its place has files of its own, a move has put the path into the volume.
        stays = is_used and (place in layout.inner or _is_empty(folder, f"{folder.path}/{place}"))
        if stays or is_in(path, route.brought):
            outside[place] = ""
    return outside, joined


def left_over(shell: Shell, name: str) -> list[str]:
    """Sentences about the machine's folders that an application used before it was replaced."""
    users, machine = folder_users.read(shell.settings), shell.machine.name
    return [
        translate("sharing-left-over", "en", path=sanitize(path, 200), users=", ".join(names))
        for path, names in sharing.left_on(users, machine, name).items()
        if not shell.run(["test", "-d", path]).exit_code
    ]


def _joined_in(repository: VolumeRepository, backup: VolumeBackup) -> list[str]:
    """The version in a backup may have backed up other folders than the present one."""
    try:
        release = _Release.model_validate_json(release_in(repository, backup))
    except ValidationError:
        return []
    return [path for path in release.joined if path.startswith("/") and path.isprintable()]


def _direct(folder: RemoteFolder, path: str) -> str:
    """A container may have put a link into the path, which root must not follow."""
    if replace(folder, path=path).layout().root != path:
        raise localized(BackupFailed, "sharing-is-link", path=path, machine=folder.machine.name)
    return path


def _is_empty(folder: RemoteFolder, path: str) -> bool:
    return replace(folder, path=path).state() in {"missing", "empty"}


@contextmanager
def _then_joined(
    backup: VolumeBackup, folder: RemoteFolder, places: Mapping[str, str], joined: Collection[str]
) -> Iterator[None]:
    """Once the files are in place, let the next backup take and expect the `joined` paths."""

    def join() -> None:
        for path in joined:
            _join(folder, path)
        layout = folder.layout()
        ended = [f"{layout.root}/{x}" for x in {*places} - {*map(place_of, joined)}]
        last = volume_status.read(folder.settings).get(backup.volume, volume_status.Latest())
        mounts = sorted(x for x in {*last.mounts, *layout.mounts} if not is_in(x, ended))
        volume_status.update(folder.settings, backup.volume, mounts=tuple(mounts))

    try:
        yield
    except PartlyRestored:
        join()
        raise
    join()


def _join(folder: RemoteFolder, path: str) -> None:
    command, seconds = folder.command("join", place_of(path), path), folder.settings.run_timeout
    try:
        captured(command, input=b"", timeout=seconds, check=True, text=False)
    except (subprocess.CalledProcessError, subprocess.TimeoutExpired) as error:
        cause = cause_in((error.stderr or b"it did not answer").decode(errors="replace"))
        raise BackupFailed(
            f"{path} is restored on {folder.machine.name}, but cannot join its backup: {cause}",
            remedy="Run the command again.",
        ) from error
