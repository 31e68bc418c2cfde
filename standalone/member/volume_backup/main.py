"""Carry out Muster's request, and send the result."""

import fcntl
import os
import shutil
import signal
import sys
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from .backup import Backup, look
from .link import Failed, Link, Message, receive
from .mounts import layout
from .relay import Relay
from .replace import add, replace
from .restic import Restic, ensure_installed
from .restore import space, unpack


def main() -> None:
    request, _ = receive(sys.stdin.buffer)
    link = Link(sys.stdin.buffer, sys.stdout.buffer)
    try:
        link.ask("done", **_perform(link, request))
    except (Failed, OSError) as error:
        link.ask("failed", text=str(error), kind=getattr(error, "kind", ""))


def _perform(link: Link, request: Message) -> Message:
    folder = Path(request["folder"]).resolve()
    if request["action"] == "layout":
        return layout(folder)
    if request["action"] == "look":
        return look(request)
    if request["action"] == "space":
        return space(folder, request["needed"])
    if request["action"] == "replace":
        with link.uninterrupted:
            if request["only_adds"]:
                return add(folder, Path(sys.argv[1]), request["only"])
            return replace(folder, Path(sys.argv[1]), request["only"], request["untouched"])
    return _with_restic(link, request)


def _with_restic(link: Link, request: Message) -> Message:
    ensure_installed(link)
    state = Path(request["state"])
    with _spool(state) as spool:
        restic = Restic(Relay(link, spool), request["password"], state / "restic")
        if request["action"] == "restore":
            return unpack(restic, request)
        return Backup(restic, request, state).run()


@contextmanager
def _spool(state: Path) -> Iterator[Path]:
    """Lock the volume's state, and yield an empty folder in it."""
    state.mkdir(mode=0o700, parents=True, exist_ok=True)
    with (state / "pid").open("a") as lock:
        try:
            fcntl.flock(lock, fcntl.LOCK_EX | fcntl.LOCK_NB)
        except BlockingIOError:
            # Muster runs one session at a time, so the holder has lost its connection.
            with suppress(ValueError, ProcessLookupError):
                os.kill(int((state / "pid").read_text()), signal.SIGKILL)
            fcntl.flock(lock, fcntl.LOCK_EX)
        (state / "pid").write_text(str(os.getpid()))
        spool = state / "spool"
        shutil.rmtree(spool, ignore_errors=True)
        spool.mkdir()
        try:
            yield spool
        finally:
            shutil.rmtree(spool, ignore_errors=True)
