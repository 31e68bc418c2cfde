"""SSH port forwarding to a machine's own ports."""

import asyncio
import os
import re
import socket
import tempfile
import time
from asyncio.subprocess import DEVNULL, PIPE
from collections.abc import AsyncIterator, Callable, Coroutine, Iterator, Sequence
from contextlib import ExitStack, asynccontextmanager, contextmanager, suppress
from typing import TYPE_CHECKING, Any, NamedTuple, cast

import psutil

from fleet.base.processes import marked
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import connection_error, ssh_command, unreachable
from standalone.base.errors import InvalidRequest

if TYPE_CHECKING:
    from asyncio import StreamReader

_SPARE_SECONDS = 20
_GRACE_SECONDS = 5.0
_LOOPBACK = "127.0.0.1"
_READY = b"ready"
_FORWARD = re.compile(r"127\.0\.0\.1:\d+:127\.0\.0\.1:\d+")


@asynccontextmanager
async def tunnel(settings: Settings, machine: Machine, *ports: int) -> AsyncIterator[list[int]]:
    """Forward local ports to these remote loopback ports; yield them in the same order.

    Raises Unreachable, HostKeysChanged or VerificationFailed.
    """
    with _reserved([0] * len(ports)) as near:
        async with _opened(settings, machine, near, [f"{_LOOPBACK}:{port}" for port in ports]):
            yield near


class Forward(NamedTuple):
    """A forwarded local port. `closed` waits until the connection ends."""

    port: int
    closed: Callable[[], Coroutine[Any, Any, object]]


@asynccontextmanager
async def forward(
    settings: Settings, machine: Machine, host: str, port: int, local: int | None = None
) -> AsyncIterator[Forward]:
    """Forward a local port, by default a free one, to an address that the machine reaches.

    Raises InvalidRequest if the local port is taken, and the errors of `tunnel`.
    """
    with _reserved([local or 0]) as near:
        async with _opened(settings, machine, near, [f"[{host}]:{port}"]) as process:
            # Reading its output keeps ssh from blocking on messages about refused connections.
            yield Forward(near[0], process.communicate)


@asynccontextmanager
async def _opened(
    settings: Settings, machine: Machine, near: Sequence[int], far: Sequence[str]
) -> AsyncIterator[asyncio.subprocess.Process]:
    # ssh runs the local command once all ports are open, and ends if it cannot open one of them.
    told = ("-o", "PermitLocalCommand=yes", "-o", "LocalCommand=echo ready")
    command = await asyncio.to_thread(_command, settings, machine, near, far, *told)
    process = await asyncio.create_subprocess_exec(
        *command, stdin=DEVNULL, stdout=PIPE, stderr=PIPE
    )
    is_open = False
    try:
        await _until_open(process, settings, machine)
        is_open = True
        yield process
    finally:
        if not is_open and process.returncode is None:
            _stop_proxies(process.pid)
        await _end(process)


async def keep_open(settings: Settings, machine: Machine, *ports: int) -> list[int]:
    """Open a tunnel that outlives this process, until `close_kept` or until the connection is
    lost."""
    far = [f"{_LOOPBACK}:{port}" for port in ports]
    environment = os.environ | {marked.TUNNEL_MARK: str(settings.home)}
    with _reserved([0] * len(ports)) as near, tempfile.TemporaryFile() as said:
        command = await asyncio.to_thread(_command, settings, machine, near, far, "-f")
        # With `-f`, ssh goes on in the background once all ports are open.
        process = await asyncio.create_subprocess_exec(
            *command, stdin=DEVNULL, stdout=DEVNULL, stderr=said, env=environment
        )
        if await process.wait():
            said.seek(0)
            raise connection_error(machine, said.read().decode("utf-8", "replace").strip())
    return near


def kept_open(settings: Settings) -> list[int]:
    """Return the local ports of this Muster home's persistent tunnel; empty without one."""
    for process in marked.marked(marked.TUNNEL_MARK, str(settings.home)):
        with suppress(psutil.Error):
            words = filter(_FORWARD.fullmatch, process.cmdline())
            if ports := [int(each.split(":")[1]) for each in words]:  # else it is ssh's proxy
                return ports
    return []


def close_kept(settings: Settings) -> None:
    """Close the persistent tunnel that `keep_open` opened for this Muster home."""
    left = marked.marked(marked.TUNNEL_MARK, str(settings.home))
    marked.end(left, grace=_GRACE_SECONDS)


def _command(
    settings: Settings, machine: Machine, near: Sequence[int], far: Sequence[str], *options: str
) -> list[str]:
    command = ssh_command(settings, machine)
    forwards = [
        part
        for here, there in zip(near, far, strict=True)
        for part in ("-L", f"{_LOOPBACK}:{here}:{there}")
    ]
    return [
        command[0],
        "-N",
        "-o",
        "ExitOnForwardFailure=yes",
        *options,
        *forwards,
        *command[1:],
    ]


async def _end(process: asyncio.subprocess.Process) -> None:
    """Stop ssh and wait for its exit, even if cancelled, so that the process cannot leak."""
    ended = asyncio.ensure_future(process.wait())
    # OpenSSH ignores SIGTERM for an instant after its local command, at the start of `client_loop`.
    for stop in (process.terminate, process.kill):
        with suppress(ProcessLookupError):
            stop()
        deadline = time.monotonic() + _GRACE_SECONDS
        while not ended.done() and (left := deadline - time.monotonic()) > 0:
            with suppress(asyncio.CancelledError):
                await asyncio.wait([ended], timeout=left)
        if ended.done():
            break
    ended.cancel()  # if it still waits, ssh is dead, and only its proxy keeps a pipe open
    # From Python 3.14, `wait` leaves the pipes open. asyncio has no public way to close them.
    vars(process)["_transport"].close()


def _stop_proxies(pid: int) -> None:
    """While ssh still connects, its ProxyCommand would outlive it and keep its pipes open."""
    with suppress(psutil.Error):
        for child in psutil.Process(pid).children(recursive=True):
            with suppress(psutil.Error):
                child.terminate()


async def _until_open(
    process: asyncio.subprocess.Process, settings: Settings, machine: Machine
) -> None:
    said, errors = cast("StreamReader", process.stdout), cast("StreamReader", process.stderr)
    try:
        async with asyncio.timeout(settings.connect_timeout + _SPARE_SECONDS):
            if (await said.readline()).strip() != _READY:
                told = (await errors.read()).decode("utf-8", "replace")
                await process.wait()
                raise connection_error(machine, told.strip())
    except TimeoutError:
        raise unreachable(machine, "it took too long") from None


@contextmanager
def _reserved(ports: Sequence[int]) -> Iterator[list[int]]:
    """Hold these local ports for ssh, which binds them only after its login; 0 is any free port.

    Linux gives a bound port to nobody who asks for a free one. ssh can still listen on it, because
    both sockets have SO_REUSEADDR and this one does not listen. Raises InvalidRequest.
    """
    with ExitStack() as stack:
        held = [stack.enter_context(socket.socket()) for _ in ports]
        for holder, port in zip(held, ports, strict=True):
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                holder.bind((_LOOPBACK, port))
            except OSError as error:
                cause = os.strerror(error.errno or 0)
                raise InvalidRequest(f"The local port {port} cannot be opened: {cause}.") from None
        yield [holder.getsockname()[1] for holder in held]
