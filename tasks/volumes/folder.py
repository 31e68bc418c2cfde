"""A host volume's folder on its machine. Its files travel as a tar stream over the pinned SSH."""

import os
import shlex
import subprocess
import tempfile
from collections.abc import Iterator
from contextlib import AbstractContextManager, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO

from clients.ssh.client import error_output
from fleet.errors import BackupFailed
from fleet.host.ssh_logins import login
from fleet.host.ssh_options import SSH_FAILED, connection_error, ssh_command, write_known_hosts
from fleet.models import Machine
from fleet.remote_text import sanitize
from fleet.settings import Settings

SCRIPT = Path(__file__).with_name("folder.sh")
_EXIT_SECONDS = 2.0
_MAX_OUTPUT = 1000


@dataclass(frozen=True)
class RemoteFolder:
    """Every method raises BackupFailed, or an SSH error such as Unreachable."""

    settings: Settings
    machine: Machine
    path: str

    def state(self) -> str:
        """One of `missing`, `empty`, `used` and, if a restore has written here, `restored`."""
        return self._ask("state")

    def reading(self) -> AbstractContextManager[IO[bytes]]:
        """Yield the folder as a stream. Leaving the block raises if the stream was incomplete."""
        return self._stream("pack")

    def writing(self) -> AbstractContextManager[IO[bytes]]:
        """Yield a stream that is unpacked beside the folder, for `replace`."""
        return self._stream("unpack")

    def replace(self) -> str:
        """Put the unpacked files in place; return the folder with the earlier ones, if any."""
        return self._ask("replace")

    def command(self, action: str) -> list[str]:
        """The command line that runs an action of the script on the machine."""
        write_known_hosts(self.settings, self.machine)
        is_root = login(self.settings, self.machine).user == "root"
        sudo = [] if is_root else ["sudo", "--non-interactive"]
        remote = [*sudo, "sh", "-c", SCRIPT.read_text("utf-8"), "sh", action, self.path]
        return [*ssh_command(self.settings, self.machine), shlex.join(remote)]

    def _ask(self, action: str) -> str:
        with tempfile.TemporaryFile() as output:
            with self._started(action, subprocess.DEVNULL, output.fileno()):
                pass
            return sanitize(_end_of(output), _MAX_OUTPUT)

    @contextmanager
    def _stream(self, action: str) -> Iterator[IO[bytes]]:
        pipes = (subprocess.DEVNULL, subprocess.PIPE)
        with self._started(action, *(pipes if action == "pack" else pipes[::-1])) as ssh:
            stream = ssh.stdout or ssh.stdin
            assert stream is not None  # noqa: S101 - for the type checker
            yield stream

    @contextmanager
    def _started(self, action: str, stdin: int, stdout: int) -> Iterator["subprocess.Popen[bytes]"]:
        with (
            tempfile.TemporaryFile() as errors,
            subprocess.Popen(
                self.command(action), stdin=stdin, stdout=stdout, stderr=errors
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
            if ssh.returncode == SSH_FAILED:
                raise connection_error(self.machine, _end_of(errors) or "the connection was lost")
            if ssh.returncode:
                raise self._failure(action, _end_of(errors) or f"exit code {ssh.returncode}")

    def _failure(self, action: str, output: str) -> BackupFailed:
        verb = "read" if action in {"state", "pack"} else "restore"
        cause = sanitize(" ".join(output.splitlines()[-2:]))
        return BackupFailed(
            f"Cannot {verb} {self.path} on {self.machine.name}: {cause}.",
            remedy="A restore needs room for the whole volume beside the present files."
            if action == "unpack"
            else "",
        )


def _end_of(file: IO[bytes]) -> str:
    file.seek(max(0, file.seek(0, os.SEEK_END) - _MAX_OUTPUT))
    return error_output(file.read())
