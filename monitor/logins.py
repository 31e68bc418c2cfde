"""Find out whether a machine still accepts new logins, although its lasting connection works.

Each login fills the machine's journal, and refused ones count for fail2ban. So a login is tried
when the machine reports a change to what logins depend on, and otherwise rarely.
"""

import asyncio
import logging
import os
import re
import signal
import socket
import subprocess
import time
import zlib
from contextlib import suppress
from datetime import UTC, datetime

from fleet.base.error_details import split_details
from fleet.home.settings import Settings
from fleet.machines.readings.records import Refusal, RefusalReason
from fleet.machines.records import Machine
from fleet.machines.ssh_options import connection_error, ssh_command
from standalone.base.errors import HostKeysChanged, MusterError, VerificationFailed
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

logger = logging.getLogger(__name__)

_IS_ROOT, _NO_SUDO = "muster: root", "muster: no sudo"
_COMMAND = (
    f'[ "$(id -u)" = 0 ] || sudo --non-interactive true && echo {_IS_ROOT} || echo {_NO_SUDO}'
)
_STATE = re.compile(r'^muster_login_state\{uid="(\d+)"\} (\d+)$', re.MULTILINE)
_REASONS: dict[RefusalReason, re.Pattern[str]] = {
    "port": re.compile(r"connection refused", re.IGNORECASE),
    "account": re.compile(
        r"account is currently not|(account|password) has expired|not permitted to"
    ),
    # A ProxyCommand that cannot reach the machine is "UNKNOWN port 65535".
    "other": re.compile(r"Connection (closed|reset) by [\d.:a-f]+ port"),
}
_MAX_ERROR = 600
_MAX_OUTPUT = 1 << 16
_COMMAND_SECONDS = 10
_CONFIRM_SECONDS = 5
_ROUTINE_SECONDS = 720
_SPREAD_SECONDS = 360
_RETRY_SECONDS = 40
# By default, fail2ban blocks an address after five failures in ten minutes.
_CAREFUL_RETRY_SECONDS = 210


def end_group(process: subprocess.Popen[bytes]) -> None:
    """Kill ssh and its ProxyCommand."""
    with suppress(ProcessLookupError):
        os.killpg(process.pid, signal.SIGKILL)
    process.wait()


def describe(error: MusterError) -> str:
    return sanitize(Redactor()(error.detail), _MAX_ERROR)


def reason_of(error: MusterError) -> RefusalReason | None:
    """Why the machine refused a login; None if it did not answer at all. Pure."""
    if isinstance(error, HostKeysChanged):
        return "host_key"
    if isinstance(error, VerificationFailed):
        return "key"
    return next((reason for reason, text in _REASONS.items() if text.search(error.detail)), None)


def refusal_of(error: MusterError, reason: RefusalReason, *, is_lasting: bool = False) -> Refusal:
    """Its detail is ssh's own output, without the error's opening words."""
    detail = split_details(describe(error))[1]
    return Refusal(reason=reason, detail=detail, since=datetime.now(UTC), is_lasting=is_lasting)


def retry_seconds(reason: RefusalReason, *, bans_logins: bool) -> float:
    """The pause after a login was refused twice. Pure."""
    is_counted = bans_logins and reason not in {"port", "host_key", "sudo"}
    return _CAREFUL_RETRY_SECONDS if is_counted else _RETRY_SECONDS


class LoginCheck:
    """Test logins to one machine, in the background. `refusal` is the latest result."""

    def __init__(self, settings: Settings, machine: Machine, logins: asyncio.Semaphore) -> None:
        self._settings = settings
        self._machine = machine
        self._logins = logins
        self._task: asyncio.Task[None] | None = None
        self._state: str | None = None
        self._due = 0.0
        self._routine = _ROUTINE_SECONDS + zlib.crc32(machine.id.encode()) % _SPREAD_SECONDS
        self.refusal = machine.health.refusal
        self.reset()

    def reset(self) -> None:
        """The lasting connection has ended. The next one is a login, but it does not use sudo."""
        if self._task:
            self._task.cancel()
        self._task, self._state = None, None
        if self.refusal and self.refusal.reason != "sudo":
            self.refusal = None

    def consider(self, metrics: str, *, bans_logins: bool) -> None:
        """Start a login if these metrics show a change, or if one is due."""
        found = _STATE.search(metrics)
        if found is None or (self._task and not self._task.done()):
            return
        if self._state is None and found[1] == "0":
            self.refusal, self._due = None, time.monotonic() + self._routine
        elif found[2] != self._state or time.monotonic() >= self._due:
            self._task = asyncio.create_task(self._verify(bans_logins=bans_logins))
        self._state = found[2]

    async def _verify(self, *, bans_logins: bool) -> None:
        try:
            refusal = await self._attempt()
            if refusal and not self.refusal:  # sshd may be restarting
                await asyncio.sleep(_CONFIRM_SECONDS)
                refusal = await self._attempt()
        except (OSError, MusterError) as error:  # a fault of this computer is no verdict
            logger.error("a test login could not run: %r", error)
            self._due = 0
            return
        pause = self._routine
        if refusal:
            pause = retry_seconds(refusal.reason, bans_logins=bans_logins)
        self.refusal, self._due = refusal, time.monotonic() + pause

    async def _attempt(self) -> Refusal | None:
        async with self._logins:
            output = await self._run()
        if _IS_ROOT in output:
            return None
        said = output.replace(_NO_SUDO, "").strip()
        error = connection_error(self._machine, said or "timed out")
        reason = "sudo" if _NO_SUDO in output else reason_of(error) or "other"
        return refusal_of(error, reason, is_lasting=True)

    async def _run(self) -> str:
        """The login's output, until its end or the timeout."""
        command = await asyncio.to_thread(ssh_command, self._settings, self._machine)
        # Unlike asyncio's subprocesses, this is cleaned up even if the task is cancelled twice.
        ours, theirs = socket.socketpair()
        with ours, theirs:
            end = theirs.fileno()
            process = subprocess.Popen(
                [*command, _COMMAND],
                stdin=subprocess.DEVNULL,
                stdout=end,
                stderr=end,
                start_new_session=True,
            )
            theirs.close()
            ours.setblocking(False)
            output, loop = b"", asyncio.get_running_loop()
            try:
                with suppress(TimeoutError):
                    async with asyncio.timeout(self._settings.connect_timeout + _COMMAND_SECONDS):
                        while more := await loop.sock_recv(ours, _MAX_OUTPUT):
                            output = (output + more)[-_MAX_OUTPUT:]
            finally:
                end_group(process)
        return output.decode(errors="replace")
