"""Serve https://NAME.local with the machine's nginx.

The files are in /run, so a machine that returns from the dead claims no name.
"""

import socket
import ssl
import subprocess
from pathlib import Path

from engine import Failed

RUN = Path("/run/muster-compose")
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


def _scheme(host: str, port: int) -> str:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE
    with socket.create_connection((host, port), 2) as connection:
        try:
            context.wrap_socket(connection).close()
        except OSError:
            return "http"
    return "https"


def _reload() -> bool:
    return not subprocess.call(["systemctl", "reload-or-restart", "nginx.service"])
