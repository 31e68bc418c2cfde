"""Put the owner's files into an application's folder, once for each deployment.

Root works here among files that containers have made, so it never writes through a link.
"""

import base64
import hashlib
import json
import os
import stat
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import suppress
from pathlib import Path
from posixpath import dirname
from tempfile import mkdtemp
from typing import Any

import outside
from engine import Failed
from merge import Changes, Content, Mount, is_inside, merge
from mounts import FOREIGN, uses

User = tuple[int, int]

# More than Muster ever sends.
_COMPARED_BYTES = 1 << 20
_UNKNOWN = Content("unknown")


class Layout:
    """`written.json` has each file's digest, the `entries` applied, and the last `deployment`."""

    def __init__(self, folder: Path, release: Any) -> None:
        self._folder, self._release = folder, release
        self._entries: dict[str, Any] = release.get("entries", {})
        self._files = {path: base64.b64decode(text) for path, text in release["files"].items()}
        self._links = {path: x["link"] for path, x in self._entries.items() if x.get("link")}
        self._sent = {path: _content(data) for path, data in self._files.items()}
        self._sent |= {path: Content(f"link:{to}") for path, to in self._links.items()}
        self._uses = [x[:3] for x in uses(release["compose"]) if is_inside(x.path, "files")]
        # Without the record, every file on the machine counts as the application's.
        self._written = load(folder / "written.json")
        self._applied = self._written.pop("entries", {})
        self._deployment = self._written.pop("deployment", "")

    def changes(self) -> Changes:
        """What `apply` would do to the files. Containers may run meanwhile."""
        mounts = {
            path: Mount(is_writable, any(is_inside(x, path) for x in (*self._sent, *self._entries)))
            for path, is_writable, _ in sorted(self._uses)
        }
        found = dict(self._found())
        return merge(self._written, self._sent, found, mounts, self._release.get("overwrite", ()))

    def holds_data(self, path: str) -> bool:
        """Whether a mounted path has more than what the owner has sent."""
        if path.startswith(FOREIGN):
            return True
        top = self._folder / path
        if os.path.isabs(path) and not _may_hold_data(top):
            return False
        for file in top.rglob("*") if top.is_dir() else [top]:
            sent = self._written.get(os.path.relpath(file, self._folder))
            if not file.is_dir() and (found := _read(file)) and found.digest != sent:
                return True
        return False

    def apply(self, user_of: Callable[[str], User]) -> None:
        """Call this while no container runs. `user_of` takes a service's name. Raises Failed."""
        self._refuse_links()
        outside.prepare(self._folder, self._release, user_of, store)
        given = [self._sent, self._entries, self._release.get("overwrite", [])]
        given.append({n: x.get("user") for n, x in self._release["compose"]["services"].items()})
        deployment = hashlib.sha256(json.dumps(given, sort_keys=True).encode()).hexdigest()
        if deployment != self._deployment:
            self._merge(user_of)
            record = self._written | {"entries": self._entries, "deployment": deployment}
            store(self._folder / "written.json", json.dumps(record).encode())
        self._refuse_links()
        for path in self._release["paths"]:  # Docker would make what is missing, as root's folder
            if not os.path.lexists(self._folder / path):
                self._write(path, user_of)

    def _merge(self, user_of: Callable[[str], User]) -> None:
        changes = self.changes()
        self._set_aside([*changes.overwrite, *changes.delete])
        self._remove_deleted_folders()
        for path in changes.write:
            self._write(path, user_of)
        for path in sorted({*self._entries, *(path for path, _, _ in self._uses)}):
            target, entry = self._folder / path, self._entries.get(path)
            is_new = path not in self._applied or any(is_inside(path, x) for x in changes.overwrite)
            if path in changes.held or not self._is_direct(path) or target.is_symlink():
                continue
            if not target.exists():
                if is_new and path not in self._sent:
                    self._write(path, user_of)
            elif _is_unused(target) or (entry and entry != self._applied.get(path, entry)):
                _set_access(target, *self._access(path, user_of))
        self._written = {p: x for p, x in self._written.items() if p not in changes.delete}
        self._written |= {p: x.digest for p, x in self._sent.items() if p not in changes.held}

    def _remove_deleted_folders(self) -> None:
        """Only empty ones in read-only mounts: an application may expect to write to the others."""
        for path in sorted(self._applied.keys() - self._entries.keys(), reverse=True):
            around = [(m, is_writable) for m, is_writable, _ in self._uses if is_inside(path, m)]
            follows_owner = all(m in self._entries and not is_writable for m, is_writable in around)
            if around and follows_owner and self._is_direct(path):
                with suppress(OSError):
                    (self._folder / path).rmdir()

    def _write(self, path: str, user_of: Callable[[str], User]) -> None:
        """Write a file or a link that was sent, or else make a folder."""
        target = self._folder / path
        if not self._is_direct(path):
            raise Failed(f"{target.parent} is a link or a file, not a folder; move it away")
        if not target.parent.exists():
            self._write(dirname(path), user_of)
        if path in self._links:
            target.unlink(missing_ok=True)
            target.symlink_to(self._links[path])
            os.lchown(target, self._entries[path]["uid"], self._entries[path]["gid"])
        elif path not in self._files:
            access = self._access(path, user_of)
            target.mkdir()
            _set_access(target, *access)
        elif target.is_file() and not target.is_symlink():  # like an editor, keep owner and mode
            old = target.stat()
            store(target, self._files[path], old.st_mode & 0o777, (old.st_uid, old.st_gid))
        else:
            with suppress(OSError):
                target.rmdir()  # made for a mount whose file had been forgotten
            store(target, self._files[path], *self._access(path, user_of))

    def _access(self, path: str, user_of: Callable[[str], User]) -> tuple[int, User]:
        """The mode and owner of the original, but its service's user if that is locked out."""
        is_folder, entry = path not in self._files, self._entries.get(path, {})
        usual = 0o755 if is_folder or self._files[path].startswith(b"#!") else 0o644
        mode, owner = entry.get("mode", usual), (entry.get("uid", 0), entry.get("gid", 0))
        for mount, is_writable, service in sorted(self._uses, key=lambda use: not use[1]):
            if is_inside(path, mount) and (user := user_of(service))[0]:
                needed = os.R_OK | (os.W_OK if is_writable else 0) | (os.X_OK if is_folder else 0)
                shift = 6 if user[0] == owner[0] else 3 if user[1] == owner[1] else 0
                return mode, owner if mode >> shift & needed == needed else user
        return mode, owner

    def _set_aside(self, paths: list[str]) -> None:
        if not paths:
            return
        (top := self._folder / "replaced").mkdir(exist_ok=True)
        aside = Path(mkdtemp(dir=top, prefix=time.strftime("%Y%m%dT%H%M%SZ-", time.gmtime())))
        for path in sorted(paths):
            if self._is_direct(path) and os.path.lexists(self._folder / path):
                (aside / path).parent.mkdir(parents=True, exist_ok=True)
                (self._folder / path).rename(aside / path)

    def _found(self) -> Iterator[tuple[str, Content]]:
        """The machine's version of each known file, and one new binary file of each folder."""
        known = {*self._sent, *self._written}
        for path in known:
            if content := _read(self._folder / path) if self._is_direct(path) else _UNKNOWN:
                yield path, content
        for parent in {
            dirname(p) for p, x in self._sent.items() if x.is_binary and self._is_direct(p)
        }:
            for path in {f"{parent}/{x.name}" for x in (self._folder / parent).glob("*")} - known:
                if (content := _read(self._folder / path)) and content.is_binary:
                    yield path, content
                    break

    def _is_direct(self, path: str) -> bool:
        """Whether nothing but folders lies on the way to a path."""
        parents = (self._folder / each for each in Path(path).parents)
        return not any(x.is_symlink() or (x.exists() and not x.is_dir()) for x in parents)

    def _refuse_links(self) -> None:
        for path in self._release["paths"]:
            top, target = self._folder / Path(path).parts[0], self._folder / path
            if not Path(os.path.realpath(target)).is_relative_to(top):
                raise Failed(f"{target} is a link out of the application's folder; remove it")
        for path in self._release.get("outside", ()):
            if (real := os.path.realpath(path)) != path:
                raise Failed(
                    f"{path} is a link to {real}, which was not approved; mount that instead"
                )


