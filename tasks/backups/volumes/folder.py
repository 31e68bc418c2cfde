"""A host volume's folder on its machine. Everything travels over the pinned SSH."""

import io
import os
import shlex
import subprocess
import tempfile
import zipfile
from collections.abc import Callable, Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO, Literal

from clients.ssh.client import error_output
from fleet.applications.compose.left_out import folder_of
from fleet.backups import interruption
from fleet.backups.volume_backups import SuspectFolder
from fleet.base.frozen import Frozen
from fleet.base.processes.dialogue import dialogue
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command, write_known_hosts
from standalone.base.errors import BackupFailed
from standalone.base.failure_output import cause_in
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize
from standalone.member.volume_backup.link import Message, receive, send

SCRIPT = Path(__file__).with_name("folder.sh")
JOINED = SCRIPT.with_name("joined.sh")
_EXIT_SECONDS = 2.0
_MAX_OUTPUT = 1000
_UNMOUNTED = 32
# Reads the package `volume_backup` from standard input, so nothing of it is installed on the
# machine.
_LOADER = """import ctypes, os, sys
code = ctypes.CDLL(None).memfd_create(b"muster-backup", 1)  # not every build has it in `os`
os.write(code, sys.stdin.buffer.read(int(sys.stdin.buffer.readline())))
sys.path.insert(0, f"/proc/self/fd/{code}")
__import__("volume_backup.main").main.main()"""
_REMEDIES = {
    "room": "A restore needs room for the whole volume beside the present files.",
    "install": "Install restic there. If it has only the frozen mirror, first: muster assets build",
}

Answers = Callable[[Message, bytes], tuple[Message, bytes]]


class Layout(Frozen):
    """`root` is the folder's real path, and `mounts` are the mount points at, above and below it.

    `inner` has those below it, also from /etc/fstab, by their paths in the volume.
    """

    root: str
    mounts: tuple[str, ...]
    inner: dict[str, Literal["writable", "unwritable", "unmounted"]]


class Space(Frozen):
    """The `free` bytes on a folder's file system.

    Its present files take up `saved` bytes less than their sizes, by holes and hard links.
    """

    device: int
    free: int
    saved: int


