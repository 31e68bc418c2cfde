"""One SSH login that runs many read-only commands as root.

A login and each use of sudo write to a machine's journal, so whoever reads a machine every few
seconds keeps a session. It is not ssh's master connection, which flows would share and lose when
this process ends.
"""

import json
import shlex
import subprocess
import threading
from collections.abc import Callable, Sequence
from contextlib import suppress
from dataclasses import dataclass, field
from subprocess import PIPE, STDOUT
from typing import Any

from clients.ssh.client import CLOSED, CommandInterrupted, error_output
from clients.ssh.shell import OUTPUT_LIMIT, SECONDS, CommandResult, Shell
from fleet.base.processes.marked import end_child
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command
from standalone.base.errors import ConfigurationFailed, SetupFailed

_IDLE_SECONDS = 150
_SPARE_SECONDS = 20
_KEPT_BYTES = 8192
_TIMED_OUT = 124
_LONGEST_ANSWER = 16 * OUTPUT_LIMIT
_ANSWER = "muster-answer "
_SUDO = ["sudo", "--non-interactive"]
# The server comes through stdin, because sudo logs its arguments.
_START = ["python3", "-I", "-c", "import json; exec(json.loads(input()))", "muster-page"]
_SERVER = f"""
import json, select, subprocess, sys
answer = None
while True:
    print("\\n{_ANSWER}" + json.dumps(answer), flush=True)
    line = select.select([sys.stdin], [], [], {2 * _IDLE_SECONDS})[0] and sys.stdin.readline()
    if not line:
        break
    argv, seconds, limit = json.loads(line)
    command = ["timeout", "--kill-after=2", str(seconds), *argv]
    done = subprocess.run(command, stdin=subprocess.DEVNULL, capture_output=True)
    streams = [each[:limit].decode("latin-1") for each in (done.stdout, done.stderr)]
    answer = [done.returncode, *streams, len(done.stdout) > limit]
"""


class Session:
    """Logs in on first use, and logs out when it is idle. Threads take turns."""

    def __init__(self, settings: Settings, machine: Machine) -> None:
        self._settings = settings
        self._machine = machine
        self._ssh: subprocess.Popen[bytes] | None = None
        self._timer: threading.Timer | None = None
        self._turn = threading.Lock()

    def run(self, argv: Sequence[str], seconds: float, limit: int) -> CommandResult:
        """Raises the errors of `Shell.run`."""
        with self._turn:
            try:
                code, stdout, stderr, cut = self._exchange([argv, seconds, limit], seconds)
            except BaseException:
                self._log_out()
                raise
            self._after(_IDLE_SECONDS, self._close_if_idle)
        if code == _TIMED_OUT:
            name = self._machine.name
            raise CommandInterrupted(f"The command on {name} was stopped after {seconds:.0f} s.")
        texts = (error_output(each.encode("latin-1").expandtabs()) for each in (stdout, stderr))
        return CommandResult(code, next(texts), next(texts), cut)

    def close(self) -> None:
        """Log out. A command that is running fails."""
        if ssh := self._ssh:
            ssh.terminate()
        with self._turn:
            self._log_out()

    def _exchange(self, request: object, seconds: float) -> Any:
        if self._ssh and self._ssh.poll() is None:
            return self._ask(self._ssh, request, seconds)
        self._log_out()
        self._ssh = self._log_in()
        self._ask(self._ssh, _SERVER, self._settings.connect_timeout)
        return self._ask(self._ssh, request, seconds)

    def _log_in(self) -> subprocess.Popen[bytes]:
        *ssh, dashes, address = ssh_command(self._settings, self._machine)
        ssh += [part for option in CLOSED for part in ("-o", option)]
        is_root = login(self._settings, self._machine).user == "root"
        ssh += [dashes, address, shlex.join(_START if is_root else [*_SUDO, *_START])]
        try:
            return subprocess.Popen(
                ssh, stdin=PIPE, stdout=PIPE, stderr=STDOUT, cwd="/", start_new_session=True
            )
        except FileNotFoundError:
            raise SetupFailed(
                "The ssh client is not installed.",
                remedy="Install it: apt-get install openssh-client",
            ) from None

    def _ask(self, ssh: subprocess.Popen[bytes], request: object, seconds: float) -> Any:
        assert ssh.stdin and ssh.stdout  # noqa: S101, PT018 - both are pipes
        self._after(seconds + _SPARE_SECONDS, ssh.terminate)
        with suppress(OSError):  # its output says why it has ended
            ssh.stdin.write(f"{json.dumps(request)}\n".encode())
            ssh.stdin.flush()
        rest = b""
        while line := ssh.stdout.readline(_LONGEST_ANSWER):
            if not line.startswith(_ANSWER.encode()):  # from ssh, sudo or a login script
                rest = (rest + line)[-_KEPT_BYTES:]
            elif line.endswith(b"\n"):
                return json.loads(line[len(_ANSWER) :])
        said = error_output(rest)
        if (code := ssh.wait()) == SSH_FAILED or code < 0:
            raise connection_error(self._machine, said or "it took too long")
        raise ConfigurationFailed(f"python3 cannot run as root: {said[-400:]}")

    def _after(self, seconds: float, act: Callable[[], None]) -> None:
        """Replace the session's one timer."""
        if self._timer:
            self._timer.cancel()
        self._timer = threading.Timer(seconds, act)
        self._timer.daemon = True
        self._timer.start()

    def _close_if_idle(self) -> None:
        with self._turn:
            if self._timer is threading.current_thread():
                self._log_out()

    def _log_out(self) -> None:
        if self._timer:
            self._timer.cancel()
        ssh, self._ssh = self._ssh, None
        if ssh:
            with suppress(OSError), ssh:  # closes the pipes, and waits
                end_child(ssh, grace=_SPARE_SECONDS)


@dataclass(frozen=True)
class SessionShell(Shell):
    """A shell whose commands all run as root, in a session."""

    session: Session = field(kw_only=True)

    @property
    def user(self) -> str:
        return "root"

    def run(
        self,
        argv: Sequence[str],
        *,
        seconds: float = SECONDS,
        limit: int = OUTPUT_LIMIT,
        as_root: bool = True,  # noqa: ARG002 - the session is root's
    ) -> CommandResult:
        return self.session.run(argv, seconds, limit)
