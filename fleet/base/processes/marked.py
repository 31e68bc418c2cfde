"""Find and stop processes that Muster started, mostly by a variable in their environment.

The variable survives fork and exec, and no other program sets it. So Muster can stop exactly those
processes that a crash left running.
"""

import os
import signal
import subprocess
import time
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

import psutil

MACHINE_MARK = "MUSTER_MARK_MACHINES"
RUN_MARK = "MUSTER_MARK_FLOW_RUN"
# One flow run may run several playbooks at once.
PLAYBOOK_MARK = "MUSTER_MARK_PLAYBOOK"
# Set by Prefect's process worker in the environment of every flow run's process.
PREFECT_RUN_MARK = "PREFECT__FLOW_RUN_ID"
HOME_MARK = "MUSTER_MARK_HOME"
# On a connection to the cluster that `muster env` leaves open, for this home.
TUNNEL_MARK = "MUSTER_MARK_TUNNEL"
_POLL_SECONDS = 0.02


def marked(name: str, value: str) -> list[psutil.Process]:
    """The live processes with `name=value` in their environment, except this one."""
    return [process for process, found in _values(name) if found == value]


def marked_with_machine(*machine_ids: str) -> list[psutil.Process]:
    """The live processes that work on one of these machines."""
    wanted = set(machine_ids)
    return [p for p, found in _values(MACHINE_MARK) if not wanted.isdisjoint(found.split(","))]


def with_argument(start: str) -> list[psutil.Process]:
    """The live processes whose command line starts with `start`."""
    return [p for p, command in _commands() if command and command[0].startswith(start)]


def with_words(*words: str) -> list[psutil.Process]:
    """The live processes with these consecutive arguments."""
    return [
        process
        for process, command in _commands()
        if any(tuple(command[at : at + len(words)]) == words for at in range(len(command)))
    ]


def end(processes: list[psutil.Process], *, grace: float, at_once: bool = False) -> int:
    """Terminate processes, and kill those that are still alive after `grace` seconds. `at_once`
    kills them immediately, so that they cannot report their own termination.

    Returns the number of processes, after they have ended.
    """
    for process in processes:
        _signal(process, kill=at_once)
    for process in _wait(processes, grace):
        _signal(process, kill=True)
    _wait(processes, grace)
    return len(processes)


def end_child(child: subprocess.Popen[bytes], *, grace: float) -> None:
    """Terminate a child of this process, kill it after `grace` seconds, and collect its status."""
    child.terminate()
    with suppress(subprocess.TimeoutExpired):
        child.wait(grace)
    child.kill()
    child.wait()


def _wait(processes: list[psutil.Process], seconds: float) -> list[psutil.Process]:
    """Wait until the processes have ended; returns those still alive after `seconds`."""
    deadline = time.monotonic() + seconds
    while (alive := [p for p in processes if lives(p)]) and time.monotonic() < deadline:
        time.sleep(_POLL_SECONDS)
    return alive


def lives(process: psutil.Process) -> bool:
    """Whether the process is running. A zombie is not: it holds no lock and does no work."""
    try:
        return process.is_running() and process.status() != psutil.STATUS_ZOMBIE
    except psutil.NoSuchProcess:
        return False


def _signal(process: psutil.Process, *, kill: bool) -> None:
    with suppress(psutil.NoSuchProcess):
        process.send_signal(signal.SIGKILL if kill else signal.SIGTERM)


def _commands() -> Iterator[tuple[psutil.Process, list[str]]]:
    for process in psutil.process_iter():
        with suppress(psutil.Error, OSError):
            yield process, process.cmdline()


def _values(name: str) -> Iterator[tuple[psutil.Process, str]]:
    """The other processes with this variable, and its value. psutil is too slow to ask for all."""
    for pid in psutil.pids():
        with suppress(psutil.Error, OSError), open(f"/proc/{pid}/environ", "rb", 0) as file:
            if pid != os.getpid() and name.encode() in file.read():
                process = psutil.Process(pid)
                if (value := process.environ().get(name)) is not None:
                    yield process, value


def end_leftovers(home: Path, grace: float = 8.0) -> int:
    """Stop the processes that an earlier Muster has left in this home; return how many."""
    left = marked(HOME_MARK, str(home))
    return end(left, grace=grace) if left else 0
