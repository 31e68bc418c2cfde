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
from typing import Any, NamedTuple, cast

import psutil

from fleet.base.processes import marked
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from fleet.machines.ssh_options import connection_error, ssh_command, unreachable
from standalone.base.errors import InvalidRequest

_SPARE_SECONDS = 20
_GRACE_SECONDS = 5.0
_LOOPBACK = "127.0.0.1"
_READY = b"ready\n"
_STDOUT = 1
_FORWARD = re.compile(r"127\.0\.0\.1:\d+:127\.0\.0\.1:\d+")


@asynccontextmanager
async def tunnel(settings: Settings, machine: Machine, *ports: int) -> AsyncIterator[list[int]]:
    """Forward local ports to these remote loopback ports; yield them in the same order.

    Raises Unreachable, HostKeysChanged or VerificationFailed.
    """
    with _reserved([0] * len(ports)) as near:
        async with _opened(settings, machine, _on_loopback(near, ports)):
            yield near


class Forward(NamedTuple):
    """A forwarded local port. `closed` waits until the connection ends."""

    port: int
    closed: Callable[[], Coroutine[Any, Any, object]]


@asynccontextmanager
async def forward(
    settings: Settings,
    machine: Machine,
    host: str,
    port: int,
    local: int | None = None,
    *,
    at: str = _LOOPBACK,
) -> AsyncIterator[Forward]:
    """Forward a local port, by default a free one, to an address that the machine reaches.

    The port is open only `at` this address.
    Raises InvalidRequest if the local port is taken, and the errors of `tunnel`.
    """
    with _reserved([local or 0], at) as near:
        async with _opened(settings, machine, [f"{at}:{near[0]}:[{host}]:{port}"]) as ssh:
            yield Forward(near[0], ssh.exited.wait)


class _Ssh(asyncio.SubprocessProtocol):
    """Follows ssh. Once the ports are open, its messages about refused connections are dropped."""

    transport: asyncio.SubprocessTransport

    def __init__(self) -> None:
        self.output = b""
        self.errors = b""
        self.open_or_failed = asyncio.Event()
        self.exited = asyncio.Event()

    @property
    def is_open(self) -> bool:
        return _READY in self.output

    def connection_made(self, transport: asyncio.BaseTransport) -> None:
        self.transport = cast("asyncio.SubprocessTransport", transport)

    def pipe_data_received(self, fd: int, data: bytes) -> None:
        if fd == _STDOUT:
            self.output += data
        elif not self.is_open:
            self.errors += data
        if self.is_open:
            self.open_or_failed.set()

    def process_exited(self) -> None:
        self.exited.set()

    def connection_lost(self, exc: Exception | None) -> None:  # noqa: ARG002
        self.open_or_failed.set()  # ssh has exited, and its last message is read


@asynccontextmanager
async def _opened(
    settings: Settings, machine: Machine, forwards: Sequence[str]
) -> AsyncIterator[_Ssh]:
    # ssh runs the local command once all ports are open, and ends if it cannot open one of them.
    told = ("-o", "PermitLocalCommand=yes", "-o", "LocalCommand=echo ready")
    command = await asyncio.to_thread(_command, settings, machine, forwards, *told)
    _, ssh = await asyncio.get_running_loop().subprocess_exec(
        _Ssh, *command, stdin=DEVNULL, stdout=PIPE, stderr=PIPE
    )
    try:
        await _until_open(ssh, settings, machine)
        yield ssh
    finally:
        if not (ssh.is_open or ssh.exited.is_set()):
            _stop_proxies(ssh.transport.get_pid())
        await _end(ssh)


async def keep_open(settings: Settings, machine: Machine, *ports: int) -> list[int]:
    """Open a tunnel that outlives this process, until `close_kept` or until the connection is
    lost."""
    environment = os.environ | {marked.TUNNEL_MARK: str(settings.home)}
    with _reserved([0] * len(ports)) as near, tempfile.TemporaryFile() as said:
        forwards = _on_loopback(near, ports)
        command = await asyncio.to_thread(_command, settings, machine, forwards, "-f")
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


def _on_loopback(near: Sequence[int], far: Sequence[int]) -> list[str]:
    pairs = zip(near, far, strict=True)
    return [f"{_LOOPBACK}:{here}:{_LOOPBACK}:{there}" for here, there in pairs]


def _command(
    settings: Settings, machine: Machine, forwards: Sequence[str], *options: str
) -> list[str]:
    command = ssh_command(settings, machine)
    return [
        command[0],
        "-N",
        "-o",
        "ExitOnForwardFailure=yes",
        *options,
        *(part for each in forwards for part in ("-L", each)),
        *command[1:],
    ]


async def _end(ssh: _Ssh) -> None:
    """Stop ssh and wait for its exit, even if cancelled, so that the process cannot leak."""
    ended = asyncio.ensure_future(ssh.exited.wait())
    # OpenSSH ignores SIGTERM for an instant after its local command, at the start of `client_loop`.
    for stop in (ssh.transport.terminate, ssh.transport.kill):
        with suppress(ProcessLookupError):
            stop()
        deadline = time.monotonic() + _GRACE_SECONDS
        while not ended.done() and (left := deadline - time.monotonic()) > 0:
            with suppress(asyncio.CancelledError):
                await asyncio.wait([ended], timeout=left)
        if ended.done():
            break
    ended.cancel()
    ssh.transport.close()  # its proxy may keep a pipe open


def _stop_proxies(pid: int) -> None:
    """While ssh still connects, its ProxyCommand would outlive it and keep its pipes open."""
    with suppress(psutil.Error):
        for child in psutil.Process(pid).children(recursive=True):
            with suppress(psutil.Error):
                child.terminate()


async def _until_open(ssh: _Ssh, settings: Settings, machine: Machine) -> None:
    try:
        async with asyncio.timeout(settings.connect_timeout + _SPARE_SECONDS):
            await ssh.open_or_failed.wait()
    except TimeoutError:
        raise unreachable(machine, "it took too long") from None
    if not ssh.is_open:
        raise connection_error(machine, ssh.errors.decode("utf-8", "replace").strip())


@contextmanager
def _reserved(ports: Sequence[int], at: str = _LOOPBACK) -> Iterator[list[int]]:
    """Hold these local ports for ssh, which binds them only after its login; 0 is any free port.

    Linux gives a bound port to nobody who asks for a free one. ssh can still listen on it, because
    both sockets have SO_REUSEADDR and this one does not listen. Raises InvalidRequest.
    """
    with ExitStack() as stack:
        held = [stack.enter_context(socket.socket()) for _ in ports]
        for holder, port in zip(held, ports, strict=True):
            holder.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)
            try:
                holder.bind((at, port))
            except OSError as error:
                cause = os.strerror(error.errno or 0)
                raise InvalidRequest(f"The local port {port} cannot be opened: {cause}.") from None
        yield [holder.getsockname()[1] for holder in held]
