"""Delete and rename the files in an application's mounted folders."""
# ruff: noqa: PLC0415 - slow imports

import posixpath
from typing import TYPE_CHECKING, Annotated

from catalogue.applications.lifecycle import Name
from catalogue.operation import Change, Cluster, ClusterSteps, Risk, Values, operation, refusal
from catalogue.parameters import Arg, Pinned
from fleet.base.file_names import readable, unescaped, without_surrogates
from fleet.base.messages import Text, paragraphs
from standalone.base.remote_text import sanitize

if TYPE_CHECKING:
    from clients.ssh.application_files import FileFacts, RemotePath

FilePath = Annotated[
    str,
    Arg(
        "The file or folder, as its container sees it.",
        example="/data/old.jpg",
        pattern=r"/[^\x00]{0,4095}",
        clean=without_surrogates,
    ),
]
NewName = Annotated[
    str,
    Arg(
        "Its new name, in the same folder.",
        example="new.jpg",
        pattern=r"(?!\.\.?$)[^\x00-\x1f/]{1,255}",
        rule="It has no slash.",
        clean=without_surrogates,
    ),
]
Service = Annotated[str, Arg("The container, if several have this path.", pattern=r"[\w.-]{1,200}")]
_RESTIC_SECONDS = 20.0


def _shown(path: str) -> str:
    return sanitize(readable(path), 300)


def _title_words(exact: Values) -> Values:
    return {key: _shown(exact.get(key, "")) for key in ("path", "new_name")}


@operation(
    "job delete-file",
    asks=True,
    by_hand=True,
    can_wait=False,
    risk_for=lambda exact: Risk.DESTRUCTIVE if exact.get("extent") == "tree" else Risk.WRITE,
    challenge=lambda exact: exact.get("name"),
    title_words=_title_words,
)
def delete_file(
    cluster: Cluster,
    name: Name,
    path: FilePath,
    *,
    service: Service = "",
    machine: Pinned = "",
    extent: Pinned = "",
) -> ClusterSteps:
    """Delete a file or folder of an application. The preview says whether a backup has it."""
    remote, shown = _remote(cluster, name, path, service), _shown(path)
    if not (found := remote.examine()):
        if not extent:
            raise refusal("access-missing", path=shown)
        actor = yield Change(Text("result-file-deleted", machine=name, detail=shown))
        return actor.result(name, "file-deleted", detail=shown)
    from fleet.base.sizes import size_text

    is_tree = found.kind == "folder" and found.inside > 0
    words = {"path": shown, "count": found.inside, "size": size_text(found.size)}
    said = Text("file-will-delete", kind="tree" if is_tree else found.kind, **words)
    pins = {"machine": remote.machine.name, "extent": "tree" if is_tree else "one"}
    actor = yield Change(paragraphs([said, _in_backup(remote, found)]), pins=pins)
    if (machine, extent) != (pins["machine"], pins["extent"]):
        raise refusal("file-has-changed", path=shown)
    actor.step("delete", lambda: remote.delete(with_content=is_tree))
    return actor.result(name, "file-deleted", detail=shown)


@operation("job rename-file", asks=True, by_hand=True, can_wait=False, title_words=_title_words)
def rename_file(
    cluster: Cluster,
    name: Name,
    path: FilePath,
    new_name: NewName,
    *,
    service: Service = "",
    machine: Pinned = "",
) -> ClusterSteps:
    """Rename a file or folder of an application. It replaces nothing."""
    del machine  # the policy's rules see it
    remote = _remote(cluster, name, path, service)
    new_path = posixpath.join(posixpath.dirname(path.rstrip("/")), new_name)
    if not remote.examine():
        raise refusal("access-missing", path=_shown(path))
    if _remote(cluster, name, new_path, service).examine():
        raise refusal("access-name-taken", detail=_shown(new_name))
    said = Text("file-will-rename", job=name)
    actor = yield Change(said, pins={"machine": remote.machine.name})
    actor.step("rename", lambda: remote.rename(unescaped(new_name)))
    return actor.result(name, "file-renamed", detail=_shown(new_path))


def _remote(cluster: Cluster, name: str, path: str, service: str) -> RemotePath:
    from clients.ssh.application_files import RemotePath, volume_of

    volume = volume_of(cluster.settings, name)
    machine = cluster.machine(volume.machine)
    return RemotePath(cluster.settings, machine, volume, unescaped(path), service)


def _in_backup(remote: RemotePath, found: FileFacts) -> Text:
    """What the newest backup has at this path."""
    from clients.backup_search import BackupSearch, elsewhere
    from clients.volume_backups import VolumeBackups
    from fleet.backups.repository import is_configured, repository_of
    from standalone.base.errors import MusterError

    settings = remote.settings
    if not is_configured(settings):
        return Text("file-in-no-backup")
    try:
        stored = VolumeBackups(settings, repository_of(settings), _RESTIC_SECONDS)
        if not stored.backups(remote.volume):
            return Text("file-in-no-backup")
        newest = stored.choose(remote.volume)
        saved = BackupSearch(settings, stored, [newest]).at_path(remote.path)
    except MusterError, UnicodeError:
        return Text("file-backup-unknown")
    # Neither a folder that another application backs up nor a name that is not UTF-8 is found.
    is_unsure = elsewhere(settings, remote.volume.name) or readable(remote.path) != remote.path
    if saved[1:] or (not saved and is_unsure):
        return Text("file-backup-unknown")
    if not saved:
        state = "missing"
    elif found.kind == "folder":
        # In whole seconds: a change in the backup's own second may have come after it.
        state = "same" if found.changed < int(newest.time.timestamp()) else "older"
    else:
        was = saved[0].size, int(saved[0].changed_at.timestamp())
        state = "same" if found.kind != "file" or was == (found.size, found.changed) else "older"
    time = f"{newest.time.astimezone(settings.zone):%F %H:%M}"
    return Text("file-in-backup", state=state, time=time)
