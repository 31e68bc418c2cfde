"""Runs a command in a network namespace with no way out, and records where it tries to go.

The default routes and the name server lead to a TUN device, whose packets are only read. So every
process and library is recorded, whatever its language.
"""

import fcntl
import json
import os
import socket
import struct
import subprocess
import sys
from collections.abc import Sequence
from ipaddress import ip_address
from pathlib import Path

_TUNSETIFF, _TUN_WITHOUT_HEADER = 0x400454CA, 0x1001
_SET_UP = """
ip link set lo up
ip link set exit up
ip address add 192.0.2.2/24 dev exit
ip route add default dev exit
if [ -d /proc/sys/net/ipv6 ]; then
    ip address add 2001:db8::2/64 dev exit nodad
    ip -6 route add default dev exit
fi
printf 'nameserver 192.0.2.53\\noptions timeout:1 attempts:1\\n' >resolv.conf
echo 'hosts: files dns' >nsswitch.conf
echo "127.0.0.1 localhost $(uname -n)" >hosts
for file in resolv.conf nsswitch.conf hosts; do mount --bind $file /etc/$file; done
"""


def destinations_of(command: Sequence[str | Path], folder: Path, **variables: str) -> set[str]:
    """The names and addresses that a command tries. It must succeed.

    `folder` is its home. It inherits no proxy and no switch, and not `CI`, which silences some
    libraries.
    """
    unshare = ["unshare", "--net", "--mount-proc", "--pid", "--kill-child"]
    environment = {"PATH": os.environ["PATH"], "HOME": str(folder), **variables}
    sealed = [*unshare, sys.executable, "-I", __file__, *command]
    done = subprocess.run(sealed, cwd=folder, env=environment, check=False, timeout=1200)
    tried = set(json.loads((folder / "tried.json").read_text()))
    assert 0 == done.returncode, f"the command failed, and tried {tried}"
    return tried


def _destination(packet: bytes) -> str | None:
    """A DNS query's name, or else the address; None for the kernel's own IPv6 announcements."""
    if packet[0] >> 4 == 4:
        protocol, address, body = packet[9], packet[16:20], packet[(packet[0] & 15) * 4 :]
    else:
        protocol, address, body = packet[6], packet[24:40], packet[40:]
    if protocol != socket.IPPROTO_UDP or int.from_bytes(body[2:4]) != 53:
        text = str(ip_address(address))
        return None if text in {"ff02::2", "ff02::16"} else text
    labels, name = [], body[20:]
    while length := name[0]:
        labels.append(name[1 : length + 1].decode())
        name = name[length + 1 :]
    return ".".join(labels)


def _record(command: Sequence[str]) -> int:
    with Path("/dev/net/tun").open("r+b", buffering=0) as device:
        fcntl.ioctl(device, _TUNSETIFF, struct.pack("16sH22x", b"exit", _TUN_WITHOUT_HEADER))
        os.set_blocking(device.fileno(), False)
        subprocess.run(["sh", "-ec", _SET_UP], check=True)
        status = subprocess.call(command)
        tried = {_destination(packet) for packet in iter(lambda: device.read(2048), None)}
    Path("tried.json").write_text(json.dumps([*tried - {None}]))
    return status


if __name__ == "__main__":
    assert 1 == os.getpid(), "this runs only in namespaces of its own"
    sys.exit(_record(sys.argv[1:]))
