"""Admit only the owner's browser to a closed application.

The gate is a second server of nginx, between the application's names and its container. Muster's
link gives a browser the cookie that it asks for.
"""

import hashlib
from pathlib import Path

from layout import load

ADDRESS = "127.0.0.1:10801"
COOKIE = "muster_key"
_ENTRANCE = "/.muster-key"
_COOKIE_SECONDS = 30 * 24 * 3600
# No X-Forwarded-For: Home Assistant refuses it until its owner has named the proxy.
_SERVER = r"""server {{
    listen {address};
    server_name ~^{name}\.;
    access_log off;
    absolute_redirect off;
    location {entrance}/{key}/ {{
        add_header Set-Cookie "{cookie}={key}; Path=/; Max-Age={seconds}; Secure; HttpOnly; SameSite=Lax";
        rewrite ^{entrance}/{key}(/.*)$ https://$http_host$1 redirect;
    }}
    location / {{
        types {{}}
        default_type text/plain;
        if ($cookie_{cookie} != {key}) {{
            return 403 "{name} is not open to the household yet.\n\nIf it is yours, open it under Applications on Muster's page, or with: muster job open {name}\n";
        }}
        {forward}
        proxy_redirect default;
        proxy_set_header Host $http_host;
        proxy_set_header Upgrade $http_upgrade;
        proxy_set_header Connection $http_connection;
        proxy_set_header X-Forwarded-For "";
        {streaming}
    }}
}}
"""  # noqa: E501


def key_of(certificate: bytes) -> str:
    """The gate's key. It derives from the application's private key, so it survives a move."""
    return hashlib.sha256(b"gate\n" + certificate).hexdigest()[:32]


def entrance(folder: str) -> str:
    """The path that lets a browser in; empty if the application's name is open."""
    if not load(Path(folder, "release.json")).get("closed_web"):
        return ""
    return f"{_ENTRANCE}/{key_of(Path(folder, 'tls.pem').read_bytes())}"


def server(name: str, key: str, forward: str, streaming: str) -> str:
    """The gate in nginx's configuration. Pure."""
    fixed = {
        "address": ADDRESS,
        "entrance": _ENTRANCE,
        "cookie": COOKIE,
        "seconds": _COOKIE_SECONDS,
    }
    return _SERVER.format(**fixed, name=name, key=key, forward=forward, streaming=streaming)
