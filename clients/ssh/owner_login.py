"""The owner's own SSH login on a machine: their ssh, configuration, agent and known hosts.

ssh asks for passwords and about host keys itself, on the terminal. All commands share one
connection, so it asks once.
"""

import shlex
import subprocess
import tempfile
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager

from clients.ssh.client import error_output
from fleet.home.privileges import as_caller
from fleet.machines.ssh_options import SSH_FAILED
from standalone.base.errors import InvalidRequest, SetupFailed
from standalone.base.failure_output import cause_in

_SECONDS = 600
_PASSWORD_ATTEMPTS = 3
# It skips everything up to a null byte: a password that sudo did not read must not run as code.
_PYTHON = shlex.join(
    ["/usr/bin/python3", "-Ic", "import sys; exec(sys.stdin.buffer.read().split(bytes(1))[-1])"]
)
_OPTIONS = (
    "ControlMaster=auto",
    "ControlPersist=600",
    "ClearAllForwardings=yes",
    "ForwardAgent=no",
    "ForwardX11=no",
    "RemoteCommand=none",
    "RequestTTY=no",
)


class OwnerLogin:
    """Runs scripts on the machine. Every method raises SetupFailed."""

    def __init__(self, target: str, ssh: Sequence[str]) -> None:
        self._target, self._ssh = target, ssh
        self._sudo, self._password = "", b""

    def destination(self) -> tuple[str, int]:
        """The host and port that the owner's configuration gives for the target."""
        lines = self._checked(self.call(["-G"])).splitlines()
        values = dict(line.split(" ", 1) for line in lines if " " in line)
        return values["hostname"], int(values["port"])

    def shell(self, script: str) -> str:
        """Run a POSIX shell script as the owner, and return its output."""
        return self._checked(self.call([], "sh", script.encode()))

    def use_sudo(self, ask: Callable[[], str]) -> bool:
        """Let `python` run through sudo. Returns whether sudo works without a password."""
        self._sudo = "sudo -k -n "
        done = self._python(b"")
        if done.returncode == 0:
            return True
        # The password goes through standard input, so no process list or log has it.
        self._sudo = "sudo -k -S -p '' "
        for _ in range(_PASSWORD_ATTEMPTS):
            if done.returncode != 1:  # no sudo, or no connection
                break
            self._password = ask().encode() + b"\n"
            if (done := self._python(b"")).returncode == 0:
                return False
        raise SetupFailed(
            f"sudo failed on {self._target}: {_last_lines(done.stderr)} Nothing was changed.",
            remedy="Check the password. Log in as root, or as a user who may run any command "
            "with sudo.",
        )

    def python(self, program: str) -> str:
        """Run a Python program as root, and return its output."""
        return self._checked(self._python(b"\0" + program.encode()))

    def call(
        self, flags: Sequence[str], command: str | None = None, given: bytes = b""
    ) -> subprocess.CompletedProcess[bytes]:
        """Run ssh with further flags."""
        argv = [*self._ssh, *flags, "--", self._target, *([command] if command else [])]
        # Not a pipe: the shared connection, or its proxy, may keep standard error open.
        with tempfile.TemporaryFile() as errors, as_caller():
            try:
                done = subprocess.run(
                    argv,
                    input=given,
                    stdout=subprocess.PIPE,
                    stderr=errors,
                    timeout=_SECONDS,
                    check=False,
                )
            except FileNotFoundError:
                raise SetupFailed(
                    "The ssh client is not installed.", remedy="Run: apt-get install openssh-client"
                ) from None
            except subprocess.TimeoutExpired:
                raise SetupFailed(f"{self._target} did not answer within {_SECONDS} s.") from None
            errors.seek(0)
            done.stderr = errors.read()
        return done

    def _python(self, given: bytes) -> subprocess.CompletedProcess[bytes]:
        return self.call([], self._sudo + _PYTHON, self._password + given)

    def _checked(self, done: subprocess.CompletedProcess[bytes]) -> str:
        if done.returncode == SSH_FAILED:
            raise SetupFailed(
                f"Could not log in to {self._target}: {_last_lines(done.stderr)}",
                remedy=f"Check that this works: ssh {self._target}",
            )
        if done.returncode:
            raise SetupFailed(f"{self._target}: {cause_in(error_output(done.stderr))}")
        return error_output(done.stdout)


@contextmanager
def owner_login(target: str, options: Sequence[str] = ()) -> Iterator[OwnerLogin]:
    """A login to `target`, which is USER@HOST, or @HOST for the user of ssh's configuration."""
    if not target.rpartition("@")[2] or target.lstrip("@").startswith("-"):
        raise InvalidRequest(f"{target[:80]!r} is not USER@HOST.", remedy="Example: anna@nas")
    with _callers_folder() as folder:
        chosen = (f"ControlPath={folder}/ssh", *_OPTIONS, *options)
        ssh = ["ssh", *(part for option in chosen for part in ("-o", option))]
        login = OwnerLogin(target.removeprefix("@"), ssh)
        try:
            yield login
        finally:
            login.call(["-O", "exit"])


@contextmanager
def _callers_folder() -> Iterator[str]:
    with as_caller():
        # A socket's path must be short, which the owner's TMPDIR may not be.
        folder = tempfile.TemporaryDirectory(prefix="muster-", dir="/tmp")
    try:
        yield folder.name
    finally:
        with as_caller():
            folder.cleanup()


def _last_lines(stderr: bytes) -> str:
    return " ".join(error_output(stderr).splitlines()[-3:])[-400:]