@dataclass(frozen=True)
class RemoteFolder:
    """Every method raises BackupFailed, or an SSH error such as Unreachable."""

    settings: Settings
    machine: Machine
    path: str
    only_adds: bool = field(default=False, kw_only=True)
    """`replace` leaves an existing path as it is, so jobs may keep running."""
    unjoined: tuple[str, ...] = field(default=(), kw_only=True)
    """The places that do not lead to their outside paths, so a restore fills the volume there."""

    @property
    def cache(self) -> str:
        """The machine's folder for restic's cache, and for what it reads during a pause."""
        return "/var/cache/muster-backup"

    def state(self) -> str:
        """One of `missing`, `empty`, `used` and, if a restore has written here, `restored`."""
        return self._ask("state")

    def layout(self) -> Layout:
        return self.run_restic({"action": "layout"}, _no_answers, Layout.model_validate)

    def space(self, needed: int) -> Space:
        request: Message = {"action": "space", "needed": needed}
        return self.run_restic(request, _no_answers, Space.model_validate)

    def fingerprint(self, left_out: Collection[str]) -> int | None:
        """The folder's fingerprint; None if it is unknown.

        It equals that of the last backup if nothing has changed since.
        """
        request: Message = {"action": "look", "cache": self.cache}
        request["left_out"] = [*map(folder_of, left_out)]
        return self.run_restic(request, _no_answers, lambda done: done.get("fingerprint"))

    def run_restic[T](self, request: Message, answers: Answers, parse: Callable[[Message], T]) -> T:
        """Run the package `volume_backup` on the machine, answer its questions, and parse its
        result.
        """
        action, seconds = request["action"], self.settings.run_timeout
        with tempfile.TemporaryFile() as errors:
            talk = dialogue(self.command(action, _LOADER), seconds, errors)
            with talk as (ssh, stream), interruption.kills(ssh):
                try:
                    last = _converse(stream, request | {"folder": self.path}, answers)
                    if last.get("what") == "done":
                        return parse(last)
                except ValueError as error:
                    last = {"text": f"it sent a bad message: {error}"}
            if not last:
                self._check_exit(action, ssh.returncode, errors)
            raise self._failure(action, str(last.get("text", "it ended early")), last.get("kind"))

    def prepare(self) -> str:
        """Return the private folder in which a backup is unpacked as `new`, for `replace`."""
        return self._ask("prepare")

    @contextmanager
    def writing(self) -> Iterator[IO[bytes]]:
        """Yield a stream for a tar archive, which is unpacked for `replace`."""
        with self._started("unpack", subprocess.PIPE, subprocess.DEVNULL) as ssh:
            assert ssh.stdin is not None  # noqa: S101 - for the type checker
            yield ssh.stdin

    @contextmanager
    def reading(self, path: str, without: Collection[str] = ()) -> Iterator[IO[bytes]]:
        """Yield a tar archive of a folder in this one. Its names start at this folder."""
        excluded = (f"--exclude=./{each}" for each in without)
        with self._started("pack", subprocess.DEVNULL, subprocess.PIPE, path, *excluded) as ssh:
            assert ssh.stdout is not None  # noqa: S101 - for the type checker
            yield ssh.stdout

    def has_folder(self, path: str) -> bool:
        """Whether a path in this folder is a folder, and not behind a link."""
        return self._ask("has-folder", path).split()[-1:] == ["yes"]

    def drop_copy(self, place: str, path: str) -> bool:
        """Empty a place if its outside path has the same files. Return whether it is empty now."""
        return self._ask("drop-copy", place, path).split()[-1:] == ["same"]

    def replace(self, only: str = "", untouched: Collection[str] = ()) -> str:
        """Put the unpacked files in place; return the folder with the earlier ones, if any."""
        request: Message = {"action": "replace", "only": only, "only_adds": self.only_adds}
        request["untouched"] = list(untouched)
        kept = self.run_restic(request, _no_answers, lambda done: str(done.get("kept")))
        return sanitize(kept, _MAX_OUTPUT)

    def command(self, action: str, *arguments: str) -> list[str]:
        """The command line that runs an action of the script on the machine."""
        write_known_hosts(self.settings, self.machine)
        is_root = login(self.settings, self.machine).user == "root"
        sudo = [] if is_root else ["sudo", "--non-interactive"]
        remote = [
            *sudo,
            *self.joining(action),
            "sh",
            "-c",
            SCRIPT.read_text("utf-8"),
            "sh",
            action,
            self.path,
        ]
        return [*ssh_command(self.settings, self.machine), shlex.join([*remote, *arguments])]

    def joining(self, action: str) -> list[str]:
        """A command prefix that mounts the outside paths; single files only for reading."""
        unjoined = self.unjoined if action in {"backup", "look"} else (*self.unjoined, "files")
        variable = f"MUSTER_UNJOINED={' '.join(unjoined)}"
        return ["env", variable, "sh", "-c", JOINED.read_text("utf-8"), "sh", self.path]

    def _ask(self, action: str, *arguments: str) -> str:
        with tempfile.TemporaryFile() as output:
            with self._started(action, subprocess.DEVNULL, output.fileno(), *arguments):
                pass
            return _end_of(output)

    @contextmanager
    def _started(
        self, action: str, stdin: int, stdout: int, *arguments: str
    ) -> Iterator[subprocess.Popen[bytes]]:
        with (
            tempfile.TemporaryFile() as errors,
            subprocess.Popen(
                self.command(action, *arguments), stdin=stdin, stdout=stdout, stderr=errors
            ) as ssh,
        ):
            try:
                yield ssh
                if ssh.stdin:
                    ssh.stdin.close()
                ssh.wait(self.settings.run_timeout)
            except subprocess.TimeoutExpired:
                raise self._failure(action, "it timed out (MUSTER_RUN_TIMEOUT)") from None
            except BackupFailed:
                # If ssh has failed by itself, restic's error is only the consequence.
                with suppress(subprocess.TimeoutExpired):
                    ssh.wait(_EXIT_SECONDS)
                if not ssh.returncode:
                    raise
            finally:
                ssh.kill()
            self._check_exit(action, ssh.returncode, errors)

    def _check_exit(self, action: str, code: int, errors: IO[bytes]) -> None:
        output = _end_of(errors)
        if code == SSH_FAILED:
            raise connection_error(self.machine, output or "the connection was lost")
        if code == _UNMOUNTED:
            detail = f"On {self.machine.name}, {sanitize(output)}."
            raise SuspectFolder("unmounted", detail, "Mount it, or remove it from /etc/fstab.")
        if code:
            raise self._failure(
                action, output or f"exit code {code}", action == "unpack" and "room"
            )

    def _failure(self, action: str, output: str, kind: object = None) -> BackupFailed:
        verb = {"state": "read", "pack": "read", "backup": "back up"}.get(action, "restore")
        cause = cause_in(output).rstrip(".")
        return BackupFailed(
            f"Cannot {verb} {self.path} on {self.machine.name}: {cause}.",
            remedy=_REMEDIES.get(str(kind), ""),
        )


def _no_answers(question: Message, _body: bytes) -> tuple[Message, bytes]:
    raise ValueError(f"the request {str(question)[:100]} is not allowed")


def _converse(stream: io.BufferedRWPair, request: Message, answers: Answers) -> Message:
    """Return the machine's last message; an empty one if the connection has ended before it."""
    prefix, reply = _program(), (request, b"")
    while True:
        try:
            stream.write(prefix)
            send(stream, *reply)
            question, body = receive(stream)
        except TimeoutError:
            return {"text": "it made no progress for too long (MUSTER_RUN_TIMEOUT)"}
        except EOFError, ConnectionError:
            return {}
        if question.get("what") in ("done", "failed"):
            return question
        prefix, reply = b"", answers(question, body)


def _program() -> bytes:
    """The package `volume_backup`, as `_LOADER` reads it."""
    packed = io.BytesIO()
    with zipfile.ZipFile(packed, "w", zipfile.ZIP_DEFLATED) as archive:
        for file in (PRODUCT / "standalone/member/volume_backup").glob("*.py"):
            archive.writestr(f"volume_backup/{file.name}", file.read_bytes())
    return b"%d\n%b" % (packed.tell(), packed.getvalue())


def _end_of(file: IO[bytes]) -> str:
    file.seek(max(0, file.seek(0, os.SEEK_END) - _MAX_OUTPUT))
    return error_output(file.read())
