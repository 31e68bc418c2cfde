"""Run untrusted code in bubblewrap, with no network, no host files and hard limits.

The code sees /usr, read-only, and three small folders in memory; it runs as an ordinary user
without capabilities, in its own namespaces, under a seccomp filter. Files go in and come out as
bytes through pipes: nothing of the host is ever mounted writable.
"""

import asyncio
import json
import os
import shutil
import sys
import sysconfig
from collections.abc import Mapping, Sequence
from contextlib import ExitStack
from dataclasses import dataclass, field
from pathlib import Path
from typing import IO

import psutil

from agent_app.errors import ToolFailed
from agent_app.sandbox.seccomp import seccomp_program
from fleet.base.plain_text import one_line
from fleet.base.processes.children import Ended, PipeReader, Stop, run_child, wait_gone
from fleet.base.processes.descriptors import memfd_create
from standalone.base.errors import SetupFailed
from standalone.base.product import PRODUCT

WORK = "/work"
PROGRAM = "/code/program"
_PYTHON = "/usr/bin/python3"
_OWN_PYTHON, _OWN_LIBRARIES = "/muster/python", "/muster/libraries"
_NOBODY = 65_534
_INSIDE_UID = 1000
_READY = b"ready\n"
_MEBIBYTE = 1024 * 1024
_INFO_LIMIT = 4096
_HEAD_LIMIT = 4096
# Of what may come out, the part that is kept for the lines between the files.
_HEADS = 65_536
_GONE_SECONDS = 10.0
_SEARCH_PATH = "/usr/bin:/usr/sbin"


@dataclass(frozen=True)
class Limits:
    """The sandbox's resource limits. Times are in seconds, sizes in bytes.

    `memory` is for one process, `total_memory` for all processes and their files together.
    """

    seconds: float = 20.0
    memory: int = 768 * _MEBIBYTE
    total_memory: int = 1024 * _MEBIBYTE
    processes: int = 48
    open_files: int = 128
    file_size: int = 32 * _MEBIBYTE
    folder_size: int = 64 * _MEBIBYTE
    files: int = 10_000
    output: int = 16_384
    files_out: int = 32 * _MEBIBYTE


@dataclass(frozen=True)
class Execution:
    """A sandbox run: `program` is placed at PROGRAM and `files` in the working directory WORK;
    `outputs` names the files to copy out of WORK afterwards. With `needs_own_python`, Muster's
    Python and its libraries are mounted read-only, for a command from `own_python`.
    """

    command: tuple[str, ...]
    program: bytes
    files: Mapping[str, bytes] = field(default_factory=dict)
    outputs: tuple[str, ...] = ()
    needs_own_python: bool = False


@dataclass(frozen=True)
class Done:
    """A sandbox run's result: its output `files`, and a reason for each `missing` one."""

    ended: Ended
    files: Mapping[str, bytes]
    missing: Mapping[str, str]


async def run_in_sandbox(
    execution: Execution, limits: Limits, *, search_path: str | None = None
) -> Done:
    """Run an execution in the sandbox. All its processes are ended on return or cancellation.

    Raises SetupFailed if bubblewrap, seccomp or user namespaces are unavailable; code never runs
    unsandboxed. `search_path` replaces PATH in the search for bubblewrap.
    """
    bubblewrap = find_bubblewrap(search_path)
    program = seccomp_program()
    files, info = PipeReader(limits.files_out + len(_READY)), PipeReader(_INFO_LIMIT)
    with ExitStack() as stack:
        fds = await asyncio.to_thread(_descriptors, stack, execution, program)
        ends = [await _open_pipe(stack, reader) for reader in (files, info)]
        out, about = (end.fileno() for end in ends)
        command = [
            bubblewrap,
            "--info-fd",
            str(about),
            *sandbox_arguments(execution, limits, fds),
            *_inside(execution, limits, out),
        ]

        def watch(pid: int) -> Stop | None:
            return Stop.OUTPUT if files.heard.flooded else judge(measure(pid), limits)

        try:
            ended = await run_child(
                command,
                timeout=limits.seconds,
                limit=limits.output,
                environment={},
                pass_fds=(*fds.all, out, about),
                user=_NOBODY if os.geteuid() == 0 else None,
                started=lambda _: _close(ends),
                watch=watch,
            )
        finally:
            _close(ends)
            await asyncio.shield(_wait_gone(info))
        await files.closed.wait()
    said = bytes(files.heard.kept)
    if not said.startswith(_READY):
        raise _no_sandbox(ended)
    found, missing = parse_files(said[len(_READY) :], execution.outputs)
    return Done(ended=ended, files=found, missing=missing)


