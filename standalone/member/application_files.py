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
import time
import unicodedata
from collections import deque
from collections.abc import Iterator
from contextlib import suppress
from importlib import import_module
from pathlib import Path
from typing import Any, NamedTuple

ANSWER, REFUSAL = "muster-answer ", "muster-refusal "
CHUNK = 1 << 18
MOST_ENTRIES = 10_000
_SEARCH_SECONDS = 20
_KINDS = {stat.S_IFDIR: "folder", stat.S_IFREG: "file", stat.S_IFLNK: "link"}
_SYSTEM = re.compile(r"/((boot|dev|etc|lib|proc|run|sys|usr|var/run)(/.*)?)?")
_SIGNS_OF_A_START = ("written.json", "record.json")  # as in the runner's description.py
_REASONS = {errno.ELOOP: "link", errno.ENOENT: "missing", errno.ENOSPC: "full"}
_CLONE_NEWNS, _MS_RBIND, _MS_RSLAVE = 0x20000, 0x5000, 0x84000
_MOUNT_SETATTR, _AT_FDCWD, _AT_RECURSIVE, _NOSYMFOLLOW, _NODEV = 442, -100, 0x8000, 0x200000, 4

User = tuple[int, int]
# In the order of a listing: whether it is no folder, its folded path, and its relative path.
Name = tuple[bool, str, str]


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
                source = options.get("device", "") if options.get("o") == "bind" else ""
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
        self._path = Path(path)
        self._slash = "/" if path.endswith(("/", "/.")) else ""
        release = json.loads((self._folder / "release.json").read_bytes())
        if release.get("joined"):  # after a move, these paths are in the volume
            self._module("outside").redirect(self._folder, release)
        self._compose = release["compose"]
        self._mounts = list(mounts_of(self._compose, self._folder))

    def browse(self, search: str = "", offset: int = 0, limit: int = MOST_ENTRIES) -> None:
        """Answer with a part of a folder's entries, folders first; without a path, with the mounts.

        With `search`, these are the entries at any depth that have it in their name.
        """
        is_partial = False
        if self._path.parts:
            hidden = set(self._nested())
            top = self._enter()
            names, is_partial = _search(top, search, hidden) if search else (_listed(top), False)
            part = [name for _, _, name in sorted(names)[offset : offset + limit]]
            total, found = len(names), [(self._service, self._path / x, top / x) for x in part]
        else:
            mounts = [each[:3] for each in self._mounts if each.is_reachable]
            total, found = len(mounts), mounts[offset : offset + limit]
        entries = []
        for service, path, source in found:
            with suppress(FileNotFoundError):
                entries.append({"service": service, "path": str(path)} | _facts(source.lstat()))
        more = {"total": total, "cut": total > offset + limit, "is_partial": is_partial}
        _answer({"entries": entries} | more)

    def examine(self) -> None:
        """Answer with what a deletion would take, or with None if nothing is there."""
        if not os.path.lexists(path := self._enter_to_change()):
            os.stat(path.parent)  # fails for a link
            return _answer(None)
        facts = _facts(path.lstat()) | {"inside": 0}
        if facts["kind"] == "folder":
            facts["size"] = 0
            for each in _below(path):
                status = each.lstat()
                facts["inside"] += 1
                facts["size"] += status.st_size if stat.S_ISREG(status.st_mode) else 0
                facts["changed"] = max(facts["changed"], int(status.st_ctime))
        return _answer(facts)

    def delete(self, with_content: bool) -> None:
        if not stat.S_ISDIR((path := self._enter_to_change()).lstat().st_mode):
            path.unlink()
        elif with_content:
            shutil.rmtree(path)
        else:
            path.rmdir()
        _answer(None)

    def rename(self, name: str) -> None:
        path = self._enter_to_change()
        if os.path.lexists(new := path.with_name(name)):
            raise Refused("name-taken", name)
        path.rename(new)
        _answer(None)

    def nested(self) -> None:
        """Answer with the relative paths of the mounts below this path."""
        _answer(self._nested())

    def _nested(self) -> list[str]:
        service = mount_at(self._mounts, self._path, self._service).service
        below = (
            x.target
            for x in self._mounts
            if x.service == service and self._path in x.target.parents
        )
        return [str(each.relative_to(self._path)) for each in below]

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

    def _enter_to_change(self) -> Path:
        """The path, unless something is mounted at it, from it or below it."""
        mount = mount_at(self._mounts, self._path, self._service)
        source = mount.source / self._path.relative_to(mount.target)
        if self._nested() or any(
            x.is_reachable and x.source.is_relative_to(source) for x in self._mounts
        ):
            raise Refused("is-mounted")
        path = self._enter()
        # The kernel writes a space in a mount point as an octal escape.
        points = (
            line.split(b" ")[1]
            for line in Path("/proc/self/mounts").read_bytes().split(b"\n")
            if line
        )
        for point in points:
            plain = re.sub(rb"\\([0-7]{3})", lambda code: bytes([int(code[1], 8)]), point)
            if Path(os.fsdecode(plain)).is_relative_to(path):
                raise Refused("is-mounted")
        return path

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


def _facts(status: os.stat_result) -> dict[str, Any]:
    kind = _KINDS.get(stat.S_IFMT(status.st_mode), "other")
    return {"kind": kind, "size": status.st_size, "changed": int(status.st_mtime)}


def _below(folder: Path) -> Iterator[Path]:
    for parent, folders, files in os.walk(folder):
        yield from (Path(parent, name) for name in (*folders, *files))


def _folded(name: str) -> str:
    """Without case, and with bytes that are not UTF-8 read as Latin-1. Pure."""
    latin = re.sub("[\udc80-\udcff]", lambda byte: chr(ord(byte[0]) & 0xFF), name)
    return unicodedata.normalize("NFC", latin).casefold()


def _listed(top: Path, below: str = "") -> list[Name]:
    with os.scandir(top / below) as entries:
        found = ((x.is_dir(follow_symlinks=False), os.path.join(below, x.name)) for x in entries)
        return [(not is_folder, _folded(path), path) for is_folder, path in found]


def _search(top: Path, part: str, hidden: set[str]) -> tuple[list[Name], bool]:
    """The entries with this in their name, nearest first; and whether the time has run out."""
    found, names, wanted = [], _listed(top), _folded(part)
    deadline = time.monotonic() + _SEARCH_SECONDS
    folders = deque[str]()
    while True:
        found += [each for each in names if wanted in os.path.basename(each[1])]
        folders += [path for is_file, _, path in names if not is_file and path not in hidden]
        if not folders or time.monotonic() > deadline:
            return found, bool(folders)
        names = []
        with suppress(FileNotFoundError, NotADirectoryError):  # it has gone meanwhile
            names = _listed(top, folders.popleft())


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
