"""Run commands on machines through OpenSSH, with pinned host keys.

A failed connection raises Unreachable, HostKeysChanged, or VerificationFailed (key refused).
"""

import asyncio
import contextlib
import hashlib
import math
import os
import re
import shlex
import socket
import tempfile
from collections.abc import Iterator
from enum import StrEnum

from fleet.base.processes.children import Ended, PipeReader, Stop, run_child
from fleet.base.processes.marked import PREFECT_RUN_MARK
from fleet.home.privileges import is_dropped
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_logins import login
from fleet.machines.ssh_options import SSH_FAILED, connection_error, ssh_command, unreachable
from standalone.base.errors import MusterError, SetupFailed
from standalone.base.failure_output import cause_in

_SPARE_SECONDS = 20
_QUERY_LIMIT = 2**20
_BACKUP_LIMIT = 2**28
_ROOT_SECONDS = 600
_LOG_LIMIT = 262_144
_LOG_SECONDS = 2.0
_MASTER = ("-o", "ControlMaster=auto", "-o", "ControlPersist=60", "-o", "LogLevel=INFO")
# A socket's path has at most 107 bytes, ssh needs 17 of them, and it expands `%` and `$`.
_SOCKET = re.compile(r"[\w/.-]{1,90}", re.ASCII)
# So much later than we do, the machine gives up by itself, should it not hear that we did.
_REMOTE_SPARE_SECONDS = 5
# The command takes the place of this shell, whose process group sshd made for it alone. Beside it
# waits a process that reads its end of the connection; when the command has ended, when nobody is
# there any more or after $1 seconds it kills what is left of the group. (The input is kept as 3
# because shells give /dev/null to what they start in the background.)
_REMOTE_SCRIPT = (
    "exec 3<&0; "
    'setsid sh -c \'timeout "$1" cat; kill -9 -"$0"\' "$$" "$1" <&3 3<&- >/dev/null 2>&1 & '
    'shift; exec "$@" </dev/null 3<&-'
)
# ssh's log says so when the machine told how the command ended.
_TOLD = re.compile(r"client_input_channel_req: channel \d+ rtype exit-(status|signal)")
_MULTIPLEXED = "debug1: mux_client_request_session: master session id"
# Nothing but commands goes over the connection, and nobody's agent or terminal with them.
CLOSED = (
    "ClearAllForwardings=yes",
    "ForwardAgent=no",
    "ForwardX11=no",
    "Tunnel=no",
    "IdentityAgent=none",
    "PermitLocalCommand=no",
    "EscapeChar=none",
    "PreferredAuthentications=publickey",
    "ConnectionAttempts=1",
)


class Reached(StrEnum):
    """The stage that a connection reached."""

    COMMAND = "the command ran to its end"
    LOST = "the connection was lost while the command ran"
    NOT = "there was no connection"


class CommandInterrupted(MusterError):
    slug = "command-interrupted"
    title = "The command did not finish"


async def query(settings: Settings, machine: Machine, command: str) -> Ended:
    """Run one of Muster's own quick shell commands. A timeout counts as Unreachable."""
    ssh = await asyncio.to_thread(ssh_command, settings, machine)
    return await _run(machine, [*ssh, command], b"", settings.connect_timeout + _SPARE_SECONDS)


async def run(settings: Settings, machine: Machine, command: str, given: bytes = b"") -> bytes:
    """Run one of Muster's own shell commands as root, with `given` as stdin; return its stdout."""
    user = (await asyncio.to_thread(login, settings, machine)).user
    as_root = command if user == "root" else f"sudo --non-interactive {command}"
    ssh = await asyncio.to_thread(ssh_command, settings, machine)
    ended = await _run(machine, [*ssh, as_root], given, _ROOT_SECONDS, _BACKUP_LIMIT)
    if ended.exit_code or ended.cut:
        cause = "its output is too large" if ended.cut else cause_in(error_output(ended.stderr))
        raise SetupFailed(f"`{command}` failed on {machine.name}: {cause}")
    return ended.stdout


async def _run(
    machine: Machine, ssh: list[str], stdin: bytes, seconds: float, limit: int = _QUERY_LIMIT
) -> Ended:
    ended = await _launch(ssh, stdin, seconds, limit)
    if ended.stopped:
        raise unreachable(
            machine, "it took too long" if ended.stopped is Stop.TIME else ended.stopped
        )
    if ended.exit_code == SSH_FAILED:
        raise connection_error(machine, error_output(ended.stderr))
    return ended


async def run_bounded(
    settings: Settings,
    machine: Machine,
    argv: list[str],
    *,
    seconds: float,
    limit: int,
    persist: bool = False,
) -> Ended:
    """Run any command, and keep `limit` bytes of each stream. When this call ends, the command's
    process group is killed on the machine. Raises CommandInterrupted (timeout, connection lost).

    It uses the machine's master connection, if there is one. `persist` opens one.
    """
    reader = PipeReader(_LOG_LIMIT)
    with _log_pipe() as (receiving, sending, log), os.fdopen(sending, "wb", buffering=0) as mine:
        await reader.listen(os.fdopen(receiving, "rb", buffering=0))
        try:
            command = await asyncio.to_thread(
                make_command, settings, machine, argv, log=log, seconds=seconds
            )
            master = await _master(settings, machine, command, persist=persist)
            command[1:1] = ["-S", master]
            ended = await _launch(command, None, seconds, limit)
            mine.close()
            with contextlib.suppress(TimeoutError):
                await asyncio.wait_for(reader.closed.wait(), _LOG_SECONDS)
        finally:
            reader.stop()
    _raise_for_connection(machine, ended, error_output(bytes(reader.heard.kept)), master)
    return ended


