"""A wire of two network namespaces: a provisioning server at one end, a booting PC at the other.

dnsmasq and nginx run from the templates of the role pxe_server, as ordinary processes in the
server's namespace. The PC speaks DHCP and TFTP by bytes that the tests choose.
"""

import os
import signal
import socket
import struct
import subprocess
import time
import uuid
from collections.abc import Callable, Iterator, Mapping
from contextlib import contextmanager
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

import yaml
from jinja2 import Environment, FileSystemLoader, StrictUndefined

from fleet.base.host.namespaces import run_in_namespace
from standalone.base.product import PRODUCT

ROLE = PRODUCT / "roles" / "pxe_server"
SERVER, CLIENT, NETWORK = "10.214.2.1", "10.214.2.9", "10.214.2.0"
URL = f"http://{SERVER}"
SCRIPT = f"{URL}/boot/start.ipxe"
BIOS, IA32, EFI_BC, EFI_X64, ARM64, HTTP_X64 = 0, 6, 7, 9, 11, 16
_MAGIC = b"\x63\x82\x53\x63"
_DISCOVER, _REQUEST = 1, 3
_PAD, _MESSAGE_TYPE, _VENDOR_CLASS, _BOOT_FILE, _END = 0, 53, 60, 67, 255
_TFTP_READ, _TFTP_DATA, _TFTP_ACK, _TFTP_ERROR = 1, 3, 4, 5
_BLOCK = 512


@dataclass(frozen=True)
class Wire:
    """The namespaces' names, and a folder for whatever runs in them."""

    server: str
    client: str
    folder: Path

    @property
    def dnsmasq_log(self) -> Path:
        return self.folder / "dnsmasq.log"

    @property
    def assets(self) -> Path:
        return self.folder / "assets"


@dataclass(frozen=True)
class Offer:
    """What a DHCP server answered: addresses, the boot file's name, the other options."""

    address: str
    server: str
    next_server: str
    file: str
    options: Mapping[int, bytes] = field(default_factory=dict)

    @property
    def vendor_class(self) -> bytes:
        return self.options.get(_VENDOR_CLASS, b"")


@contextmanager
def wire(folder: Path) -> Iterator[Wire]:
    """Two namespaces joined by a cable, with an asset folder; both go at the end."""
    mark = uuid.uuid4().hex[:8]
    made = Wire(f"muster-t{mark}-s", f"muster-t{mark}-c", folder)
    _make_assets(made.assets)
    try:
        for name in (made.server, made.client):
            _ip("netns", "add", name)
            _ip("-n", name, "link", "set", "lo", "up")
        cable = ["link", "add", "wire0", "type", "veth", "peer", "name", "wire0"]
        _ip("-n", made.server, *cable, "netns", made.client)
        for name, address in ((made.server, SERVER), (made.client, CLIENT)):
            _ip("-n", name, "addr", "add", f"{address}/24", "dev", "wire0")
            _ip("-n", name, "link", "set", "wire0", "up")
        yield made
    finally:
        for name in (made.server, made.client):
            subprocess.run(["ip", "netns", "del", name], capture_output=True, check=False)


def variables(wire: Wire, **changes: object) -> dict[str, Any]:
    """The role's defaults, and what stands in for a machine's facts and paths here."""
    values = yaml.safe_load((ROLE / "defaults" / "main.yml").read_text())
    folder = wire.folder
    return (
        values
        | {
            "pxe_server_interface": "wire0",
            "pxe_server_address": SERVER,
            "pxe_server_network": NETWORK,
            "pxe_server_netmask": "255.255.255.0",
            "pxe_server_url": URL,
            "pxe_server_range_start": "10.214.2.100",
            "pxe_server_range_end": "10.214.2.199",
            "pxe_server_router": SERVER,
            "pxe_server_resolvers": [],
            "pxe_server_dnsmasq_user": "root",
            "pxe_server_dnsmasq_group": "root",
            "pxe_server_dnsmasq_pid": str(folder / "dnsmasq.pid"),
            "pxe_server_dnsmasq_leases": str(folder / "leases"),
            "pxe_server_hosts_dir": str(folder / "pxe" / "hosts"),
            "pxe_server_dnsmasq_log": str(wire.dnsmasq_log),
            "pxe_server_nginx_user": "root",
            "pxe_server_nginx_pid": str(folder / "nginx.pid"),
            "pxe_server_nginx_temp_dir": str(folder),
            "pxe_server_nginx_error_log": str(folder / "nginx-error.log"),
            "pxe_server_nginx_access_log": str(folder / "nginx-access.log"),
            "pxe_server_assets_dir": str(wire.assets),
            "pxe_server_cache_dir": str(folder / "packages"),
        }
        | changes
    )


