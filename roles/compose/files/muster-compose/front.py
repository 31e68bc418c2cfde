"""Serve https://NAME.local with the machine's nginx.

The files are in /run, so a machine that returns from the dead claims no name.
"""

import http.client
import re
import socket
import ssl
import time
from contextlib import suppress
from ipaddress import ip_address, ip_network
from threading import Thread
from typing import NamedTuple

import gate
import proxy
from ports import RUN

PROXY_RANGE = ip_network("172.16.0.0/12")
_HTTPS = 443
WEB_PORTS = (80, 443, 3000, 8000, 8080)
_ANSWER_SECONDS = 30
_PROBE_SECONDS = 60
# nginx reloads in the background, and a backup pauses the containers.
_FORGIVEN_MISSES = 2
_STARTING = ("starting", "is starting")


class Route(NamedTuple):
    """From the machine's `address` to a container. Unless `is_chosen`, the port is a guess.

    A closed application has a `key`.
    """

    address: str
    host: str
    port: int
    certificate: bytes
    started: str
    is_chosen: bool = False
    key: str = ""


class Site:
    """Serves the name, and asks it for a page as a browser would."""

    def __init__(self, name: str) -> None:
        self._name, self._url = name, f"https://{name}.local"
        self._route: Route | None = None
        self._prober, self._due, self._misses, self._has_answered = Thread(), 0.0, 0, False
        self._health = _STARTING

    def check(self, route: Route) -> tuple[str, str]:
        """The web container's health and problem, as far as the name shows them. Raises Failed."""
        if route != self._route:
            try:
                serve(self._name, route.host, route.port, route.certificate, route.key)
            except OSError:
                return "starting", f"does not listen on port {route.port}"
            if not self._route or route.started != self._route.started:
                self._health = _STARTING
            self._route, self._due, self._misses = route, 0.0, 0
        if not self._prober.is_alive() and time.monotonic() >= self._due:
            self._prober = Thread(target=self._probe, args=[route], daemon=True)
            self._prober.start()
            self._prober.join(0.25)
        return self._health

    def _probe(self, route: Route) -> None:
        status = _status(self._name, route)
        is_answer = status not in {None, http.client.BAD_GATEWAY, http.client.GATEWAY_TIMEOUT}
        self._has_answered |= is_answer
        self._misses = 0 if is_answer else self._misses + 1
        is_guess = not (self._has_answered or route.is_chosen or route.port in WEB_PORTS)
        advice = (
            "; the label muster.web_port chooses another port, or none with 0" if is_guess else ""
        )
        if is_answer:
            self._health = "healthy", ""
        elif self._misses > _FORGIVEN_MISSES:
            if is_guess and status == http.client.BAD_GATEWAY and _is_open(route):
                self._health = "healthy", f"does not speak HTTP on port {route.port}{advice}"
            elif self._health[0] == "starting":  # its own proxy may be up long before it
                self._health = "starting", f"does not answer at {self._url} yet{advice}"
            else:
                self._health = "unhealthy", f"does not answer at {self._url}{advice}"
        self._due = time.monotonic() + min(self._misses / 2 or _PROBE_SECONDS, _PROBE_SECONDS)


def _status(name: str, route: Route) -> int | None:
    """The status of the name's first page; None if this site is not the one that answers."""
    host = f"{name}.local"
    with (
        suppress(OSError),
        socket.create_connection((route.address, _HTTPS), _ANSWER_SECONDS) as plain,
        _context().wrap_socket(plain, server_hostname=host) as connection,
    ):
        shown = ssl.DER_cert_to_PEM_cert(connection.getpeercert(binary_form=True) or b"")
        if shown.encode() in route.certificate:
            headers = f"Host: {host}\r\nUser-Agent: muster\r\nConnection: close"
            if route.key:
                headers += f"\r\nCookie: {gate.COOKIE}={route.key}"
            connection.sendall(f"HEAD / HTTP/1.1\r\n{headers}\r\n\r\n".encode())
            # nginx passes another protocol's reply on as it is.
            found = re.match(rb"HTTP/1\.\d (\d{3})", connection.recv(1024))
            return int(found[1]) if found else http.client.BAD_GATEWAY
    return None


def speaks_http(name: str, host: str, port: int, seconds: float) -> bool | None:
    """Whether a container's port answers a request, with or without TLS; None if closed or mute."""
    headers = f"Host: {name}.local\r\nUser-Agent: muster\r\nConnection: close"
    with suppress(OSError):
        is_tls = _scheme(host, port) == "https"
        with (
            socket.create_connection((host, port), seconds) as plain,
            _context().wrap_socket(plain) if is_tls else plain as connection,
        ):
            with suppress(ConnectionError):
                connection.sendall(f"HEAD / HTTP/1.1\r\n{headers}\r\n\r\n".encode())
                return connection.recv(1024).startswith(b"HTTP/1.")
            return False
    return None


def _is_open(route: Route) -> bool:
    with suppress(OSError), socket.create_connection((route.host, route.port), 2):
        return True
    return False


def announce(name: str, address: str) -> None:
    """The unit muster-job-names reads this file."""
    if not (file := RUN / f"{name}.address").exists() or file.read_text() != address:
        file.write_text(address)


def serve(name: str, host: str, port: int, certificate: bytes, key: str = "") -> None:
    """Forward to a container's port. Raises OSError while it is closed, or Failed."""
    scheme = _scheme(host, port)
    source = _source(name, scheme, host, port)
    proxy.serve(name, f"{scheme}://{host}:{port}", source, certificate, key)


def withdraw(name: str) -> None:
    (RUN / f"{name}.address").unlink(missing_ok=True)
    proxy.withdraw(name)


def _source(name: str, scheme: str, host: str, port: int) -> str:
    """The address that nginx must connect from to be within PROXY_RANGE, if it needs one.

    It does without if only that works: on an internal network, or where only 127.0.0.1 is trusted.
    """

    def welcome(source: str) -> int:
        """0 without a connection, 1 for a refused request, or else 2."""
        headers, level = f"Host: {name}.local\r\nX-Forwarded-For: 192.0.2.1", 0
        with suppress(OSError), socket.create_connection((host, port), 2, (source, 0)) as plain:
            level = 2
            with _context().wrap_socket(plain) if scheme == "https" else plain as connection:
                connection.sendall(f"HEAD / HTTP/1.1\r\n{headers}\r\n\r\n".encode())
                level -= bool(re.match(rb"HTTP/1\.\d 40[03]", connection.recv(1024)))
        return level

    if ip_address(host) in PROXY_RANGE or not proxy.add_address():
        return ""
    return max(proxy.ADDRESS, "", key=welcome)


def _context() -> ssl.SSLContext:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    return context


def _scheme(host: str, port: int) -> str:
    with socket.create_connection((host, port), 2) as connection:
        try:
            _context().wrap_socket(connection).close()
        except OSError:
            return "http"
    return "https"