def own_python() -> tuple[str, ...]:
    """The command that starts Muster's Python in the sandbox."""
    variables = {
        "PYTHONHOME": _OWN_PYTHON,
        "PYTHONPATH": f"{WORK}:{_OWN_LIBRARIES}",
        "LD_LIBRARY_PATH": f"{_OWN_PYTHON}/lib",
    }
    program = f"{_OWN_PYTHON}/bin/python{sysconfig.get_python_version()}"
    return (
        "/usr/bin/env",
        *(f"{name}={value}" for name, value in variables.items()),
        program,
        "-S",
    )


def find_bubblewrap(search_path: str | None = None) -> str:
    """The absolute path of bwrap. Raises SetupFailed."""
    found = shutil.which("bwrap", path=search_path)
    if found is None:
        raise SetupFailed(
            "bubblewrap is not installed, and code runs only in its sandbox.",
            remedy="Install it: apt-get install bubblewrap",
        )
    return str(Path(found).resolve())


@dataclass(frozen=True)
class Descriptors:
    """The file descriptors that bubblewrap reads: seccomp filter, program and input files."""

    seccomp: int
    program: int
    files: Mapping[str, int]

    @property
    def all(self) -> tuple[int, ...]:
        return (self.seccomp, self.program, *self.files.values())


def sandbox_arguments(execution: Execution, limits: Limits, fds: Descriptors) -> list[str]:
    """Build the bubblewrap arguments that precede the command. Pure.

    The root and /dev become read-only at the end: bubblewrap's own tmpfs has no size limit.
    /etc/alternatives holds links into /usr, and /usr/local holds the host owner's own files.
    """
    size = ("--size", str(limits.folder_size))
    arguments = [
        "--unshare-all",
        "--unshare-user",
        "--disable-userns",
        "--die-with-parent",
        "--new-session",
        "--clearenv",
        "--cap-drop",
        "ALL",
        "--uid",
        str(_INSIDE_UID),
        "--gid",
        str(_INSIDE_UID),
        "--hostname",
        "sandbox",
        "--ro-bind",
        "/usr",
        "/usr",
        "--size",
        "4096",
        "--tmpfs",
        "/usr/local",
        "--remount-ro",
        "/usr/local",
        "--symlink",
        "usr/bin",
        "/bin",
        "--symlink",
        "usr/sbin",
        "/sbin",
        "--symlink",
        "usr/lib",
        "/lib",
        "--symlink",
        "usr/lib64",
        "/lib64",
        "--ro-bind-try",
        "/etc/alternatives",
        "/etc/alternatives",
        "--proc",
        "/proc",
        "--dev",
        "/dev",
        *size,
        "--tmpfs",
        "/dev/shm",  # noqa: S108 (inside)
        "--remount-ro",
        "/dev",
        *size,
        "--tmpfs",
        "/tmp",  # noqa: S108
        *size,
        "--tmpfs",
        WORK,
        "--perms",
        "0555",
        "--file",
        str(fds.program),
        PROGRAM,
    ]
    if execution.needs_own_python:
        arguments += ["--ro-bind", sys.base_prefix, _OWN_PYTHON]
        arguments += ["--ro-bind", sysconfig.get_path("purelib"), _OWN_LIBRARIES]
    for name in execution.files:
        arguments += ["--perms", "0644", "--file", str(fds.files[name]), f"{WORK}/{name}"]
    environment = {
        "PATH": _SEARCH_PATH,
        "HOME": WORK,
        "TMPDIR": "/tmp",  # noqa: S108
        "LANG": "C.UTF-8",
        "PYTHONPATH": WORK,
        "PYTHONDONTWRITEBYTECODE": "1",
    }
    for name, value in environment.items():
        arguments += ["--setenv", name, value]
    return [
        *arguments,
        "--chdir",
        WORK,
        "--remount-ro",
        "/",
        "--seccomp",
        str(fds.seccomp),
        "--",
    ]


@dataclass(frozen=True)
class Usage:
    """The memory in bytes and the number of files that a sandbox uses."""

    memory: int
    files: int


def judge(usage: Usage, limits: Limits) -> Stop | None:
    """The limit that a sandbox has exceeded, or None. Pure."""
    if usage.memory > limits.total_memory:
        return Stop.MEMORY
    if usage.files > limits.files:
        return Stop.FILES
    return None


def measure(pid: int) -> Usage:
    """The current usage of the sandbox under bubblewrap's process `pid`; zero after it exits."""
    memory = files = 0
    try:
        below = psutil.Process(pid).children(recursive=True)
    except psutil.Error:
        return Usage(0, 0)
    for process in below:
        try:
            memory += process.memory_info().rss
        except psutil.Error:
            continue
    for folder in (WORK, "/tmp", "/dev/shm"):  # noqa: S108 (the sandbox's own)
        try:
            found = os.statvfs(f"/proc/{below[0].pid}/root{folder}")
        except OSError, IndexError:
            continue
        # Until the sandbox stands, its root is the host's, whose folders are no tmpfs of ours.
        if found.f_blocks * found.f_frsize > _OURS_AT_MOST:
            continue
        memory += (found.f_blocks - found.f_bfree) * found.f_frsize
        files += found.f_files - found.f_ffree
    return Usage(memory, files)


