"""The machine that Muster moves to, or that stands by. Everything travels over the pinned SSH."""

import io
import re
import shlex
import subprocess
import tarfile
import threading
from collections import deque
from collections.abc import Callable, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO, cast

from clients.ssh.client import error_output
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command
from standalone.base.errors import DeadlineExceeded, DiskFull, SetupFailed

SCRIPT = Path(__file__).with_name("target.sh")
_LONGEST_LINE, _MOST_LINES, _QUOTED_LINES = 2000, 100_000, 20
_PROGRESS = re.compile(r"[•✓]|[^✗:]*, \d+ s(:|$)")
_SPARE_BYTES = 10**9
# In `run_timeout`s. Gigabytes of models may have to cross a Wi-Fi.
_TIMEOUTS = 4

Files = Mapping[str, Path | bytes]
"""The entries of an archive by name: a file, link or folder of this computer, or a content."""


@dataclass(frozen=True)
class Target:
    """Every method raises SetupFailed, or an SSH error such as Unreachable.

    `repeat` is the command that goes on after a failure; by default the move's.
    """

    settings: Settings
    machine: Machine
    tell: Callable[[str], None]
    repeat: str = ""

    def install(self, files: Files, fingerprint: str) -> None:
        """Make it a control node on standby, unless an earlier attempt has installed the same."""
        if fingerprint in self._run("installed"):
            self.tell(f"Muster is installed on {self.machine.name} already.")
        else:
            self._run("install", fingerprint, files=files, is_shown=True)

    def copy(self, folder: Path, destination: Path) -> None:
        """Send the files of a folder that it lacks, or has with another size or time."""
        present, missing = set(self._run("list", str(destination))), dict[str, Path]()
        for path in sorted(folder.rglob("*")):
            name, found = str(path.relative_to(folder)), path.lstat()
            is_there = f"{found.st_size} {int(found.st_mtime)} {name}" in present
            if path.is_symlink() or (path.is_file() and not is_there):
                missing[name] = path
        if not missing:
            return
        size = sum(path.lstat().st_size for path in missing.values())
        free = "".join(self._run("free", str(destination.parent))[-1:])
        if free.isdecimal() and int(free) < size + _SPARE_BYTES:
            raise DiskFull(
                f"{self.machine.name} needs {(size + _SPARE_BYTES) / 1e9:.1f} GB for "
                f"{destination}, and has {int(free) / 1e9:.1f} GB free.",
                remedy=f"Make room there, or delete what you do not need from {folder}.",
            )
        if megabytes := size // 10**6:
            self.tell(f"Copying {megabytes} MB to {destination}.")
        self._run("copy", str(destination), files=missing)

    def load(self, backup: Path, attempt: str, old_host: str) -> None:
        """Restore an assembled backup there. It stays on standby."""
        files = {str(path.relative_to(backup)): path for path in sorted(backup.rglob("*"))}
        self._run("load", attempt, old_host, files=files, is_shown=True)

    def commit(self, attempt: str) -> None:
        """End the standby. From here on the machine finishes the move by itself."""
        self._run("commit", attempt)

    def withdraw(self) -> bool:
        """Rule out any later commit. Returns False if the move is committed already."""
        return "withdrawn" in self._run("withdraw")

    def finish(self) -> None:
        """Show the rest of a committed move until it ends. One that has failed starts again."""
        self._run("finish", is_shown=True)

    def revive_watch(self) -> None:
        """Start a standby's watch anew, unless it works."""
        self._run("watch", is_shown=True)

    def dismiss(self, home_id: str) -> None:
        """Delete a standby's watch, and all keys and data that it holds. The programs stay."""
        self._run("dismiss", home_id)

    def sign_in_lines(self) -> list[str]:
        return self._run("sign-in")

    def command(self, *arguments: str) -> list[str]:
        """The command line that runs a step of the script on the machine."""
        is_root = login(self.settings, self.machine).user == "root"
        remote = [] if is_root else ["sudo", "--non-interactive", "--set-home"]
        remote += ["env", "--chdir=/", "sh", "-c", SCRIPT.read_text(), "move", *arguments]
        return [*ssh_command(self.settings, self.machine), shlex.join(remote)]

    def _run(
        self, *arguments: str, files: Files | None = None, is_shown: bool = False
    ) -> list[str]:
        lines = deque[str](maxlen=_MOST_LINES)
        seconds, pipe = _TIMEOUTS * self.settings.run_timeout, subprocess.PIPE
        command = self.command(*arguments)
        with (
            subprocess.Popen(command, stdin=pipe, stdout=pipe, stderr=subprocess.STDOUT) as ssh,
            ThreadPoolExecutor(1) as pool,
        ):
            (deadline := threading.Timer(seconds, ssh.kill)).start()
            try:
                sending = pool.submit(_send, files, ssh)
                while line := cast("IO[bytes]", ssh.stdout).readline(_LONGEST_LINE):
                    lines.append(error_output(line))
                    if is_shown and lines[-1]:
                        self.tell(f"{self.machine.name}: {lines[-1]}")
                ssh.wait()
                sending.result()
            finally:
                deadline.cancel()
                ssh.kill()
        self._check(arguments[0], ssh.returncode, list(lines)[-_QUOTED_LINES:])
        return list(lines)

    def _check(self, step: str, code: int, lines: list[str]) -> None:
        what = f"The step “{step}” on {self.machine.name}"
        repeat = self.repeat or f"muster control-node move {self.machine.name}"
        said = "\n".join(line for line in lines if not _PROGRESS.match(line))
        if code == SSH_FAILED:
            raise connection_error(self.machine, said)
        if code < 0:
            raise DeadlineExceeded(f"{what} was killed, or took too long.")
        if code:
            raise SetupFailed(
                f"{what} failed: {said[max(0, said.rfind('✗')) :].lstrip('✗ ')}",
                remedy=f"To go on: {repeat}",
            )


def _send(files: Files | None, ssh: subprocess.Popen[bytes]) -> None:
    """Write an archive to the standard input. If the step has failed, its output says why."""
    with suppress(BrokenPipeError), cast("IO[bytes]", ssh.stdin) as stream:
        if files is None:
            return
        with tarfile.open(fileobj=stream, mode="w|") as archive:
            for name, source in files.items():
                if isinstance(source, Path):
                    archive.add(source, name, recursive=False)
                else:
                    entry = tarfile.TarInfo(name)
                    entry.size = len(source)
                    archive.addfile(entry, io.BytesIO(source))
