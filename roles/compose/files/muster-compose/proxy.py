"""The configuration of the machine's nginx.

Each running application has `NAME.conf`. One shared file is derived from those, so it also covers
applications whose task still is an earlier runner: public names, the redirect, and the model.
"""

import fcntl
import hashlib
import json
import re
import subprocess
import time
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

import gate
import ports
from engine import Failed
from layout import load, store
from ports import RUN

# Within PROXY_RANGE of fleet/applications/compose/addresses.py, and outside the pools that Docker
# masquerades.
ADDRESS = "172.16.254.80"
KEPT = Path("/var/lib/muster-compose/names")
# It outlasts a boot, after which nginx could be quicker than the port's owner.
HTTP_IS_FOREIGN = KEPT / "port-80-is-used"
_SHARED = RUN / "muster-names.conf"
_HTTP, _MODEL_PORT = 80, 10800
_RELOAD_SECONDS = 10
_STREAMING = """proxy_http_version 1.1;
        proxy_buffering off;
        proxy_buffer_size 12k;
        proxy_request_buffering off;
        proxy_read_timeout 1h;
        client_max_body_size 0;"""
_SITE = """server {{
    listen 443 ssl;
    server_name {pattern};
    ssl_certificate {pem};
    ssl_certificate_key {pem};
    ssl_protocols TLSv1.2 TLSv1.3;
    access_log off;
    if ($host != {host}) {{
        return 421;
    }}
    location / {{
        {forward}
        proxy_redirect default;
        proxy_redirect http://{host}/ https://{host}/;
        proxy_set_header Host $http_host;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection $http_connection;
        proxy_set_header X-Real-IP $remote_addr;
        proxy_set_header X-Forwarded-For $remote_addr;
        proxy_set_header X-Forwarded-Host $http_host;
        proxy_set_header X-Forwarded-Proto https;
        {streaming}
    }}
}}
"""
_REDIRECT = """server {{
    listen 80;
    server_name {pattern};
    access_log off;
    if ($host != {host}) {{
        return 404;
    }}
    return 308 https://$host$request_uri;
}}
"""
_MODEL = """server {{
    listen {address};
    access_log off;
    location / {{
        return 404;
    }}
    location /v1/ {{
        proxy_pass {url}/v1/;
        proxy_ssl_server_name on;
        proxy_ssl_name {name};
        proxy_ssl_verify on;
        proxy_ssl_trusted_certificate {pem};
        {streaming}
    }}
}}
"""


def serve(name: str, upstream: str, source: str, certificate: bytes, key: str = "") -> None:
    """Forward NAME.local to a URL, from the address `source` if given. Raises Failed.

    With a `key`, the way leads through the gate, and so does that of its public names.
    """
    forward = f"proxy_pass {upstream};"
    if source:
        forward += f" proxy_bind {source};"
    site, host = RUN / f"{name}.conf", f"{name}.local"
    with _locked():
        store(pem := RUN / f"{name}.pem", certificate)
        include = ""
        if key:
            store(
                file := RUN / f"{name}.gate", gate.server(name, key, forward, _STREAMING).encode()
            )
            include, forward = f"include {file};\n", f"proxy_pass http://{gate.ADDRESS};"
        store(site, (include + _site(host, host, pem, forward)).encode(), 0o644)
        if not (_apply(has_changed=True) or _reload()):
            site.unlink()
            _apply()
            raise Failed(f"nginx cannot serve {host}; see journalctl -u nginx")


def withdraw(name: str) -> None:
    with _locked(), suppress(OSError):  # a full disk must not keep containers from stopping
        was_served = (RUN / f"{name}.conf").exists()
        for ending in ("conf", "gate", "pem"):
            (RUN / f"{name}.{ending}").unlink(missing_ok=True)
        if not _apply(has_changed=was_served):
            _reload()