def render(template: str, values: Mapping[str, object]) -> str:
    """One of the role's two templates, as the laboratory renders it."""
    environment = Environment(
        loader=FileSystemLoader(ROLE / "templates"), undefined=StrictUndefined, trim_blocks=True
    )
    return environment.get_template(template).render(values)


@contextmanager
def dnsmasq(wire: Wire, **changes: object) -> Iterator[None]:
    """dnsmasq on the wire, ready to answer."""
    config = wire.folder / "dnsmasq.conf"
    config.write_text(render("dnsmasq.conf.j2", variables(wire, **changes)))
    wire.dnsmasq_log.unlink(missing_ok=True)
    (wire.folder / "pxe" / "hosts").mkdir(parents=True, exist_ok=True)
    command = ["dnsmasq", "--keep-in-foreground", f"--conf-file={config}"]
    with running(wire.server, command, wire.folder / "dnsmasq.out"):
        wait_until(lambda: _listens(wire.server, "udp", 67), what="dnsmasq to listen")
        yield


@contextmanager
def nginx(wire: Wire, **changes: object) -> Iterator[None]:
    """nginx on the wire, ready to answer."""
    config = wire.folder / "nginx.conf"
    config.write_text(render("nginx.conf.j2", variables(wire, **changes)))
    command = ["nginx", "-c", str(config), "-g", "daemon off;"]
    with running(wire.server, command, wire.folder / "nginx.out"):
        wait_until(lambda: _listens(wire.server, "tcp", 80), what="nginx to listen")
        yield


@contextmanager
def running(netns: str, command: list[str], log: Path) -> Iterator[None]:
    """A process inside a namespace, ended at the end."""
    with log.open("wb") as output:
        process = subprocess.Popen(
            ["nsenter", f"--net=/run/netns/{netns}", *command], stdout=output, stderr=output
        )
    try:
        yield
        assert process.poll() is None, log.read_text()
    finally:
        process.send_signal(signal.SIGTERM)
        process.wait(20)


def wait_until(condition: Callable[[], bool], *, what: str, seconds: float = 20.0) -> None:
    deadline = time.monotonic() + seconds
    while not condition():
        assert time.monotonic() < deadline, f"waited {seconds:.0f} s in vain for {what}"
        time.sleep(0.05)


# --- a PC's side: DHCP ------------------------------------------------------------------------


def firmware(architecture: int, *, vendor: str = "PXEClient") -> dict[int, bytes]:
    """The options by which a network card's firmware asks for a boot file."""
    name = f"{vendor}:Arch:{architecture:05d}:UNDI:003016"
    return {
        _VENDOR_CLASS: name.encode(),
        93: struct.pack("!H", architecture),
        94: b"\x01\x03\x10",
        97: b"\x00" + bytes(range(16)),
        55: bytes([1, 3, 6, 43, 60, 66, 67]),
    }


def discover(
    wire: Wire, options: Mapping[int, bytes], *, mac: str = "52:54:00:00:00:01", seconds: float = 20
) -> Offer | None:
    """Broadcast one DHCPDISCOVER; the offer, or None when nobody makes one in time."""
    ask = {_MESSAGE_TYPE: bytes([_DISCOVER]), **options}
    return _exchange(wire, ask, mac, ("255.255.255.255", 67), seconds)


def request(
    wire: Wire, offer: Offer, options: Mapping[int, bytes], *, mac: str = "52:54:00:00:00:01"
) -> Offer | None:
    """Take an offer by a broadcast DHCPREQUEST; the acknowledgement."""
    ask = {
        _MESSAGE_TYPE: bytes([_REQUEST]),
        50: socket.inet_aton(offer.address),
        54: socket.inet_aton(offer.server),
        **options,
    }
    return _exchange(wire, ask, mac, ("255.255.255.255", 67), 20)


def ask_boot_server(
    wire: Wire, options: Mapping[int, bytes], *, mac: str = "52:54:00:00:00:01", seconds: float = 20
) -> Offer | None:
    """Ask the proxy DHCP server on its own port, as a PC does that has an address already."""
    ask = {_MESSAGE_TYPE: bytes([_REQUEST]), **options}
    return _exchange(wire, ask, mac, (SERVER, 4011), seconds, address=CLIENT)