def join(folder: str, places: dict[str, dict[str, str]]) -> None:
    """Add outside paths to the backup of an application that may be running.

    The release keeps its time, which is the revision of its job.
    """
    file = (top := Path(folder).resolve()) / "release.json"
    if "compose" not in (release := load(file)):
        return
    outside.add_places(release, places)
    if release != load(file):
        text = json.dumps(release, indent=1, sort_keys=True)
        store(file, text.encode(), changed_ns=file.stat().st_mtime_ns)
    outside.redirect(top, release)
    outside.write_table(top, release, store)


def load(path: Path) -> dict[str, Any]:
    """A JSON object; empty if its file is missing or damaged."""
    with suppress(FileNotFoundError, ValueError, TypeError):
        return dict(json.loads(path.read_bytes()))
    return {}


def store(
    path: Path, content: bytes, mode: int = 0o600, owner: User = (-1, -1), changed_ns: int = 0
) -> None:
    """Replace a file in one step and durably, unless it has this content."""
    if path.is_symlink() or not path.is_file() or path.read_bytes() != content:
        path.parent.mkdir(parents=True, exist_ok=True)
        (new := path.with_name(f".{path.name[:60]}.muster-new")).unlink(missing_ok=True)
        new.touch(0o600)
        with new.open("wb") as file:
            file.write(content)
            file.flush()
            _set_access(new, mode, owner)
            if changed_ns:
                os.utime(new, ns=(changed_ns, changed_ns))
            os.fsync(file)
        new.replace(path)
        os.fsync(parent := os.open(path.parent, os.O_RDONLY))
        os.close(parent)


