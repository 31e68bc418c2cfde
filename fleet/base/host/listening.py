"""Listening sockets of servers, and their URLs."""

import errno
import ipaddress
import socket

from standalone.base.errors import SetupFailed

BACKLOG = 2048

_LOCAL_NAMES = frozenset({"localhost", "localhost.localdomain", "ip6-localhost"})


def http_url(host: str, port: int) -> str:
    """The base URL of a server, with brackets around an IPv6 address."""
    return f"http://[{host}]:{port}" if ":" in host else f"http://{host}:{port}"


def listen(host: str, port: int, *, server: str, setting: str) -> socket.socket:
    """A listening TCP socket. Raises SetupFailed with the address and the settings to change.

    `server` is the server's name in errors. `setting` is the prefix of its settings for host and
    port, such as MUSTER_API.
    """
    family = socket.AF_INET6 if ":" in host else socket.AF_INET
    try:
        return socket.create_server((host, port), family=family, backlog=BACKLOG)
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            raise SetupFailed(
                f"Port {port} on {host} is in use by another program.",
                remedy=f"Stop that program, or choose another port with {setting}_PORT.",
            ) from error
        raise SetupFailed(
            f"The {server} cannot listen on {host} port {port}: {error.strerror or error}.",
            remedy=f"Set {setting}_HOST and {setting}_PORT to another address.",
        ) from error


def is_loopback(host: str) -> bool:
    """Whether `host` is a name or address of loopback. Pure."""
    try:
        return ipaddress.ip_address(host.strip("[]")).is_loopback
    except ValueError:
        return host.lower().rstrip(".") in _LOCAL_NAMES or host.lower().endswith(".localhost")