def claim(name: str, claims: set[str]) -> None:
    """Give way on these ports before the application starts, and take its other ones back."""
    with _locked():
        ports.record(name, claims)
        was_listening = "listen 80;" in _present()
        _apply()
    deadline = time.monotonic()
    if was_listening and ports.HTTP in claims:
        deadline += _RELOAD_SECONDS
    while time.monotonic() < deadline and "nginx" in ports.listeners(_HTTP):
        time.sleep(0.1)


def publish(name: str, certificates: dict[str, str], agent: dict[str, str] | None = None) -> bool:
    """Keep an application's public certificates by host, and the agent's `url`, `name` and `ca`.

    Returns whether nginx has accepted them.
    """
    with _locked():
        for host, text in certificates.items():
            store(KEPT / f"{host}.pem", text.encode())
        for file in KEPT.glob(f"{name}.*.pem"):
            if file.stem not in certificates:
                file.unlink()
        if agent is not None:
            store(KEPT / "agent.pem", agent.get("ca", "").encode())
            store(KEPT / "agent.json", json.dumps(agent).encode())
        HTTP_IS_FOREIGN.unlink(missing_ok=True)
        return _apply()


def add_address() -> bool:
    """As a route, so that no program takes it for one of the machine's addresses."""
    return not subprocess.call(["ip", "route", "replace", "local", ADDRESS, "dev", "lo"])


def _apply(*, has_changed: bool = False) -> bool:
    """Update the shared file, and reload if needed. If nginx refuses, the file is removed."""
    text = "".join(_shared_parts())
    if text == _present() and not has_changed:
        return True
    if not text:
        _SHARED.unlink(missing_ok=True)  # first, because nginx reads its files in the background
        return _reload()
    store(_SHARED, text.encode(), 0o644)
    if not (is_accepted := _reload()):
        _SHARED.unlink()
    return is_accepted


def _shared_parts() -> Iterator[str]:
    has_http = _may_have_http()
    for site in sorted(set(RUN.glob("*.conf")) - {_SHARED}):
        forward = " ".join(re.findall(r"proxy_(?:pass|bind) \S+;", site.read_text()))
        public = sorted(KEPT.glob(f"{site.stem}.*.pem"))
        for pem in public:
            yield _version(pem) + _site(pem.stem, _pattern(pem.stem), pem, forward)
        if has_http:
            for host in (f"{site.stem}.local", *(each.stem for each in public)):
                yield _REDIRECT.format(host=host, pattern=_pattern(host))
    agent = load(KEPT / "agent.json")
    if agent and ports.listeners(_MODEL_PORT) <= {"nginx"} and add_address():
        pem, address = KEPT / "agent.pem", f"{ADDRESS}:{_MODEL_PORT}"
        yield _version(pem) + _MODEL.format(**agent, address=address, pem=pem, streaming=_STREAMING)


def _may_have_http() -> bool:
    """A reload fails silently if one of its ports is taken."""
    programs = ports.listeners(_HTTP)
    if ports.HTTP in ports.claimed():
        return False
    if programs - {"nginx"}:
        with suppress(OSError):
            store(HTTP_IS_FOREIGN, b"")
        return False
    return bool(programs) or not HTTP_IS_FOREIGN.exists()


def _site(host: str, pattern: str, pem: Path, forward: str) -> str:
    return _SITE.format(host=host, pattern=pattern, pem=pem, forward=forward, streaming=_STREAMING)


def _pattern(host: str) -> str:
    """A regular expression, because nginx's default table holds no long names."""
    return f"~^{re.escape(host)}$"


def _version(file: Path) -> str:
    """A comment that makes a renewal change the configuration."""
    return f"# {hashlib.sha256(file.read_bytes()).hexdigest()}\n"


def _present() -> str:
    return _SHARED.read_text() if _SHARED.exists() else ""


@contextmanager
def _locked() -> Iterator[None]:
    RUN.mkdir(exist_ok=True)
    (path := _SHARED.with_suffix(".lock")).touch(0o600)
    with path.open() as file:
        fcntl.flock(file, fcntl.LOCK_EX)
        yield


def _reload() -> bool:
    return not subprocess.call(["systemctl", "reload-or-restart", "nginx.service"])