def _exchange(
    wire: Wire,
    options: Mapping[int, bytes],
    mac: str,
    to: tuple[str, int],
    seconds: float,
    address: str = "0.0.0.0",
) -> Offer | None:
    transaction = os.urandom(4)
    hardware = bytes.fromhex(mac.replace(":", ""))
    packet = struct.pack("!BBBB4sHH", 1, 1, 6, 0, transaction, 0, 0x8000)
    packet += socket.inet_aton(address) + bytes(12) + hardware.ljust(16, b"\0") + bytes(192)
    packet += _MAGIC + b"".join(
        bytes([code, len(value)]) + value for code, value in options.items()
    )
    packet += bytes([_END])

    def open_socket() -> socket.socket:
        opened = socket.socket(socket.AF_INET, socket.SOCK_DGRAM)
        opened.setsockopt(socket.SOL_SOCKET, socket.SO_BROADCAST, 1)
        opened.setsockopt(socket.SOL_SOCKET, socket.SO_BINDTODEVICE, b"wire0")
        opened.bind(("0.0.0.0", 68))
        return opened

    with run_in_namespace(wire.client, open_socket) as opened:
        opened.sendto(packet, to)
        deadline = time.monotonic() + seconds
        while (left := deadline - time.monotonic()) > 0:
            opened.settimeout(left)
            try:
                answer = opened.recv(4096)
            except TimeoutError:
                return None
            if answer[4:8] == transaction:
                return _parse(answer)
    return None


def _parse(packet: bytes) -> Offer:
    assert packet[236:240] == _MAGIC
    options: dict[int, bytes] = {}
    rest = packet[240:]
    while rest and rest[0] != _END:
        if rest[0] == _PAD:
            rest = rest[1:]
            continue
        options[rest[0]] = options.get(rest[0], b"") + rest[2 : 2 + rest[1]]
        rest = rest[2 + rest[1] :]
    file = packet[108:236].split(b"\0")[0] or options.get(_BOOT_FILE, b"").rstrip(b"\0")
    server = options.get(54) or packet[20:24]
    address, next_server = socket.inet_ntoa(packet[16:20]), socket.inet_ntoa(packet[20:24])
    return Offer(address, socket.inet_ntoa(server), next_server, file.decode(), options)


# --- a PC's side: TFTP ------------------------------------------------------------------------


def tftp(wire: Wire, name: bytes) -> bytes:
    """Fetch a file by TFTP. Raises FileNotFoundError with the server's words when it refuses."""

    def open_socket() -> socket.socket:
        return socket.socket(socket.AF_INET, socket.SOCK_DGRAM)

    content = b""
    with run_in_namespace(wire.client, open_socket) as opened:
        opened.settimeout(10)
        opened.sendto(struct.pack("!H", _TFTP_READ) + name + b"\0octet\0", (SERVER, 69))
        while True:
            answer, peer = opened.recvfrom(4096)
            kind, block = struct.unpack("!HH", answer[:4])
            if kind == _TFTP_ERROR:
                raise FileNotFoundError(answer[4:].rstrip(b"\0").decode(errors="replace"))
            assert kind == _TFTP_DATA
            content += answer[4:]
            opened.sendto(struct.pack("!HH", _TFTP_ACK, block), peer)
            if len(answer) < 4 + _BLOCK:
                return content


def _listens(netns: str, kind: str, port: int) -> bool:
    command = ["nsenter", f"--net=/run/netns/{netns}", "ss", f"--{kind}", "-lnH"]
    shown = subprocess.run(command, capture_output=True, text=True, check=True, timeout=10).stdout
    return any(line.split()[3].endswith(f":{port}") for line in shown.splitlines())


def _make_assets(folder: Path) -> None:
    """A version of assets whose files say what they are, and the link to it."""
    boot = folder / "versions" / "v1" / "boot"
    boot.mkdir(parents=True)
    for name in ("undionly.kpxe", "snponly.efi", "ipxe.efi", "linux"):
        (boot / name).write_bytes(f"{name} ".encode() * 300)
    packages = boot.parent / "debian" / "pool"
    packages.mkdir(parents=True)
    (packages / "hello.deb").write_bytes(b"hello")
    (folder / "live").symlink_to("versions/v1")
    (folder / "secret").write_text("not to be served")


def _ip(*arguments: str) -> None:
    done = subprocess.run(["ip", *arguments], capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
