"""Debian's pebble, a test ACME server, with its DNS server, in a network namespace."""

import json
import ssl
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import httpx
import pytest

from fleet.base.host.namespaces import run_in_namespace
from fleet.home.pki.authority import Authority, ensure
from tests.support.pxe import running, wait_until

DOMAIN, TOKEN = "muster.home.test", "the-right-one"
_DNS = "127.0.0.1:8053"
# For lego's provider `exec`. Like some real providers' errors, its refusal quotes the token.
_FAKE_DNS_PROVIDER = f"""#!/bin/sh
[ "$FAKE_KEY" = {TOKEN} ] || {{ echo "access denied for $FAKE_KEY"; exit 1; }}
[ "$1" = present ] && action=set || action=clear
exec wget -qO- --no-proxy --post-data "{{\\"host\\": \\"$2\\", \\"value\\": \\"$3\\"}}" \\
    "http://127.0.0.1:8055/$action-txt"
"""


@dataclass(frozen=True)
class Pebble:
    """`root` is the CA of the certificates that it issues, as PEM."""

    folder: Path
    root: str

    def settings(self, token: str = TOKEN) -> dict[str, Any]:
        return {
            "domain": DOMAIN,
            "dns_provider": "exec",
            "dns_token": f"EXEC_PATH={self.folder}/dns FAKE_KEY={token} EXEC_POLLING_INTERVAL=1",
            "acme_server": "https://127.0.0.1:14000/dir",
            "lego_options": f"--dns.resolvers={_DNS} --dns.disable-cp",
        }


@contextmanager
def pebble(netns: str, folder: Path) -> Iterator[Pebble]:
    own = Authority(folder)
    ensure(own, ["127.0.0.1"], datetime.now(UTC))
    (folder / "dns").write_text(_FAKE_DNS_PROVIDER)
    (folder / "dns").chmod(0o755)
    config = {
        "listenAddress": "127.0.0.1:14000",
        "managementListenAddress": "127.0.0.1:15000",
        "certificate": str(own.server_certificate),
        "privateKey": str(own.server_key),
    }
    (folder / "config.json").write_text(json.dumps({"pebble": config}))
    server = ["env", "PEBBLE_VA_NOSLEEP=1", "PEBBLE_WFE_NONCEREJECT=0", "PEBBLE_AUTHZREUSE=0"]
    server += ["pebble", f"-config={folder}/config.json", f"-dnsserver={_DNS}"]
    dns = ["pebble-challtestsrv", f"-dns01={_DNS}", "-http01=", "-https01=", "-tlsalpn01="]

    def root() -> str:
        trust = ssl.create_default_context(cafile=own.certificate)
        with suppress(httpx.TransportError), httpx.Client(verify=trust, trust_env=False) as client:
            client.get("http://127.0.0.1:8055/")
            client.get("https://127.0.0.1:14000/dir")
            return client.get("https://127.0.0.1:15000/roots/0").text
        return ""

    with (
        running(netns, dns, folder / "dns.log"),
        running(netns, server, folder / "pebble.log"),
        pytest.MonkeyPatch.context() as patch,
    ):
        patch.setenv("LEGO_CA_CERTIFICATES", str(own.certificate))
        wait_until(lambda: bool(run_in_namespace(netns, root)), what="pebble", seconds=120)
        yield Pebble(folder, run_in_namespace(netns, root))
