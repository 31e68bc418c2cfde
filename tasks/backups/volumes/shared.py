"""Restore an application's volume together with the paths that it mounts outside of it.

A folder that only it mounts is replaced at its path, with the earlier files set aside next to it.
A system's path, a single file or a linked folder is never replaced: the backup's version goes into
the volume, and the application mounts that. A shared folder never goes into the volume. It is
either left alone, or replaced at its path.
"""

import subprocess
from collections.abc import Collection, Mapping
from dataclasses import dataclass, replace
from functools import partial

from pydantic import BaseModel, ValidationError

from clients.backup_search import release_in
from clients.ssh.shell import Shell
from fleet.applications import sharing
from fleet.applications.compose.privileges import file_place_of, place_of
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
    joined_files: dict[str, str] = {}


@dataclass(frozen=True)
class _Places:
    """Where a restore puts the `joined` paths of a backup, which are mapped to their places.

    `outside` is as for `parts.split`. The `copied` paths go into the volume.
    """

    joined: Mapping[str, str]
    outside: Mapping[str, str]
    copied: Collection[str]

    def seen_from(self, folder: RemoteFolder) -> RemoteFolder:
        return replace(folder, unjoined=tuple(map(place_of, self.copied)))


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
    places = _places(repository, backup, folder, route, only)
    repository.check_space(backup, places.seen_from(folder), only, places.outside)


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
    places = _places(repository, backup, folder, route, only)
    put = partial(repository.restore, backup, places.seen_from(folder), only, places.outside)
    settle = partial(_settle, backup, folder, places, is_whole=not only, is_in_place=is_in_place)
    try:
        kept = put(is_in_place=is_in_place)
    except PartlyRestored:
        settle()
        raise
    settle()
    return kept


def _places(
    repository: VolumeRepository,
    backup: VolumeBackup,
    folder: RemoteFolder,
    route: Route,
    only: str,
) -> _Places:
    joined = _joined_in(repository, backup)
    if not (joined or route.written or route.brought or route.foreign or route.spared):
        return _Places({}, {}, ())
    mounted = folder.layout().inner
    outside = {place_of(path): _direct(folder, path) for path in route.written}
    copied = list[str]()
    for path in {*joined, *route.spared, *(x.path for x in route.folders)} - {*route.written}:
        place = place_of(path)
        is_named = bool(only) and is_in(only, [place])
        is_used = any(overlap(path, each) for each in route.foreign)
        is_left = is_used or (path in route.declined and not is_named)
        # If its place has files of its own, an earlier move or restore has put the path there.
        stays = is_left and (place in mounted or _is_empty(folder, f"{folder.path}/{place}"))
        if stays or is_in(path, route.brought):
            outside[place] = ""
        elif place in mounted and path in route.replaceable:
            outside[place] = _direct(folder, path)
        # A part of a folder cannot go into the volume: the application would see nothing else.
        elif path in joined and is_in(joined[path], [only]):
            copied.append(path)
    return _Places(joined, outside, copied)


def left_over(shell: Shell, name: str) -> list[str]:
    """Sentences about the machine's folders that an application used before it was replaced."""
    users, machine = folder_users.read(shell.settings), shell.machine.name
    return [
        translate("sharing-left-over", "en", path=sanitize(path, 200), users=", ".join(names))
        for path, names in sharing.left_on(users, machine, name).items()
        if not shell.run(["test", "-d", path]).exit_code
    ]


def _joined_in(repository: VolumeRepository, backup: VolumeBackup) -> dict[str, str]:
    """The version in a backup may have backed up other paths than the present one."""
    try:
        release = _Release.model_validate_json(release_in(repository, backup))
    except ValidationError:
        return {}
    places = {path: place_of(path) for path in release.joined}
    places |= {path: file_place_of(path) for path in release.joined_files}
    return {path: at for path, at in places.items() if path.startswith("/") and path.isprintable()}


def _direct(folder: RemoteFolder, path: str) -> str:
    """A container may have put a link into the path, which root must not follow."""
    if replace(folder, path=path).layout().root != path:
        raise localized(BackupFailed, "sharing-is-link", path=path, machine=folder.machine.name)
    return path


def _is_empty(folder: RemoteFolder, path: str) -> bool:
    return replace(folder, path=path).state() in {"missing", "empty"}


def _settle(
    backup: VolumeBackup,
    folder: RemoteFolder,
    places: _Places,
    *,
    is_whole: bool,
    is_in_place: bool,
) -> None:
    """Once the files are in place, let the next backup take and expect the right paths."""
    if not (places.outside or places.copied):
        return
    at_paths = [x for x in places.joined if place_of(x) in places.outside] if is_whole else []
    for path in at_paths:
        _join(folder, path)
    drop = places.seen_from(folder).drop_copy
    inside = [x for x in places.copied if not (is_in_place and drop(places.joined[x], x))]
    ended = {*map(place_of, inside)}
    if is_whole:
        ended |= {*places.outside} - {*map(place_of, at_paths)}
    layout = folder.layout()
    last = volume_status.read(folder.settings).get(backup.volume, volume_status.Latest())
    gone = [f"{layout.root}/{each}" for each in ended]
    volume_status.update(
        folder.settings,
        backup.volume,
        mounts=tuple(sorted(x for x in {*last.mounts, *layout.mounts} if not is_in(x, gone))),
        in_volume=tuple(sorted({*inside, *(() if is_whole else last.in_volume)})),
    )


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