def _set_access(path: Path, mode: int, owner: User) -> None:
    with suppress(PermissionError):  # some file systems have no owners
        os.chown(path, *owner)
    path.chmod(mode)


def _may_hold_data(path: Path) -> bool:
    """False for sockets, devices, the kernel's file systems, and files that a package installed."""
    if not (path.is_dir() or path.is_file()):
        return False
    kind = subprocess.check_output(["stat", "--file-system", "--format=%T", "--", path], text=True)
    if kind.strip() in {"tmpfs", "efivarfs"} or not os.statvfs(path).f_blocks:
        return False
    search = ["dpkg-query", "--search", "--", path.resolve()]
    return path.is_dir() or bool(
        subprocess.run(search, capture_output=True, check=False).returncode
    )


def _is_unused(path: Path) -> bool:
    """Whether it is an empty folder that still belongs to root."""
    return path.is_dir() and not path.stat().st_uid and not any(path.iterdir())


def _content(data: bytes) -> Content:
    return Content(hashlib.sha256(base64.b64encode(data)).hexdigest(), b"\0" in data)


def _read(path: Path) -> Content | None:
    """None if nothing is there, or only an empty folder."""
    with suppress(FileNotFoundError):
        mode = path.lstat().st_mode
        if stat.S_ISLNK(mode):
            return Content(f"link:{os.readlink(path)}")
        if stat.S_ISREG(mode):
            with open(os.open(path, os.O_RDONLY | os.O_NOFOLLOW | os.O_NONBLOCK), "rb") as file:
                return _content(file.read(_COMPARED_BYTES))
        if not stat.S_ISDIR(mode) or any(path.iterdir()):
            return _UNKNOWN
    return None
