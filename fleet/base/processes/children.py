"""Run child processes with time and output limits, and kill their descendants with them."""

import asyncio
import contextlib
import os
import re
import signal
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field
from enum import StrEnum
from typing import IO, Any, cast

from fleet.base.processes.async_tasks import cancel_all, wait_at_most
from fleet.base.processes.descriptors import pidfd_open
from standalone.base import progress

# A child that says this much more than is kept is not worth the reading.
_FLOOD_FACTOR = 64
_WATCH_SECONDS = 0.1
_GRACE_SECONDS = 2.0
_STDOUT, _STDERR = 1, 2
_PROGRESS = re.compile(rf"^{progress.PREFIX}(.*)\n?".encode(), re.MULTILINE)
_LONGEST_LINE = 65_536


class Stop(StrEnum):
    """Why a child was killed."""

    TIME = "it ran longer than it may"
    OUTPUT = "it wrote more than it may"
    MEMORY = "it used more memory than it may"
    FILES = "it made more files than it may"


@dataclass(frozen=True)
class Ended:
    """A child process's result. `cut` means that `stdout` or `stderr` was truncated to the limit.
    `exit_code` is the negative signal number if a signal killed the child.
    """

    exit_code: int
    stdout: bytes
    stderr: bytes
    cut: bool
    stopped: Stop | None
    seconds: float


@dataclass
class Capped:
    """Collects the first `limit` bytes of a stream, and counts its total size.

    The stream counts as flooded once the total exceeds `flood_limit`.
    """

    limit: int
    flood_limit: int
    kept: bytearray = field(default_factory=bytearray)
    total: int = 0

    def take(self, piece: bytes) -> None:
        self.total += len(piece)
        self.kept += piece[: max(0, self.limit - len(self.kept))]

    @property
    def cut(self) -> bool:
        return self.total > self.limit

    @property
    def flooded(self) -> bool:
        return self.total > self.flood_limit


class _Child(asyncio.SubprocessProtocol):
    """Collects a child's output and exit status. Stops reading at the flood limit."""

    def __init__(self, limit: int) -> None:
        self._line = b""
        self.streams = {fd: Capped(limit, limit * _FLOOD_FACTOR) for fd in (_STDOUT, _STDERR)}
        self.exited = asyncio.Event()
        self.flooded = asyncio.Event()
        self.silent = asyncio.Event()
        self._transport: asyncio.SubprocessTransport | None = None

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        # No isinstance checks: uvloop's transports do not inherit from asyncio's.
        self._transport = cast("asyncio.SubprocessTransport", transport)

    def pipe_data_received(self, fd: int, data: bytes) -> None:
        self.streams[fd].take(data)
        progress.report()
        if fd == _STDERR:
            *lines, rest = (self._line + data).split(b"\n")
            self._line = rest[:_LONGEST_LINE]
            for line in lines:
                if shown := _PROGRESS.match(line):  # a terminal shows what follows the last \r
                    progress.report(shown[1].rstrip().rpartition(b"\r")[2].decode(errors="replace"))
        if self.streams[fd].flooded and self._transport is not None:
            if pipe := self._transport.get_pipe_transport(fd):
                cast("asyncio.ReadTransport", pipe).pause_reading()
            self.flooded.set()

    def process_exited(self) -> None:
        self.exited.set()

    def connection_lost(self, exc: Exception | None) -> None:
        del exc
        self.silent.set()


async def run_child(
    command: Sequence[str],
    *,
    timeout: float,
    limit: int,
    stdin: bytes | None = None,
    keep_stdin: bool = False,
    pass_fds: Sequence[int] = (),
    environment: Mapping[str, str] | None = None,
    user: int | None = None,
    started: Callable[[int], None] = lambda _: None,
    watch: Callable[[int], Stop | None] | None = None,
) -> Ended:
    """Run `command` in a new session and wait up to `timeout` seconds for it to exit.

    The child's stdin is empty, or `stdin`; `keep_stdin` leaves it open until the child exits. At
    most `limit` bytes of each stream are kept. `started` is called with the child's pid. `watch` is
    polled with the pid in a thread, ten times a second, and may return a reason to kill the child.
    Cancellation also kills the child. Raises FileNotFoundError if there is no such program.
    """
    began = time.monotonic()
    identity: dict[str, Any] = {}
    if user is not None:
        identity = {"user": user, "group": user, "extra_groups": []}
    transport, child = await asyncio.get_running_loop().subprocess_exec(
        lambda: _Child(limit),
        *command,
        stdin=subprocess.DEVNULL if stdin is None and not keep_stdin else subprocess.PIPE,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        cwd="/",
        env=None if environment is None else dict(environment),
        start_new_session=True,
        pass_fds=tuple(pass_fds),
        **identity,
    )
    try:
        started(transport.get_pid())
        if stdin is not None:
            _feed(transport, stdin)
        stopped = await _supervise(transport.get_pid(), child, timeout, watch)
    finally:
        await _end(transport, child)
    code = transport.get_returncode()
    streams = child.streams
    return Ended(
        exit_code=-signal.SIGKILL if code is None else code,
        stdout=bytes(streams[_STDOUT].kept),
        stderr=_PROGRESS.sub(b"", bytes(streams[_STDERR].kept)),
        cut=any(stream.cut for stream in streams.values()),
        stopped=stopped,
        seconds=time.monotonic() - began,
    )


