#!/usr/bin/python3 -IS
"""Usage: check_replaced.py consul|nomad

Fails on a cluster's only server if the cluster was rebuilt without it. It would elect itself, and
start jobs on outdated data. The proof is a former member with a server certificate of a later
rebuild (fleet/cluster/credentials.py). Without a proof, the server starts.
"""

import hashlib
import re
import socket
import ssl
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from functools import partial
from pathlib import Path

_RPC_PORT, _START_TLS = 8300, b"\x03"
_CONNECT_SECONDS, _HANDSHAKE_SECONDS = 2, 10
_PAUSE_SECONDS = 10
_AT_ONCE = 64


def _rebuild_in(certificate: bytes) -> int:
    found = re.search(rb"rebuild-(\d+)\.muster", certificate)
    return int(found[1]) if found else 0


def _rebuild_at(context: ssl.SSLContext, port: int, address: str) -> int:
    with suppress(OSError), socket.create_connection((address, port), _CONNECT_SECONDS) as plain:
        plain.settimeout(_HANDSHAKE_SECONDS)
        plain.sendall(_START_TLS)
        with context.wrap_socket(plain, server_hostname="server.muster.consul") as connection:
            return _rebuild_in(connection.getpeercert(binary_form=True) or b"")
    return 0


def is_replaced(program: str, root: Path = Path("/"), port: int = _RPC_PORT) -> bool:
    """Once true, it stays so until Muster gives this machine another role or certificate."""
    folder = root / f"etc/{program}.d/muster"
    if not re.search(r'"bootstrap_expect": *1\b', (folder / "joining.json").read_text()):
        return False
    own = ssl.PEM_cert_to_DER_cert((folder / "node.crt").read_text())
    marker = root / f"var/lib/{program}/replaced-{hashlib.sha256(own).hexdigest()[:16]}"
    if marker.exists():
        return True
    gossip = (root / "var/lib/consul/serf/local.snapshot").read_text(errors="replace")
    members = dict(re.findall(r"^alive: (\S+) \[?([0-9a-f.:]+)\]?:\d+$", gossip, re.MULTILINE))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
    context.load_verify_locations(folder / "ca.crt")
    context.load_cert_chain(folder / "node.crt", folder / "node.key")
    with ThreadPoolExecutor(_AT_ONCE) as pool:
        latest = max(pool.map(partial(_rebuild_at, context, port), members.values()), default=0)
    if latest <= _rebuild_in(own):
        return False
    with suppress(OSError):
        marker.touch()
    return True


if __name__ == "__main__":
    with suppress(OSError, ValueError):  # a new server knows no members yet
        if is_replaced(sys.argv[1]):
            time.sleep(_PAUSE_SECONDS)  # stays below systemd's limit on restarts
            sys.exit("Error: this server was replaced. Run: muster cluster repair")
