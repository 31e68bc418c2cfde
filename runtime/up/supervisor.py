"""Run supervisord for `up`: write its configuration, start it, ask for its programs' states.

The configuration contains no secrets: programs inherit their environment. supervisord ends with
`up`, even if `up` is killed, and then stops its programs in order.
"""

import ctypes
import http.client
import os
import shlex
import signal
import socket
import subprocess
import sys
import threading
import time
import xmlrpc.client
from collections.abc import Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass
from pathlib import Path
from typing import IO, Any
from xml.parsers.expat import ExpatError

from supervisor.xmlrpc import SupervisorTransport

from fleet.base.processes.marked import end_child
from fleet.base.processes.stall_timeout import activity_of
from standalone.base.errors import DeadlineExceeded, SetupFailed
from standalone.base.polling import StallTimeout
from standalone.base.product import PRODUCT

_PR_SET_PDEATHSIG = 1
_POLL_SECONDS = 0.1
_CALL_SECONDS = 10.0
_START_SECONDS = 60.0
# Linux limits a Unix socket's path to 108 bytes with the final zero.
_LONGEST_SOCKET_PATH = 107
_ALREADY_STARTED = 60
_NOT_RUNNING = 70
_TAIL_BYTES = 64 * 1024

_HEAD = """\
[supervisord]
nodaemon=true
silent=true
logfile={logs}/supervisord.log
logfile_maxbytes=1MB
logfile_backups=2
pidfile={run}/supervisord.pid
childlogdir={logs}
directory={checkout}
{user}
[unix_http_server]
file={run}/supervisor.sock
chmod=0600

[rpcinterface:supervisor]
supervisor.rpcinterface_factory = supervisor.rpcinterface:make_main_rpcinterface
"""
_PROGRAM = """
[program:{name}]
command={command}
priority={priority}
autostart={autostart}
autorestart=true
startsecs={start_seconds}
startretries=8
stopwaitsecs={stop_seconds}
killasgroup=true
redirect_stderr=true
stdout_logfile={logs}/{name}.log
stdout_logfile_maxbytes=10MB
stdout_logfile_backups=3
"""


@dataclass(frozen=True)
class Program:
    """A process to keep running. Programs with a higher `priority` start later and stop earlier.

    A program counts as running after `start_seconds`. If it ends earlier, it is started again, each
    time a second later, up to eight times. It gets SIGKILL `stop_seconds` after SIGTERM.
    """

    name: str
    command: tuple[str, ...]
    priority: int
    autostart: bool = True
    start_seconds: int = 2
    stop_seconds: int = 10


@dataclass(frozen=True)
class ProgramState:
    """A program's state in supervisord: STARTING, RUNNING, BACKOFF, STOPPED, FATAL …"""

    name: str
    state: str
    pid: int
    started: int
    """Unix time in seconds."""
    note: str


def render_config(programs: Sequence[Program], *, run_dir: Path, logs_dir: Path, root: bool) -> str:
    """supervisord's configuration for these programs. Pure."""
    places = {"run": _literal(run_dir), "logs": _literal(logs_dir), "checkout": _literal(PRODUCT)}
    parts = [_HEAD.format(**places, user="user=root\n" if root else "")]
    for program in programs:
        values = vars(program) | {"command": _literal(shlex.join(program.command))}
        values["autostart"] = str(program.autostart).lower()
        parts.append(_PROGRAM.format(**places, **values))
    return "".join(parts)


def _literal(value: object) -> str:
    """Escape `value`, so that supervisord expands nothing in it."""
    return str(value).replace("%", "%%")