async def _supervise(
    pid: int, child: _Child, timeout: float, watch: Callable[[int], Stop | None] | None
) -> Stop | None:
    """Wait until the child exits, floods its output, is stopped by `watch`, or times out."""
    exited = asyncio.create_task(child.exited.wait())
    flooded = asyncio.create_task(child.flooded.wait())
    tasks: list[asyncio.Task[Any]] = [exited, flooded]
    watcher = None if watch is None else asyncio.create_task(_watch(pid, watch))
    if watcher is not None:
        tasks.append(watcher)
    try:
        await asyncio.wait(tasks, timeout=timeout, return_when=asyncio.FIRST_COMPLETED)
        if child.exited.is_set():
            # What it wrote is still in the pipes, which another process may keep open.
            await wait_at_most(child.silent, _GRACE_SECONDS)
            return None
        if watcher is not None and watcher.done():
            return watcher.result()
        return Stop.OUTPUT if child.flooded.is_set() else Stop.TIME
    finally:
        await cancel_all(*tasks)


async def _watch(pid: int, watch: Callable[[int], Stop | None]) -> Stop:
    while True:
        if (reason := await asyncio.to_thread(watch, pid)) is not None:
            return reason
        await asyncio.sleep(_WATCH_SECONDS)


def _feed(transport: asyncio.SubprocessTransport, stdin: bytes) -> None:
    pipe = cast("asyncio.WriteTransport", transport.get_pipe_transport(0))
    pipe.write(stdin)
    pipe.write_eof()


async def _end(transport: asyncio.SubprocessTransport, child: _Child) -> None:
    """Kill the child's process group unless the child has exited, and wait for its exit."""
    if not child.exited.is_set():
        with contextlib.suppress(ProcessLookupError):
            os.killpg(transport.get_pid(), signal.SIGKILL)
    try:
        await asyncio.shield(child.exited.wait())
    finally:
        # Earlier, it would reap the child behind the event loop's back.
        transport.close()


class PipeReader(asyncio.Protocol):
    """Reads a pipe and keeps its first bytes. `closed` is set once every writer has closed it, or
    after more than `limit` bytes.
    """

    def __init__(self, limit: int) -> None:
        self.heard = Capped(limit, limit)
        self.closed = asyncio.Event()
        self._transport: asyncio.ReadTransport | None = None

    async def listen(self, pipe: IO[bytes]) -> None:
        """Start reading the pipe. `stop` stops reading and closes it."""
        loop = asyncio.get_running_loop()
        self._transport, _ = await loop.connect_read_pipe(lambda: self, pipe)

    def stop(self) -> None:
        if self._transport is not None:
            self._transport.close()

    def data_received(self, data: bytes) -> None:
        self.heard.take(data)
        if self.heard.flooded and self._transport is not None:
            self._transport.pause_reading()
            self.closed.set()

    def connection_lost(self, exc: Exception | None) -> None:
        del exc
        self.closed.set()


async def wait_gone(pid: int, *, timeout: float) -> bool:
    """Wait for process `pid` to exit, with its PID namespace if it is the init.

    Returns False if it is still running after `timeout` seconds.
    """
    try:
        descriptor = pidfd_open(pid)
    except ProcessLookupError:
        return True
    gone = asyncio.Event()
    loop = asyncio.get_running_loop()
    loop.add_reader(descriptor, gone.set)
    try:
        await wait_at_most(gone, timeout)
    finally:
        loop.remove_reader(descriptor)
        os.close(descriptor)
    return gone.is_set()
