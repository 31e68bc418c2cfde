"""An Ansible connection plugin that sends many tasks through one SSH session.

The session runs `module_server.py` on the machine. Ansible's workers last for one task, so they
reach the session's ssh through two FIFOs. A worker takes the session by renaming their folder, and
returns it only after a complete response: no task can read the response to another.

Ansible's own plugin makes the connection and reports why it cannot. It also does all that needs
sudo, a password or a terminal.

With it, `playbook.yaml` takes a configured machine 3 s of CPU time instead of 11.
"""

import hashlib
import json
import os
import re
import shlex
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import BinaryIO

from ansible import constants
from ansible.errors import AnsibleConnectionFailure
from ansible.plugins.connection import ssh

DOCUMENTATION = ssh.DOCUMENTATION

Result = tuple[int, bytes, bytes]

_PYTHON = "/usr/bin/python3"
_SERVER = (Path(__file__).parents[4] / "standalone/member/module_server.py").read_bytes()
# Without the working directory in its path, like Ansible's modules.
_BOOTSTRAP = (
    "import sys; sys.path = [p for p in sys.path if p]; "
    f"exec(sys.stdin.buffer.read({len(_SERVER)}))"
)
# These variables take effect only when Python starts.
_ASSIGNMENT = re.compile(r"(?!PYTHON|LD_|TZ=)\w+=")
_HEADER = re.compile(rb"(\d{1,3}) (\d{1,9}) (\d{1,9})\n")
_LINE_BYTES = 4096
# Larger files are streamed by sftp.
_UPLOAD_BYTES = 1 << 20


class Connection(ssh.Connection):
    """Ansible finds the plugin by this name."""

    def exec_command(self, cmd: str, in_data: bytes | None = None, sudoable: bool = True) -> Result:
        # The become plugin has a success marker once it has wrapped a command.
        needs_ssh = sudoable and (not in_data or (self.become and self.become.success))
        result = None if needs_ssh else self._in_session(cmd, in_data or b"")
        return result or super().exec_command(cmd, in_data, sudoable)

    def put_file(self, in_path: str, out_path: str) -> Result:
        source = Path(os.fsdecode(in_path))
        if source.is_file() and source.stat().st_size <= _UPLOAD_BYTES:
            command = f"umask 077 && exec cat > {shlex.quote(out_path)}"
            result = self._in_session(command, source.read_bytes())
            if result and result[0] == 0:
                return result
        return super().put_file(in_path, out_path)

    @staticmethod
    def end_sessions() -> None:
        """End the sessions that no task is using."""
        for folder in _sessions().glob("idle-*"):
            with suppress(OSError):
                ended = folder.rename(tempfile.mkdtemp(dir=folder.parent))
                with _open_fifo(ended / "requests", os.O_WRONLY) as requests:
                    requests.write(b"exit\n")

    def _in_session(self, command: str, data: bytes) -> Result | None:
        """Run a command in the machine's session. None if it was not sent, for lack of one."""
        if self.get_option("password") or self.get_option("reconnection_retries") or self.has_tty:
            return None
        self.host = str(self.get_option("host") or self._play_context.remote_addr)
        server = shlex.join([_PYTHON, "-c", _BOOTSTRAP])
        login = self._build_command(self.get_option("ssh_executable"), "ssh", self.host, server)
        idle = _sessions() / f"idle-{hashlib.sha256(repr(login).encode()).hexdigest()}"
        folder, result = Path(tempfile.mkdtemp(dir=idle.parent)), None
        with suppress(FileNotFoundError):
            result = self._exchange(idle.rename(folder), command, data)
        if result is None:
            super().exec_command("true", sudoable=False)
            folder = Path(tempfile.mkdtemp(dir=idle.parent))
            with _start(login, folder):
                result = self._exchange(folder, command, data, _SERVER)
        if result is not None:
            with suppress(OSError):  # a parallel task has returned its session first
                folder.rename(idle)
        return result

    def _exchange(
        self, folder: Path, command: str, data: bytes, first: bytes = b""
    ) -> Result | None:
        """Send a request if the server is ready. Raises AnsibleConnectionFailure after that."""
        request = {"command": command, "environment": _python_environment(command)}
        is_ready = False
        with (
            suppress(OSError),
            _open_fifo(folder / "responses", os.O_RDONLY) as responses,
            _open_fifo(folder / "requests", os.O_WRONLY) as requests,
        ):
            requests.write(first + b"\n")
            requests.flush()
            # Login scripts may print something first.
            if is_ready := any(line.endswith(b"muster: ready\n") for line in responses):
                requests.write(json.dumps(request | {"size": len(data)}).encode() + b"\n" + data)
                requests.flush()
                if result := _read_response(responses):
                    return result
        if not is_ready:
            return None
        reason = (folder / "stderr").read_text(encoding="utf-8", errors="replace")[-_LINE_BYTES:]
        raise AnsibleConnectionFailure(
            f"The SSH session to {self.host} ended during the task. {reason}".strip()
        )


def _python_environment(command: str) -> dict[str, str] | None:
    """The variables that a command sets, if all it does is start Python; otherwise None."""
    with suppress(ValueError):
        _shell, flag, script = shlex.split(command)
        words = shlex.split(script.removesuffix(" && sleep 0"))
        if flag == "-c" and words[-1:] == [_PYTHON] and all(map(_ASSIGNMENT.match, words[:-1])):
            return dict(word.split("=", 1) for word in words[:-1])
    return None


def _read_response(responses: BinaryIO) -> Result | None:
    """Read one response; None if it is malformed or cut off."""
    if not (header := _HEADER.fullmatch(responses.readline(_LINE_BYTES))):
        return None
    code, *sizes = map(int, header.groups())
    out, err = map(responses.read, sizes)
    return (code, out, err) if [len(out), len(err)] == sizes else None


def _sessions() -> Path:
    """A folder in the run's private one, which Ansible removes when it exits."""
    folder = Path(vars(constants)["DEFAULT_LOCAL_TMP"]) / "sessions"
    folder.mkdir(mode=0o700, exist_ok=True)
    return folder


def _start(login: list[bytes], folder: Path) -> BinaryIO:
    """Start ssh between two new FIFOs. Returns a reader, without which ssh could not write."""
    for name in ("requests", "responses"):
        os.mkfifo(folder / name, 0o600)
    reader = _open_fifo(folder / "responses", os.O_RDONLY)
    with (
        # Also for writing, or ssh would see the end of its input after each request.
        _open_fifo(folder / "requests", os.O_RDWR) as stdin,
        _open_fifo(folder / "responses", os.O_WRONLY) as stdout,
        (folder / "stderr").open("wb") as stderr,
    ):
        subprocess.Popen(login, stdin=stdin, stdout=stdout, stderr=stderr)
    return reader


def _open_fifo(path: Path, access: int) -> BinaryIO:
    """Open a FIFO without waiting for its other end."""
    descriptor = os.open(path, access | os.O_NONBLOCK)
    os.set_blocking(descriptor, True)
    return os.fdopen(descriptor, "wb" if access == os.O_WRONLY else "rb")
