"""Resolves a host, and tries a TCP port on each address. Arguments: host, port (0 for a ping).

A minimal Debian has no `ping`, so the probe sends the echo request itself.
"""

from __future__ import annotations

import errno
import json
import os
import socket
import struct
import sys
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

_SECONDS = 4
_MOST_ADDRESSES = 4
# The protocol, and the types of echo request and reply.
_ICMP = {socket.AF_INET: (1, 8, 0), socket.AF_INET6: (58, 128, 129)}
_NO_ROUTE = {errno.ENETUNREACH, errno.EADDRNOTAVAIL, errno.EAFNOSUPPORT}


def connect(family: socket.AddressFamily, address: Any) -> float:
    with socket.socket(family) as link:
        link.settimeout(_SECONDS)
        began = time.monotonic()
        link.connect(address)
        return time.monotonic() - began


def ping(family: socket.AddressFamily, address: Any) -> float:
    protocol, request, reply = _ICMP[family]
    with socket.socket(family, socket.SOCK_RAW, protocol) as link:
        link.connect(address)
        link.settimeout(1)
        for _ in range(_SECONDS):
            mark, began = os.urandom(12), time.monotonic()
            checksum = ~(((request << 8) + sum(struct.unpack("!6H", mark))) % 0xFFFF) & 0xFFFF
            link.send(struct.pack("!BBH", request, 0, checksum) + mark)
            with suppress(TimeoutError):
                while time.monotonic() - began < 1:
                    packet = link.recv(2048)  # with the IP header in front, for IPv4
                    if packet.endswith(mark) and packet[-16] == reply:
                        return time.monotonic() - began
    raise TimeoutError


def attempt(family: socket.AddressFamily, address: Any) -> dict[str, Any]:
    found = {"address": address[0], "result": "reached"}
    try:
        found["milliseconds"] = 1000 * (connect if address[1] else ping)(family, address)
    except TimeoutError:
        found["result"] = "timeout"
    except ConnectionRefusedError:
        found["result"] = "refused"
    except OSError as error:
        found["result"] = "no-route" if error.errno in _NO_ROUTE else "unreachable"
    return found


def main(host: str, port: str) -> list[dict[str, Any]]:
    try:
        resolved = socket.getaddrinfo(host, int(port), type=socket.SOCK_STREAM)
    except (socket.gaierror, UnicodeError) as error:
        is_temporary = getattr(error, "errno", None) == socket.EAI_AGAIN
        return [{"address": None, "result": "no-dns" if is_temporary else "unknown-name"}]
    addresses = [*dict.fromkeys((each[0], each[4]) for each in resolved)][:_MOST_ADDRESSES]
    with ThreadPoolExecutor(_MOST_ADDRESSES) as pool:
        return list(pool.map(lambda each: attempt(*each), addresses))


if __name__ == "__main__":
    json.dump(main(*sys.argv[1:]), sys.stdout)
