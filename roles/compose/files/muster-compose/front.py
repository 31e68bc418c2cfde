"""Serve https://NAME.local with the machine's nginx.

The files are in /run, so a machine that returns from the dead claims no name.
"""

import http.client
import re
import socket
import ssl
import subprocess
import time
from contextlib import suppress
from pathlib import Path
from threading import Thread
from typing import NamedTuple

from engine import Failed

RUN = Path("/run/muster-compose")
_HTTPS = 443
_WEB_PORTS = (80, 443, 3000, 8000, 8080)
_ANSWER_SECONDS = 30
_PROBE_SECONDS = 60
# nginx reloads in the background, and a backup pauses the containers.
_FORGIVEN_MISSES = 2
_SITE = """server {{
    listen 443 ssl;
    server_name {name}.local;
    ssl_certificate {pem};
    ssl_certificate_key {pem};
    ssl_protocols TLSv1.2 TLSv1.3;
    access_log off;
    if ($host != {name}.local) {{
        return 421;
    }}
    location / {{
        proxy_pass {upstream};
        proxy_http_version 1.1;
        proxy_set_header Host $http_host;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection $http_connection;
        proxy_set_header X-Real-IP $remote_addr;
        proxy_set_header X-Forwarded-For $remote_addr;
        proxy_set_header X-Forwarded-Host $http_host;
        proxy_set_header X-Forwarded-Proto https;
        proxy_buffering off;
        proxy_buffer_size 12k;
        proxy_request_buffering off;
        proxy_read_timeout 1h;
        client_max_body_size 0;
    }}
}}
"""


class Route(NamedTuple):
    """From the machine's `address` to a container. Unless `is_chosen`, the port is a guess."""

    address: str
    host: str
    port: int
    certificate: bytes
    started: str
    is_chosen: bool = False


class Site:
    """Serves the name, and asks it for a page as a browser would."""

    def __init__(self, name: str) -> None:
        self._name, self._url = name, f"https://{name}.local"
        self._route: Route | None = None
        self._prober, self._due, self._misses, self._has_answered = Thread(), 0.0, 0, False
        self._health = self._starting = ("starting", "is starting")

    def check(self, route: Route) -> tuple[str, str]:
        """The web container's health and problem, as far as the name shows them. Raises Failed."""
        if route != self._route:
            try:
                serve(self._name, route.host, route.port, route.certificate)
            except OSError:
                return "starting", f"does not listen on port {route.port}"
            if not self._route or route.started != self._route.started:
                self._health = self._starting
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
        is_guess = not (self._has_answered or route.is_chosen or route.port in _WEB_PORTS)
        advice = "; the label muster.web_port chooses another port, or none with 0" * is_guess
        if is_answer:
            self._health = "healthy", ""
        elif self._misses > _FORGIVEN_MISSES:
            if is_guess and status == http.client.BAD_GATEWAY and _is_open(route):
                self._health = "healthy", f"does not speak HTTP on port {route.port}{advice}"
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
            connection.sendall(f"HEAD / HTTP/1.1\r\n{headers}\r\n\r\n".encode())
            # nginx passes another protocol's reply on as it is.
            found = re.match(rb"HTTP/1\.\d (\d{3})", connection.recv(1024))
            return int(found[1]) if found else http.client.BAD_GATEWAY
    return None


def _is_open(route: Route) -> bool:
    with suppress(OSError), socket.create_connection((route.host, route.port), 2):
        return True
    return False


def announce(name: str, address: str) -> None:
    """The unit muster-job-names reads this file."""
    if not (file := RUN / f"{name}.address").exists() or file.read_text() != address:
        file.write_text(address)


def serve(name: str, host: str, port: int, certificate: bytes) -> None:
    """Forward to a container's port. Raises OSError while it is closed, or Failed."""
    upstream, pem = f"{_scheme(host, port)}://{host}:{port}", RUN / f"{name}.pem"
    pem.touch(0o600)
    pem.write_bytes(certificate)
    (site := RUN / f"{name}.conf").write_text(_SITE.format(name=name, pem=pem, upstream=upstream))
    if not _reload():
        site.unlink()
        raise Failed(f"nginx cannot serve {name}.local; see journalctl -u nginx")


def withdraw(name: str) -> None:
    was_served = (RUN / f"{name}.conf").exists()
    for ending in ("address", "conf", "pem"):
        (RUN / f"{name}.{ending}").unlink(missing_ok=True)
    if was_served:
        _reload()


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


def _reload() -> bool:
    return not subprocess.call(["systemctl", "reload-or-restart", "nginx.service"])
