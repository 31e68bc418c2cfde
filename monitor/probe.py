"""Check one machine over a persistent SSH connection.

The pinned host key authenticates the health readings, and the machine needs no extra open port. A
new login for each check would cost an old PC more than the check, and fill its journal.
"""

import asyncio
import shlex
import socket
import subprocess
import time
from datetime import UTC, datetime
from pathlib import Path

from clients.ssh import fencing
from fleet.home.settings import Settings
from fleet.machines.readings.check import Check
from fleet.machines.readings.records import Refusal
from fleet.machines.readings.table import parse_readings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import (
    connection_error,
    known_hosts_path,
    ssh_command,
    unreachable,
    write_known_hosts,
)
from monitor.logins import LoginCheck, describe, end_group, reason_of, refusal_of, retry_seconds
from standalone.base.errors import MusterError, Unreachable

SCRIPT = Path(__file__).with_suffix(".sh")
CHECKS_PER_READING = 3
_END = b"\n# muster: end\n"
_MAX_ANSWER = 4 << 20
_ANSWER_SECONDS = 8.0
_READINGS_SECONDS = 12.0
_ANNOUNCE_AGAIN_SECONDS = 600.0


class Probe:
    """The connection to one machine. `logins` limits how many probes connect at once."""

    def __init__(self, settings: Settings, machine: Machine, logins: asyncio.Semaphore) -> None:
        self._settings = settings
        self._machine = machine
        self._logins = logins
        self._process: subprocess.Popen[bytes] | None = None
        self._streams: tuple[asyncio.StreamReader, asyncio.StreamWriter] | None = None
        self._checks = 0
        self._error = ""
        self._refusal: Refusal | None = None
        self._paused_until = 0.0
        self._announcing: asyncio.Task[None] | None = None
        self._login_check = LoginCheck(settings, machine, logins)
        system = machine.health.readings.system
        self._bans_logins = system is None or system.bans_logins

    def command(self) -> list[str]:
        """The command that runs probe.sh on the machine."""
        script = SCRIPT.read_text(encoding="utf-8")
        remote = shlex.join(["exec", "sh", "-c", script, "sh", fencing.PATH])
        return [*ssh_command(self._settings, self._machine), remote]

    async def check(self, *, with_readings: bool = False) -> Check:
        """Find out whether the machine answers. Every third check also fetches its readings."""
        if time.monotonic() >= self._paused_until:
            wants_readings = with_readings or self._checks % CHECKS_PER_READING == 0
            timeout = _READINGS_SECONDS if wants_readings else _ANSWER_SECONDS
            try:
                if self._streams:
                    return await self._ask(*self._streams, timeout, wants_readings)
                async with self._logins:
                    self._streams = await self._connect()
                    timeout += self._settings.connect_timeout
                    return await self._ask(*self._streams, timeout, wants_readings)
            except MusterError as error:
                self._failed(error)
        return Check(self._machine.id, datetime.now(UTC), error=self._error, refusal=self._refusal)

    def _failed(self, error: MusterError) -> None:
        reason = None if self._checks else reason_of(error)
        self.close()
        self._error = describe(error)
        if reason and reason != "port" and self._refusal and self._refusal.reason == reason:
            pause = retry_seconds(reason, bans_logins=self._bans_logins)
            self._paused_until = time.monotonic() + pause
        self._refusal = refusal_of(error, reason) if reason else None
        if not isinstance(error, Unreachable):
            self._error += f" {error.remedy}"

    def close(self) -> None:
        """End the connection. The next check opens a new one."""
        self._login_check.reset()
        if self._announcing:
            self._announcing.cancel()
        if self._streams:
            self._streams[1].close()
        if self._process:
            end_group(self._process)
        self._process, self._streams, self._checks = None, None, 0

    async def _connect(self) -> tuple[asyncio.StreamReader, asyncio.StreamWriter]:
        # Missing after a restore. An existing file may be newer than our copy of the machine.
        if not known_hosts_path(self._settings, self._machine).exists():
            await asyncio.to_thread(write_known_hosts, self._settings, self._machine)
        command = await asyncio.to_thread(self.command)
        # One descriptor per machine; asyncio's subprocesses take three and a thread.
        ours, theirs = socket.socketpair()
        with ours, theirs:
            end = theirs.fileno()
            self._process = subprocess.Popen(
                command, stdin=end, stdout=end, stderr=end, start_new_session=True
            )
            return await asyncio.open_connection(sock=ours.dup(), limit=_MAX_ANSWER)

    async def _ask(
        self,
        reader: asyncio.StreamReader,
        writer: asyncio.StreamWriter,
        timeout: float,
        wants_readings: bool,
    ) -> Check:
        try:
            async with asyncio.timeout(timeout):
                if not self._checks:
                    # Wait for the greeting: unread input would reset the socket if ssh fails,
                    # and its error message would be lost.
                    await reader.readuntil(_END)
                sent = time.time()
                writer.write(b"readings\n" if wants_readings else b"ping\n")
                answer = await reader.readuntil(_END)
        except asyncio.IncompleteReadError as error:
            output = error.partial.decode(errors="replace") or "the connection was closed"
            raise connection_error(self._machine, output) from None
        except asyncio.LimitOverrunError:
            raise unreachable(self._machine, f"its metrics exceed {_MAX_ANSWER >> 20} MB") from None
        except OSError as error:
            raise unreachable(self._machine, error.strerror or "timed out") from None
        self._checks, self._refusal, readings = self._checks + 1, None, None
        if wants_readings:
            metrics = answer.decode(errors="replace")
            readings = parse_readings(metrics, (sent, time.time()))
            self._bans_logins = readings.system is None or readings.system.bans_logins
            self._login_check.consider(metrics, bans_logins=self._bans_logins)
            self._compare_terms(metrics)
        refusal = self._login_check.refusal
        return Check(self._machine.id, datetime.now(UTC), readings, refusal=refusal)

    def _compare_terms(self, metrics: str) -> None:
        is_behind = fencing.is_behind(self._settings, self._machine, metrics)
        if is_behind and (self._announcing is None or self._announcing.done()):
            self._announcing = asyncio.create_task(self._announce())

    async def _announce(self) -> None:
        async with self._logins:
            is_stored = await fencing.announce(self._settings, self._machine)
        if not is_stored:  # frequent failed logins would get this computer banned
            await asyncio.sleep(_ANNOUNCE_AGAIN_SECONDS)