_OURS_AT_MOST = 256 * _MEBIBYTE


def parse_files(
    said: bytes, wanted: Sequence[str]
) -> tuple[Mapping[str, bytes], Mapping[str, str]]:
    """Parse the sandbox's output files, with a reason for each requested one that is missing. Pure.

    `said` is untrusted: only requested file names count, each once, and parsing stops at the first
    malformed entry.
    """
    files: dict[str, bytes] = {}
    missing: dict[str, str] = {}
    while said:
        head, _, said = said.partition(b"\n")
        try:
            entry = json.loads(head[:_HEAD_LIMIT].decode())
            name, size, why = entry["name"], entry.get("size"), entry.get("why")
        except ValueError, KeyError, TypeError, AttributeError, RecursionError:
            break
        if not isinstance(name, str) or name not in wanted or name in files:
            break
        if type(size) is not int:
            missing[name] = one_line(str(why), 80)
            continue
        if not 0 <= size <= len(said):
            break
        files[name], said = said[:size], said[size:]
    for name in wanted:
        if name not in files:
            missing.setdefault(name, "it did not come out whole")
    return files, missing


def _inside(execution: Execution, limits: Limits, descriptor: int) -> list[str]:
    """The command inside the sandbox: set hard resource limits, then start our wrapper script."""
    bounds = {
        "as": limits.memory,
        "cpu": max(1, int(limits.seconds)),
        "nproc": limits.processes,
        "fsize": limits.file_size,
        "nofile": limits.open_files,
        "core": 0,
        "memlock": 0,
        "msgqueue": 0,
    }
    wish = {
        "command": execution.command,
        "outputs": execution.outputs,
        "descriptor": descriptor,
        "total_limit": limits.files_out - _HEADS,
    }
    source = (PRODUCT / "standalone/sandbox/inside.py").read_text(encoding="utf-8")
    return [
        "/usr/bin/prlimit",
        *(f"--{name}={value}:{value}" for name, value in bounds.items()),
        "/usr/bin/nice",
        "-n",
        "10",
        _PYTHON,
        "-I",
        "-S",
        "-c",
        source,
        json.dumps(wish),
    ]


async def _open_pipe(stack: ExitStack, reader: PipeReader) -> IO[bytes]:
    """Connect `reader` to a new pipe and return the write end, which the exit stack closes."""
    receiving, sending = os.pipe()
    mine = stack.enter_context(os.fdopen(sending, "wb", buffering=0))
    await reader.listen(os.fdopen(receiving, "rb", buffering=0))
    stack.callback(reader.stop)
    return mine


def _close(ends: Sequence[IO[bytes]]) -> None:
    for end in ends:
        end.close()


async def _wait_gone(info: PipeReader) -> None:
    """Wait for the exit of the sandbox's init process, whose pid bubblewrap reported on `info`."""
    await info.closed.wait()
    try:
        first = json.loads(info.heard.kept)["child-pid"]
    except ValueError, KeyError:
        return
    if not await wait_gone(first, timeout=_GONE_SECONDS):
        raise ToolFailed(
            f"The sandbox is still running {_GONE_SECONDS:g} s after it was killed (pid {first}).",
            remedy=f"/proc/{first}/stack shows where the process is blocked.",
        )


def _descriptors(stack: ExitStack, execution: Execution, program: bytes) -> Descriptors:
    def hold(data: bytes) -> int:
        descriptor = memfd_create("muster")
        file = stack.enter_context(os.fdopen(descriptor, "r+b", buffering=0))
        file.write(data)
        file.seek(0)
        return descriptor

    return Descriptors(
        seccomp=hold(program),
        program=hold(execution.program),
        files={name: hold(data) for name, data in execution.files.items()},
    )


def _no_sandbox(ended: Ended) -> SetupFailed:
    words = one_line(ended.stderr.decode("utf-8", "replace")) or f"exit code {ended.exit_code}"
    return SetupFailed(
        f"The sandbox could not be made, so nothing was run: {words}",
        remedy="Code needs bubblewrap 0.8 or later, /usr/bin/python3, and user namespaces for "
        "ordinary users (sysctl kernel.unprivileged_userns_clone=1, user.max_user_namespaces>0; on "
        "Ubuntu also kernel.apparmor_restrict_unprivileged_userns=0). In a container it "
        "also needs a writable /proc/sys.",
    )