class Supervisor:
    """A running supervisord; `start` makes one."""

    def __init__(self, process: subprocess.Popen[bytes], run_dir: Path, logs_dir: Path) -> None:
        self.process = process
        self.logs_dir = logs_dir
        self._socket = run_dir / "supervisor.sock"

    def alive(self) -> bool:
        return self.process.poll() is None

    def states(self) -> dict[str, ProgramState]:
        """The state of every program, by name. Raises SetupFailed if supervisord has ended."""
        answer = self._call("getAllProcessInfo")
        return {
            info["name"]: ProgramState(
                name=info["name"],
                state=info["statename"],
                pid=info["pid"],
                started=info["start"],
                note=info["spawnerr"] or info["description"],
            )
            for info in answer
        }

    def start(self, name: str) -> None:
        """Start a program unless it is already running."""
        self._call("startProcess", name, False, allowed=_ALREADY_STARTED)

    def stop(self, name: str, *, timeout: float) -> None:
        """Stop a program and wait for its end. Raises DeadlineExceeded after `timeout` seconds."""
        self._call("stopProcess", name, False, allowed=_NOT_RUNNING)
        deadline = time.monotonic() + timeout
        while self.states()[name].pid:
            if time.monotonic() > deadline:
                raise DeadlineExceeded(f"Waited {timeout:.0f} s for {name} to stop.")
            time.sleep(_POLL_SECONDS)

    def shut_down(self, *, timeout: float) -> None:
        """Stop supervisord with all its programs; kill it after `timeout` seconds."""
        self.process.terminate()
        deadline = time.monotonic() + timeout
        while self.alive() and time.monotonic() < deadline:
            _answers(self._socket)  # wakes it: it notices signals only once a second
            time.sleep(_POLL_SECONDS / 2)
        end_child(self.process, grace=0)

    def log_tail(self, name: str, lines: int = 12) -> str:
        """The end of a program's log."""
        return tail(self.logs_dir / f"{name}.log", lines)

    def _call(self, method: str, *arguments: Any, allowed: int | None = None) -> Any:
        transport = SupervisorTransport(None, None, f"unix://{self._socket}")
        try:
            with xmlrpc.client.ServerProxy("http://localhost", transport=transport) as proxy:
                return getattr(proxy.supervisor, method)(*arguments)
        except xmlrpc.client.Fault as fault:
            if fault.faultCode == allowed:
                return None
            raise SetupFailed(
                f"supervisord refused {method} {arguments}: {fault.faultString}."
            ) from fault
        except (OSError, http.client.HTTPException, xmlrpc.client.Error, ExpatError) as error:
            # A supervisord that is killed may leave half an answer.
            raise SetupFailed(
                "supervisord, which runs Muster's processes, does not answer.",
                remedy=f"Its log is {self.logs_dir / 'supervisord.log'}; start Muster again.",
            ) from error


def start(
    programs: Sequence[Program],
    *,
    run_dir: Path,
    logs_dir: Path,
    environment: Mapping[str, str],
    root: bool,
) -> Supervisor:
    """Start supervisord with its programs and wait until it answers. Raises SetupFailed.

    Call this in the main thread: supervisord ends with the thread that started it.
    """
    _check_socket_path(run_dir / "supervisor.sock")
    config = run_dir / "supervisord.conf"
    config.write_text(render_config(programs, run_dir=run_dir, logs_dir=logs_dir, root=root))
    process = subprocess.Popen(
        [sys.executable, "-m", "runtime.up.supervisord", "--configuration", str(config)],
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        cwd=PRODUCT,
        env=dict(environment),
        # So that Ctrl-C reaches only `up`, which stops everything in order.
        start_new_session=True,
        preexec_fn=_end_with_parent,  # noqa: PLW1509 - no thread of ours holds a lock here
    )
    copying = threading.Thread(
        target=_copy_output, args=(process.stdout, logs_dir / "supervisord.out"), daemon=True
    )
    copying.start()
    supervisor = Supervisor(process, run_dir, logs_dir)
    patience = StallTimeout(lambda: activity_of(process.pid), timeout=_START_SECONDS)
    while not _answers(run_dir / "supervisor.sock"):
        if not supervisor.alive() or patience.is_over():
            supervisor.shut_down(timeout=_CALL_SECONDS)
            copying.join(_CALL_SECONDS)
            raise SetupFailed(
                f"supervisord did not start: {tail(logs_dir / 'supervisord.out', 5)}",
                remedy=f"Its configuration is {config}.",
            )
        time.sleep(_POLL_SECONDS)
    return supervisor


def tail(path: Path, lines: int) -> str:
    """The last lines of a text file; empty if it does not exist."""
    try:
        with path.open("rb") as log:
            # Logs may have 10 MB, and are read several times a second during a start.
            log.seek(max(0, log.seek(0, os.SEEK_END) - _TAIL_BYTES))
            text = log.read().decode(errors="replace")
    except FileNotFoundError:
        return ""
    return "\n".join([line for line in text.splitlines() if line.strip()][-lines:])


def _copy_output(pipe: IO[bytes], path: Path) -> None:
    """supervisord crashes if it cannot write to stderr, so a full disk must not reach it."""
    with suppress(OSError):
        path.write_bytes(b"")
    with pipe:
        for line in pipe:
            with suppress(OSError), path.open("ab") as output:
                output.write(line)


def _end_with_parent() -> None:
    ctypes.CDLL(None).prctl(_PR_SET_PDEATHSIG, signal.SIGTERM)


def _answers(path: Path) -> bool:
    with socket.socket(socket.AF_UNIX) as client:
        client.settimeout(_POLL_SECONDS)
        try:
            client.connect(str(path))
        except OSError:
            return False
    return True


def _check_socket_path(path: Path) -> None:
    if len(str(path).encode()) > _LONGEST_SOCKET_PATH:
        raise SetupFailed(
            f"The path {path.parent.parent} is too long for supervisord's socket.",
            remedy="Choose a shorter path with MUSTER_HOME or --home.",
        )
