"""Reach the files that an application mounts. It runs as root on the application's machine.

`application_files.py` sends this file with each request, so it imports nothing of ours. Containers
can make links at any moment, so all work is done in a private mount that follows none.
"""

import ctypes
import errno
import json
import os
import re
import shutil
import stat
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any, NamedTuple

ANSWER, REFUSAL = "muster-answer ", "muster-refusal "
CHUNK = 1 << 18
_MOST_ENTRIES = 10_000
_SYSTEM = re.compile(r"/((boot|dev|etc|lib|proc|run|sys|usr|var/run)(/.*)?)?")
_SIGNS_OF_A_START = ("written.json", "record.json")  # as in the runner's description.py
_REASONS = {errno.ELOOP: "link", errno.ENOENT: "missing", errno.ENOSPC: "full"}
_CLONE_NEWNS, _MS_RBIND, _MS_RSLAVE = 0x20000, 0x5000, 0x84000
_MOUNT_SETATTR, _AT_FDCWD, _AT_RECURSIVE, _NOSYMFOLLOW, _NODEV = 442, -100, 0x8000, 0x200000, 4

User = tuple[int, int]


class Refused(Exception):
    """Its arguments are the end of a message's key, and optionally a detail."""


class Mount(NamedTuple):
    service: str
    target: Path
    source: Path
    is_read_only: bool = False
    is_reachable: bool = True


def mounts_of(compose: Any, folder: Path) -> Iterator[Mount]:
    """The system's folders, foreign volumes, tmpfs, configs and secrets are unreachable. Pure."""
    for name, service in compose["services"].items():
        others = [each.partition(":")[0] for each in service.get("tmpfs", ())]
        others += [x.get("target", "") for k in ("configs", "secrets") for x in service.get(k, ())]
        unreachable = [{"type": "other", "target": x} for x in others if x.startswith("/")]
        for each in (*service.get("volumes", ()), *unreachable):
            source = each.get("source", "")
            if each["type"] != "bind":
                options = (compose["volumes"].get(source) or {}).get("driver_opts") or {}
                source = options.get("device", "") * (options.get("o") == "bind")
            is_reachable = bool(source) and not _SYSTEM.fullmatch(source)
            source = source.replace("${MUSTER_FOLDER}", str(folder)).replace("$$", "$")
            target, is_read_only = (
                Path("/", each["target"].replace("$$", "$")),
                each.get("read_only"),
            )
            yield Mount(name, target, folder / "files" / source, bool(is_read_only), is_reachable)


def mount_at(mounts: list[Mount], path: Path, service: str) -> Mount:
    """The innermost mount that holds a container's path. Pure."""
    around = [x for x in mounts if service in {"", x.service} and path.is_relative_to(x.target)]
    if not any(x.is_reachable for x in around) or ".." in path.parts:
        shown = (f"{x.target} ({x.service})" for x in mounts if x.is_reachable)
        raise Refused("unmounted", ", ".join(shown) or "-")
    innermost = {x.service: x for x in sorted(around, key=lambda x: x.target)}
    if not (inner := {name: x for name, x in innermost.items() if x.is_reachable}):
        raise Refused("hidden", str(max(x.target for x in innermost.values())))
    if len({x.source / path.relative_to(x.target) for x in inner.values()}) > 1:
        raise Refused("ambiguous", ", ".join(inner))
    return min(inner.values(), key=lambda x: x.is_read_only)


