"""Open sockets inside Linux network namespaces that `ip netns` created.

A socket stays in the namespace in which it was opened. So a process on the host can listen and
connect inside a namespace without a route between the two. Entering a namespace requires
CAP_SYS_ADMIN.

Entries of the setting `api_namespace_binds` have the form `<netns-name>=<host>:<port>`, for example
`muster-1a2b3c4d=10.213.0.1:8100`. Put an IPv6 address in square brackets.
"""

import hashlib
import ipaddress
import os
import re
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path

from standalone.base.errors import SetupFailed

NETNS_DIR = Path("/run/netns")
_NAME = re.compile(r"[A-Za-z0-9][A-Za-z0-9_.-]{0,127}")
_BACKLOG = 2048
_HIGHEST_PORT = 65_535


@dataclass(frozen=True)
class NamespaceBind:
    """An address to listen on inside a named network namespace."""

    netns: str
    host: str
    port: int


def parse_namespace_bind(entry: str) -> NamespaceBind:
    """Parse one entry of `api_namespace_binds`. Raises SetupFailed if it is invalid."""
    netns, equals, address = entry.partition("=")
    host, colon, port = address.rpartition(":")
    host = host[1:-1] if host.startswith("[") and host.endswith("]") else host
    if not (equals and colon and _NAME.fullmatch(netns) and _is_address(host) and _is_port(port)):
        raise SetupFailed(
            f"{entry!r} in api_namespace_binds is invalid.",
            remedy="Use <netns-name>=<address>:<port>, such as lab=10.213.0.1:8100.",
        )
    return NamespaceBind(netns, host, int(port))


def lab_namespace(home: Path) -> str:
    """The name of the namespace that this home's laboratory has, if there is one."""
    return f"muster-{hashlib.sha256(str(home).encode()).hexdigest()[:8]}"


def namespace_path(netns: str) -> Path:
    """The file that represents a named network namespace."""
    return NETNS_DIR / netns


def run_in_namespace[T](netns: str, action: Callable[[], T]) -> T:
    """Call `action` in a short-lived thread inside the namespace and return its result.

    The calling thread stays in its own namespace. Raises SetupFailed if the namespace does not
    exist or cannot be entered, and whatever `action` raises.
    """

    def enter_and_act() -> T:
        _enter(netns)
        return action()

    with ThreadPoolExecutor(1, thread_name_prefix=f"netns-{netns}") as thread:
        return thread.submit(enter_and_act).result()


def open_listening_socket(netns: str, host: str, port: int) -> socket.socket:
    """A TCP socket that listens on host:port inside the namespace.

    Raises SetupFailed when the namespace cannot be entered or the address is taken.
    """

    def listen() -> socket.socket:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        return socket.create_server((host, port), family=family, backlog=_BACKLOG)

    return _open_in(netns, listen, f"{host} port {port}")


def open_datagram_socket(netns: str, host: str, port: int) -> socket.socket:
    """A UDP socket on host:port inside the namespace.

    Raises SetupFailed when the namespace cannot be entered or the address is taken.
    """

    def listen() -> socket.socket:
        family = socket.AF_INET6 if ":" in host else socket.AF_INET
        opened = socket.socket(family, socket.SOCK_DGRAM)
        try:
            opened.bind((host, port))
        except OSError:
            opened.close()
            raise
        return opened

    return _open_in(netns, listen, f"{host} UDP port {port}")


def _open_in(netns: str, listen: Callable[[], socket.socket], where: str) -> socket.socket:
    try:
        return run_in_namespace(netns, listen)
    except OSError as error:
        raise SetupFailed(
            f"Nothing can listen on {where} in the namespace {netns}: {error}.",
            remedy="Another process may hold the port, or the laboratory's network is down.",
        ) from error


def connect(netns: str, host: str, port: int, *, timeout: float) -> socket.socket:
    """A TCP connection from inside the namespace. The socket keeps `timeout`, in seconds.

    Raises SetupFailed if the namespace cannot be entered, and OSError if the connection fails.
    """
    return run_in_namespace(netns, lambda: socket.create_connection((host, port), timeout))


def _enter(netns: str) -> None:
    """Move the calling thread into the namespace for good; the thread must not be reused."""
    try:
        descriptor = os.open(namespace_path(netns), os.O_RDONLY | os.O_CLOEXEC)
    except OSError as error:
        raise SetupFailed(
            f"The network namespace {netns} cannot be opened: {error.strerror}.",
            remedy="`ip netns list` shows the namespaces of this host.",
        ) from error
    try:
        os.setns(descriptor, os.CLONE_NEWNET)
    except OSError as error:
        raise SetupFailed(
            f"The network namespace {netns} cannot be entered: {error.strerror}.",
            remedy="Run this as root.",
        ) from error
    finally:
        os.close(descriptor)


def _is_address(host: str) -> bool:
    try:
        ipaddress.ip_address(host)
    except ValueError:
        return False
    return True


def _is_port(text: str) -> bool:
    return text.isascii() and text.isdigit() and 1 <= int(text[:6]) <= _HIGHEST_PORT
