"""Work as Muster's user on a control node, and as root only where that is needed.

The wrapper `/usr/local/bin/muster` starts a few commands as root, since they read the owner's files
or stop services. Elsewhere these functions change nothing.
"""

import os
import pwd
import shutil
import tempfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from standalone.base.atomic_files import atomic_write

_USER = "MUSTER_SERVICE_USER"


def drop(name: str = "") -> None:
    """Become this user, or the one that the wrapper names. The working folder becomes `/`.

    Root stays the saved user id, which `as_root` needs and child processes do not inherit.
    """
    if os.geteuid() == 0 and (name := name or os.environ.get(_USER, "")):
        user = pwd.getpwnam(name)
        os.chdir("/")
        os.initgroups(name, user.pw_gid)
        _become(user.pw_uid, user.pw_gid)


def is_dropped() -> bool:
    """Whether `drop` has given up root."""
    _, effective, saved = os.getresuid()
    return effective != 0 and saved == 0


@contextmanager
def as_root() -> Iterator[None]:
    """Undo `drop` for the duration of the context."""
    if not is_dropped():
        yield
        return
    user, group = os.geteuid(), os.getegid()
    os.setresuid(0, 0, 0)
    os.setresgid(0, 0, 0)
    try:
        yield
    finally:
        _become(user, group)


@contextmanager
def as_caller() -> Iterator[None]:
    """After `drop`, be the user who ran sudo, or else root, for the duration of the context."""
    if not is_dropped():
        yield
        return
    caller, groups = pwd.getpwuid(int(os.environ.get("SUDO_UID") or 0)), os.getgroups()
    with as_root():
        try:
            os.initgroups(caller.pw_name, caller.pw_gid)
            _become(caller.pw_uid, caller.pw_gid)
            yield
        finally:
            os.setresuid(0, 0, 0)
            os.setgroups(groups)


def switching_commands() -> tuple[list[str], list[str]]:
    """After `drop`, two prefixes of commands; else empty ones.

    With the first, root starts a program that reads any file, but writes as the user who ran sudo.
    With the second, that program starts another as Muster's user.
    """
    if not is_dropped():
        return [], []

    def become(uid: int, capabilities: str) -> list[str]:
        ids = [f"--reuid={uid}", f"--regid={pwd.getpwuid(uid).pw_gid}", "--init-groups"]
        return ["setpriv", *ids, f"--inh-caps={capabilities}", f"--ambient-caps={capabilities}"]

    caller, kept = int(os.environ.get("SUDO_UID") or 0), "+setuid,+setgid,+dac_read_search"
    return become(caller, kept), become(os.geteuid(), kept.replace("+", "-"))


@contextmanager
def readable(file: Path) -> Iterator[Path]:
    """The file, or after `drop` a copy that this user can read. Raises OSError."""
    if not is_dropped():
        yield file
        return
    with tempfile.TemporaryDirectory(prefix="muster-") as folder:
        copy = Path(folder, file.name)
        with copy.open("wb") as writer, as_root(), file.open("rb") as reader:
            shutil.copyfileobj(reader, writer)
        yield copy


@contextmanager
def writable(file: Path, mode: int = 0o600) -> Iterator[Path]:
    """The path of a file to write; after `drop`, root moves it there. Raises OSError."""
    if not is_dropped():
        yield file
        return
    with tempfile.TemporaryDirectory(prefix="muster-") as folder:
        yield (copy := Path(folder, file.name))
        content = copy.read_bytes()
        with as_root():
            atomic_write(file, content, mode)


def _become(user: int, group: int) -> None:
    os.setresgid(group, group, group)
    os.setresuid(user, user, 0)
