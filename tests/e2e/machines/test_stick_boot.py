"""Short boots of the stick: with Secure Boot up to "waiting for approval", and left in a BIOS PC.

Muster has moved since the stick was made, and a server with another CA has its old address.
"""

import socket
import ssl
import subprocess
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.base.host.namespaces import open_listening_socket
from fleet.home import lan
from fleet.home.pki.authority import Authority, ensure
from fleet.machines.registry.waiting import is_waiting
from lab import pc
from lab.pc_store import NewDisk
from netboot.seed.overlay import INSTALLED_MARK
from netboot.stick import make_stick
from tests.e2e.boot_disks import bootable_disk
from tests.support.lan import LanStand, lan_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(1200)]

NAME, SERIAL = "pc-1", "OWN-SYSTEM"
OLD, NEW = 20, 30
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


@pytest.fixture(scope="module")
def stand() -> Iterator[LanStand]:
    with lan_stand(with_base=False) as stand:
        stand.start_api(stand.subnet.address(NEW))
        yield stand


@pytest.fixture(scope="module")
def stick(stand: LanStand) -> Path:
    image = stand.settings.home / "muster.iso"
    make_stick(lan.at_address(stand.settings, stand.subnet.address(OLD)), image)
    return image


def test_the_stick_finds_muster_reports_and_waits(stand: LanStand, stick: Path) -> None:
    disk = NewDisk(serial=SERIAL, image=bootable_disk(stand.settings.home / "own.img", "uefi"))
    pc.create(stand.settings, NAME, disks=[disk], secure_boot=True, stick=stick)
    before = stand.disk_hash(NAME)
    with stranger_at(stand, stand.subnet.address(OLD)) as stranger:
        pc.power_on(stand.settings, NAME, clock=datetime(2008, 1, 1, tzinfo=UTC))
        stand.wait(lambda: "the plug" in stand.serial(NAME), "its checklist", BOOT_SECONDS, NAME)
    machine, found = stand.machine(NAME), stand.inspection(NAME)
    pc.cut_power(stand.settings, NAME)

    assert machine is not None
    assert found is not None
    assert f"This PC is {machine.name}." in stand.serial(NAME)
    assert "CMOS battery" in stand.serial(NAME)
    assert ("discovered", "uefi") == (machine.state, machine.firmware)
    assert is_waiting(machine, datetime.now(UTC))
    assert [SERIAL] == [disk["serial"] for disk in found["disks"] if not disk["unfit"]]
    assert before == stand.disk_hash(NAME)
    assert stranger.connections > 0
    assert b"" == b"".join(stranger.received)
    assert b"PRIVATE KEY" not in waiting_part(stick.read_bytes())


@pytest.mark.parametrize("folder", ["boot/grub", "grub"])
def test_a_stick_that_is_left_in_starts_the_installed_bios_disk(
    stand: LanStand, stick: Path, folder: str
) -> None:
    """It is the second disk, with or without a partition of its own for /boot."""
    name = folder.replace("/", "-")
    image = installed_disk(stand.settings.home / f"{name}-files", folder)
    disks = [NewDisk(serial="EMPTY"), NewDisk(serial=SERIAL, image=image, bus="sata")]
    pc.create(stand.settings, name, disks=disks, stick=stick)
    pc.power_on(stand.settings, name)
    stand.wait(lambda: "its own GRUB" in stand.serial(name), "the disk's GRUB", 300.0, name)
    pc.cut_power(stand.settings, name)


def installed_disk(files: Path, folder: str) -> Path:
    """A disk with Muster's mark, and a GRUB that finds its menu as one of grub-install does."""
    (files / folder / "i386-pc").mkdir(parents=True)
    (files / folder / INSTALLED_MARK).touch()
    (files / folder / "grub.cfg").write_text("echo its own GRUB\n")
    core, image = files / folder / "i386-pc" / "core.img", files.with_suffix(".img")
    image.write_bytes(bytes(9 * 2**20))
    modules = ("biosdisk", "part_msdos", "ext2", "normal", "echo")
    for command in (
        ["grub-mkimage", "-O", "i386-pc", "-p", f"(,msdos1)/{folder}", "-o", core, *modules],
        ["sfdisk", "--quiet", image],
        ["mke2fs", "-q", "-t", "ext4", "-E", f"offset={2**20}", "-d", files, image, "8M"],
    ):
        subprocess.run(command, input=b"start=2048\n", check=True)
    return image


def waiting_part(image: bytes) -> bytes:
    """Muster's own archive on the stick, which is not compressed."""
    start = image.index(b"debian-installer-startup.d/S05muster")
    return image[start : image.index(b"TRAILER!!!", start)]
