#!/usr/bin/python3 -I
"""Usage: muster-ntp INTERFACE

Serve this machine's clock by SNTP (RFC 4330) on one interface. It never sets the clock, so it runs
beside systemd-timesyncd, which has no server, and which Debian's NTP servers would remove.
"""

import errno
import socket
import struct
import sys
import time

PORT = 123
# Leap indicator, version and mode; stratum; poll; precision; root delay; root dispersion;
# reference id; then the reference, originate, receive and transmit timestamps.
PACKET = struct.Struct("!BBBbII4sQQQQ")
CLIENT, SERVER = 3, 4
# High, so that a client with several servers prefers any real one.
STRATUM = 10
LOCAL_CLOCK = socket.inet_aton("127.127.1.1")
PRECISION = -10  # 2^-10 s
DISPERSION = 2**16 // 100  # 10 ms
SECONDS_FROM_1900_TO_1970 = 2_208_988_800


def answer(request: bytes, unix_ns: int) -> bytes | None:
    """The answer to a client's request, never longer than it. None for any other packet."""
    if len(request) < PACKET.size:
        return None
    flags, _, poll, *_, sent = PACKET.unpack_from(request)
    version, mode = flags >> 3 & 7, flags & 7
    if mode != CLIENT or version not in range(1, 5):
        return None
    now = ((unix_ns << 32) // 10**9 + (SECONDS_FROM_1900_TO_1970 << 32)) % 2**64
    header = (version << 3 | SERVER, STRATUM, poll, PRECISION, 0, DISPERSION, LOCAL_CLOCK)
    return PACKET.pack(*header, now, sent, now, now)


def main(interface: str) -> None:
    """Answer until stopped. Return if another NTP server has the port."""
    with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as server:
        server.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, interface.encode())
        try:
            server.bind(("", PORT))
        except OSError as error:
            if error.errno != errno.EADDRINUSE:
                raise
            sys.stderr.write(f"Another NTP server has port {PORT}. Let it answer on {interface}.\n")
            return
        while True:
            request, client = server.recvfrom(PACKET.size)
            if reply := answer(request, time.time_ns()):
                try:
                    server.sendto(reply, client)
                except OSError as error:
                    sys.stderr.write(f"Cannot answer {client[0]}: {error.strerror}.\n")


if __name__ == "__main__":
    main(sys.argv[1])
