"""One boot of the stick with Secure Boot on, up to "waiting for approval".

Muster has moved since the stick was made, and a server with another CA has its old address.
"""

import socket
import ssl
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime

import pytest

from fleet import lan
from fleet.host.namespaces import open_listening_socket
from fleet.pki.authority import Authority, ensure
from fleet.registry.waiting import is_waiting
from lab import pc
from lab.pc_store import NewDisk
from netboot.stick import make_stick
from tests.e2e.boot_disks import bootable_disk
from tests.support.lan import LanStand, lan_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(1200)]

NAME, SERIAL = "pc-1", "OWN-SYSTEM"
BOOT_SECONDS = 900.0


@dataclass
class Stranger:
    """What a server with another CA has seen."""

    connections: int = 0
    received: list[bytes] = field(default_factory=list)


@contextmanager
def stranger_at(stand: LanStand, address: str) -> Iterator[Stranger]:
    authority, seen = Authority(stand.settings.home / "other-ca"), Stranger()
    ensure(authority, [address], datetime.now(UTC))
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(authority.server_certificate, authority.server_key)
    stand.take_address(address)

    def serve(listener: socket.socket) -> None:
        with suppress(OSError):
            while True:
                connection, _ = listener.accept()
                seen.connections += 1
                with suppress(OSError), context.wrap_socket(connection, server_side=True) as tls:
                    seen.received.append(tls.recv(4096))

    with open_listening_socket(stand.netns, address, stand.settings.lan_https_port) as listener:
        listener.setblocking(True)
        threading.Thread(target=serve, args=[listener], daemon=True).start()
        yield seen
        listener.shutdown(socket.SHUT_RDWR)


def test_the_stick_finds_muster_reports_and_waits() -> None:
    with lan_stand() as stand:
        old, image = stand.subnet.address(20), stand.settings.home / "muster.iso"
        stand.start_api(stand.subnet.address(30))
        make_stick(lan.at_address(stand.settings, old), image)
        disk = NewDisk(serial=SERIAL, image=bootable_disk(stand.settings.home / "own.img", "uefi"))
        pc.create(stand.settings, NAME, disks=[disk], secure_boot=True, stick=image)
        before = stand.disk_hash(NAME)
        with stranger_at(stand, old) as stranger:
            pc.power_on(stand.settings, NAME, clock=datetime(2008, 1, 1, tzinfo=UTC))
            stand.wait(lambda: "This PC is" in stand.serial(NAME), "its name", BOOT_SECONDS, NAME)
        machine, found = stand.machine(NAME), stand.inspection(NAME)
        pc.cut_power(stand.settings, NAME)

        assert machine is not None
        assert found is not None
        assert f"This PC is {machine.name}." in stand.serial(NAME)
        assert ("discovered", "uefi") == (machine.state, machine.firmware)
        assert is_waiting(machine, datetime.now(UTC))
        assert [SERIAL] == [disk["serial"] for disk in found["disks"] if not disk["unfit"]]
        assert before == stand.disk_hash(NAME)
        assert stranger.connections > 0
        assert b"" == b"".join(stranger.received)
        assert b"PRIVATE KEY" not in waiting_part(image.read_bytes())


def waiting_part(image: bytes) -> bytes:
    """Muster's own archive on the stick, which is not compressed."""
    start = image.index(b"debian-installer-startup.d/S05muster")
    return image[start : image.index(b"TRAILER!!!", start)]