class Files:
    """Each public method is a request about `path`, as the container of `service` sees it."""

    def __init__(self, folder: str, runner: str, path: str, service: str) -> None:
        self._folder, self._runner, self._service = Path(folder).resolve(), runner, service
        self._path, self._slash = Path(path), "/" * path.endswith(("/", "/."))
        release = json.loads((self._folder / "release.json").read_bytes())
        if release.get("joined"):  # after a move, these paths are in the volume
            self._module("outside").redirect(self._folder, release)
        self._compose = release["compose"]
        self._mounts = list(mounts_of(self._compose, self._folder))

    def browse(self) -> None:
        """Answer with a folder's entries, or without a path with the mounts."""
        if self._path.parts:
            paths = sorted(self._enter().iterdir())
            found = [(self._service, self._path / each.name, each) for each in paths]
        else:
            found = [each[:3] for each in self._mounts if each.is_reachable]
        entries, kinds = [], {stat.S_IFDIR: "folder", stat.S_IFREG: "file", stat.S_IFLNK: "link"}
        for service, path, source in found[:_MOST_ENTRIES]:
            with suppress(FileNotFoundError):
                status, shown = source.lstat(), os.fsencode(path).decode(errors="replace")
                entry = {"service": service, "path": shown, "size": status.st_size}
                kind = kinds.get(stat.S_IFMT(status.st_mode), "other")
                entries.append(entry | {"kind": kind, "changed": int(status.st_mtime)})
        _answer({"entries": entries, "cut": len(found) > _MOST_ENTRIES})

    def nested(self) -> None:
        """Answer with the relative paths of the mounts below this path."""
        service = mount_at(self._mounts, self._path, self._service).service
        below = (
            x.target
            for x in self._mounts
            if x.service == service and self._path in x.target.parents
        )
        _answer([str(each.relative_to(self._path)) for each in below])

    def read(self) -> None:
        """Answer with a file's size, and then its bytes."""
        file = os.open(self._enter(), os.O_RDONLY | os.O_NONBLOCK)
        if not stat.S_ISREG((status := os.fstat(file)).st_mode):
            raise Refused("no-file")
        _answer(status.st_size)
        _copy(os.fdopen(file, "rb"), sys.stdout.buffer, status.st_size)

    def write(self, size: int, replace: bool) -> None:
        """Answer when ready, read `size` bytes, and answer again once the file is in place."""
        path, owner = self._enter_to_write()
        mode = 0o644
        with suppress(FileNotFoundError):
            if not stat.S_ISREG((old := path.stat()).st_mode):
                raise Refused("no-file")
            if not replace:
                raise Refused("exists")
            mode, owner = old.st_mode & 0o777, (old.st_uid, old.st_gid)
        _require_room(path.parent, size)
        descriptor, new = tempfile.mkstemp(dir=path.parent, prefix=".muster-upload-")
        try:
            with open(descriptor, "wb") as file:
                _answer(None)
                _copy(sys.stdin.buffer, file, size)
                with suppress(PermissionError):  # some file systems have no owners
                    os.fchown(descriptor, *owner)
                    os.fchmod(descriptor, mode)
                os.fsync(descriptor)
            os.replace(new, path)
        finally:
            Path(new).unlink(missing_ok=True)
        _answer(None)

    def send(self) -> None:
        os.stat(path := self._enter())
        _rsync(f"{path}{self._slash}")

    def receive(self) -> None:
        path, owner = self._enter_to_write()
        _rsync(f"{path}{self._slash}", owner)

    def seed(self, size: int) -> None:
        """Receive a path of the owner's folder. Under a service of root's, it keeps its owners."""
        if any((self._folder / each).exists() for each in _SIGNS_OF_A_START):
            raise Refused("has-started")
        (top := self._folder / "files").mkdir(exist_ok=True)
        user = self._user(top / self._path)
        path = _confine(top, Path("/files")) / self._path
        _make_folder(folder := path if self._slash else path.parent, None)
        _require_room(folder, size - size_of(folder))
        _rsync(f"{path}{self._slash}", user)

    def _enter(self) -> Path:
        mount = mount_at(self._mounts, self._path, self._service)
        return _confine(mount.source, mount.target) / self._path.relative_to(mount.target)

    def _enter_to_write(self) -> tuple[Path, User]:
        """The path, with its folder made, and who gets the new files."""
        source = mount_at(self._mounts, self._path, self._service).source
        if source.is_file():
            raise Refused("single-file")
        user, path = self._user(source), self._enter()
        with suppress(FileNotFoundError):
            path.stat()  # fails for a link
        return path, _make_folder(path if self._slash or path.is_dir() else path.parent, user)

    def _module(self, name: str) -> Any:
        """A module of the machine's runner."""
        exec(Path(self._runner, "__main__.py").read_bytes(), {"__name__": "runner"})  # noqa: S102
        return import_module(name)

    def _user(self, source: Path) -> "User | None":
        """The user of a service that mounts this, unless it is root or the runner cannot tell."""
        with suppress(Exception):  # the runner may be older, or Docker may be down
            user_of = self._module("project").user_of
            uses = [each for each in self._mounts if each.is_reachable and each.source == source]
            for each in [x for x in uses if not x.is_read_only] or uses:
                if (user := user_of(self._compose["services"][each.service]))[0]:
                    return user
        return None


