"""A persistent SSH connection that sends one part of the control node's copy to the standby.

standalone/standby/receiver.py is the other end. Every method can raise MusterError, after which the
link is unusable.
"""

import json
import os
import shlex
import stat
import subprocess
import tempfile
import threading
from collections.abc import Iterator, Mapping, Sequence
from contextlib import contextmanager, suppress
from dataclasses import asdict, dataclass
from functools import partial
from pathlib import Path
from typing import IO, Any, cast

from clients.ssh.client import error_output
from fleet.home import active
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command
from standalone.base import progress
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.failure_output import cause_in
from standalone.standby.copy_store import BLOCK_BYTES, Entry, digest_of
from standalone.standby.place import Order, Part

_RECEIVER = ("/opt/muster/.venv/bin/python", "-P", "-m", "standalone.standby.receiver")
_STALL_SECONDS = 120.0
_END_SECONDS = 2.0
Label = dict[str, Any]


@dataclass(frozen=True)
class Scanned:
    """A file as it was read. A log may grow afterwards, so only `size` bytes are sent."""

    path: Path
    entry: Entry
    size: int = 0
    stamp: tuple[int, ...] = ()


def scan(paths: Mapping[str, Path], before: Mapping[str, Scanned]) -> dict[str, Scanned]:
    """Read the files that have changed since `before`. One that is gone is left out."""
    found = dict[str, Scanned]()
    for name, path in paths.items():
        with suppress(FileNotFoundError):
            found[name] = _scanned(path, before.get(name))
    return found


def _scanned(path: Path, before: Scanned | None) -> Scanned:
    info = path.lstat()
    if not stat.S_ISREG(info.st_mode):
        return Scanned(
            path, Entry(info.st_mode, link=os.readlink(path) if path.is_symlink() else "")
        )
    stamp = (info.st_ino, info.st_size, info.st_mtime_ns, info.st_mode)
    if before and before.stamp == stamp:
        return before
    with path.open("rb") as file:
        blocks = [*map(digest_of, iter(partial(file.read, BLOCK_BYTES), b""))]
        return Scanned(path, Entry(info.st_mode, int(info.st_mtime), blocks), file.tell(), stamp)


def receiver_command(settings: Settings, machine: Machine, part: Part) -> list[str]:
    sudo = [] if login(settings, machine).user == "root" else ["sudo", "--non-interactive"]
    return [*ssh_command(settings, machine), shlex.join([*sudo, *_RECEIVER, part, "/"])]


class Link:
    """A connection to the standby's receiver.

    `call` and `send` return the label of the standby's `rest` part, or None if it lacks that part.
    """

    def __init__(self, settings: Settings, machine: Machine, command: Sequence[str]) -> None:
        self.machine, self._term = machine, active.read(settings).term.number
        self._errors = tempfile.TemporaryFile()  # noqa: SIM115 - until `close`
        pipe = subprocess.PIPE
        self._ssh = subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=self._errors)
        self._requests = cast("IO[bytes]", self._ssh.stdin)
        self._answers = cast("IO[bytes]", self._ssh.stdout)

    def call(self, order: Order, *, is_in_step: bool) -> Label | None:
        """Send a heartbeat with the current order.

        `is_in_step`: the standby has the latest files.
        """
        self._request(order=asdict(order), is_in_step=is_in_step)
        return self._answer()

    def send(self, files: Mapping[str, Scanned], label: Label) -> Label | None:
        """Replace the standby's files with these, atomically."""
        self._request(entries={name: each.entry for name, each in files.items()}, label=label)
        places = {
            digest: (file, number * BLOCK_BYTES)
            for file in files.values()
            for number, digest in enumerate(file.entry.blocks)
        }
        for file, start in map(places.__getitem__, self._answer()):
            with self._watched(), file.path.open("rb") as source:
                source.seek(start)
                block = source.read(min(BLOCK_BYTES, file.size - start))
                self._requests.write(len(block).to_bytes(4) + block)
            progress.report()
        return self._answer()

    def close(self) -> None:
        self._ssh.kill()
        self._ssh.wait()
        for stream in (self._requests, self._answers, self._errors):
            with suppress(OSError):
                stream.close()

    def _request(self, **values: object) -> None:
        with self._watched():
            self._requests.write(json.dumps(values | {"term": self._term}).encode() + b"\n")

    def _answer(self) -> Any:
        with self._watched():
            self._requests.flush()
            return json.loads(self._answers.readline())

    @contextmanager
    def _watched(self) -> Iterator[None]:
        """Kill ssh if the block stalls: ssh detects a dead network, but not a hanging disk."""
        (deadline := threading.Timer(_STALL_SECONDS, self._ssh.kill)).start()
        try:
            yield
        except (OSError, ValueError) as error:
            raise self._failure(error) from None
        finally:
            deadline.cancel()

    def _failure(self, error: Exception) -> MusterError:
        with suppress(subprocess.TimeoutExpired):
            self._ssh.wait(_END_SECONDS)
        self._errors.seek(0)
        said, code = error_output(self._errors.read(10_000)), self._ssh.returncode
        if code == SSH_FAILED:
            return connection_error(self.machine, said)
        cause = str(error) if code is None else cause_in(said) or "It has stopped answering."
        return SetupFailed(f"The standby {self.machine.name} did not take its copy. {cause}")