@contextlib.contextmanager
def _log_pipe() -> Iterator[tuple[int, int, str]]:
    """A pipe's two ends and its name: ssh closes what it inherits, but opens its log by name."""
    if not is_dropped():  # this needs no room on a disk
        receiving, sending = os.pipe()
        yield receiving, sending, f"/proc/{os.getpid()}/fd/{sending}"
        return
    # The descriptors of a process that can become root again are hidden from its children.
    with tempfile.TemporaryDirectory(prefix="muster-") as folder:
        os.mkfifo(name := f"{folder}/log", 0o600)
        yield os.open(name, os.O_RDONLY | os.O_NONBLOCK), os.open(name, os.O_WRONLY), name


async def _master(settings: Settings, machine: Machine, ssh: list[str], *, persist: bool) -> str:
    """The socket of the master connection for a command line of `make_command`, or "none"."""
    options, destination = ssh[1:-5], ssh[-3:-1]
    digest = hashlib.sha256(repr((options, destination, machine.ssh_host_keys)).encode())
    path = settings.home / "run" / f"ssh-{digest.hexdigest()[:16]}"
    if not _SOCKET.fullmatch(str(path)):
        return "none"
    if persist and not _listens(str(path)):
        path.parent.mkdir(0o700, exist_ok=True)
        # Without this run's mark: if the run is cancelled, the next may be using the connection.
        master = ["env", "-u", PREFECT_RUN_MARK, "ssh", "-S", str(path), *_MASTER, *options]
        master += [*destination, "true"]
        await _run(machine, master, b"", settings.connect_timeout + _SPARE_SECONDS)
    return str(path) if _listens(str(path)) else "none"


def _listens(path: str) -> bool:
    with socket.socket(socket.AF_UNIX) as probe:
        return probe.connect_ex(path) == 0


async def _launch(ssh: list[str], stdin: bytes | None, seconds: float, limit: int) -> Ended:
    try:
        return await run_child(ssh, timeout=seconds, limit=limit, stdin=stdin, keep_stdin=True)
    except FileNotFoundError:
        raise SetupFailed(
            "The ssh client is not installed.", remedy="Install it: apt-get install openssh-client"
        ) from None


def error_output(stderr: bytes) -> str:
    """Decode a machine's output for an error message, without unprintable characters."""
    lines = stderr.decode("utf-8", "replace").splitlines()
    return "\n".join("".join(filter(str.isprintable, line)) for line in lines).strip()


def make_command(
    settings: Settings, machine: Machine, argv: list[str], *, log: str, seconds: float
) -> list[str]:
    """Build the ssh command line. The remote shell gets each word quoted.

    ssh's diagnostics go to `log`, so that stderr is the command's alone. The command lives as long
    as ssh's standard input is open, and at most a little longer than `seconds`.
    """
    *options, dashes, address = ssh_command(settings, machine)
    closed = [part for option in (*CLOSED, "LogLevel=DEBUG1") for part in ("-o", option)]
    limit = str(math.ceil(seconds) + _REMOTE_SPARE_SECONDS)
    remote = shlex.join(["exec", "sh", "-c", _REMOTE_SCRIPT, "sh", limit, *argv])
    return [*options, *closed, "-E", log, dashes, address, remote]


def judge_connection(exit_code: int, said: str, *, has_master: bool = False) -> Reached:
    """Determine the stage that a connection reached, from ssh's exit code and log. Pure.

    ssh exits with 255 if it got no exit status, and with a negative code if we killed it. Through a
    master connection it does not log the status: the command has ended if the master is still up.
    """
    if 0 <= exit_code != SSH_FAILED:
        return Reached.COMMAND
    lines = said.splitlines()
    if any(line.startswith("debug1: ") and _TOLD.search(line) for line in lines):
        return Reached.COMMAND
    if any(line.startswith(_MULTIPLEXED) for line in lines):
        return Reached.COMMAND if has_master else Reached.LOST
    if any(line.startswith("Authenticated to ") for line in lines):
        return Reached.LOST
    return Reached.NOT


def _raise_for_connection(machine: Machine, ended: Ended, said: str, master: str) -> None:
    if ended.stopped is not None:
        raise CommandInterrupted(
            f"The command on {machine.name} was stopped after {ended.seconds:.0f} s: "
            f"{ended.stopped.value}.",
            remedy="It was killed on the machine too. Allow more time, or ask for less output.",
        )
    reached = judge_connection(ended.exit_code, said, has_master=_listens(master))
    if reached is Reached.NOT:
        words = [line for line in said.splitlines() if not line.startswith("debug")]
        raise connection_error(machine, "\n".join(words))
    if reached is Reached.LOST:
        raise CommandInterrupted(
            f"The connection to {machine.name} was lost while the command ran.",
            remedy="Check what the command changed before you run it again.",
        )