def size_of(path: Path) -> int:
    """The bytes of a file, or of the files in a folder."""
    below = (Path(folder, name) for folder, _, names in os.walk(path) for name in names)
    return sum(each.lstat().st_size for each in ([path] if path.is_file() else below))


def _confine(source: Path, target: Path) -> Path:
    """Mount `source` for this process alone, with nosymfollow. The result ends with `target`."""
    libc, place = ctypes.CDLL(None, use_errno=True), Path(f"/mnt{target}")

    def call(name: str, *arguments: object) -> None:
        if libc[name](*(ctypes.c_long(x) if isinstance(x, int) else x for x in arguments)):
            raise Refused("failed", f"{name}: {os.strerror(ctypes.get_errno())}")

    call("unshare", _CLONE_NEWNS)
    call("mount", None, b"/", None, _MS_RSLAVE, None)
    opened = Path(f"/proc/self/fd/{os.open(source, os.O_PATH)}")
    if opened.readlink() != source or ".." in target.parts:
        raise Refused("link")
    call("mount", b"tmpfs", b"/mnt", b"tmpfs", 0, b"size=1m,mode=700")
    place.parent.mkdir(parents=True, exist_ok=True)
    (place.mkdir if opened.is_dir() else place.touch)()
    call("mount", bytes(opened), bytes(place), None, _MS_RBIND, None)
    flags = (ctypes.c_uint64 * 4)(_NOSYMFOLLOW | _NODEV)
    call("syscall", _MOUNT_SETATTR, _AT_FDCWD, b"/mnt", _AT_RECURSIVE, flags, ctypes.sizeof(flags))
    return place


def _make_folder(path: Path, user: "User | None") -> User:
    """Make what is missing for `user`, or else for the owner of the nearest folder; return who."""
    with suppress(FileNotFoundError):
        status = path.stat()
        return user or (status.st_uid, status.st_gid)
    user = _make_folder(path.parent, user)
    path.mkdir()
    with suppress(PermissionError):
        os.chown(path, *user)
    return user


def _require_room(folder: Path, size: int) -> None:
    if size > shutil.disk_usage(folder).free:
        raise Refused("full")


def _copy(source: Any, target: Any, size: int) -> None:
    while size:
        if not (data := source.read(min(size, CHUNK))):
            raise Refused("failed", "the file ended early")
        size -= target.write(data)
    target.flush()


def _rsync(path: str, owner: "User | None" = None) -> None:
    """Become the server that the client has asked for, but with this path and owner."""
    options = sys.argv[sys.argv.index("--server") : sys.argv.index(".")]
    options += [f"--usermap=*:{owner[0]}", f"--groupmap=*:{owner[1]}"] if owner else []
    os.execvp("rsync", ["rsync", *options, ".", path])  # noqa: S606


def _install_rsync() -> None:
    apt = "DEBIAN_FRONTEND=noninteractive apt-get -qq -o DPkg::Lock::Timeout=300"
    install = f"{apt} install --no-install-recommends --no-remove rsync"
    # Not a pipe, which would kill dpkg if the copy is interrupted.
    with tempfile.TemporaryFile("w+", errors="replace") as output:
        command = ["sh", "-c", f"{install} || {{ {apt} update; {install}; }}"]
        if subprocess.call(command, stdin=subprocess.DEVNULL, stdout=output, stderr=output):
            output.seek(0)
            raise Refused("no-rsync", output.read().strip().rpartition("\n")[2])


def _answer(value: object) -> None:
    sys.stdout.write(f"\n{ANSWER}{json.dumps(value)}\n")
    sys.stdout.flush()


def main(request: str, place: list[str], arguments: list[object]) -> None:
    os.umask(0o022)
    try:
        if "--server" in sys.argv and not shutil.which("rsync"):
            _install_rsync()
        getattr(Files(*place), request)(*arguments)
    except Refused as refusal:
        sys.exit(REFUSAL + " ".join(refusal.args))
    except OSError as error:
        sys.exit(f"{REFUSAL}{_REASONS.get(error.errno or 0, 'failed')} {error.strerror}")


if __name__ == "__main__":
    main(*json.loads(sys.argv[1]))
