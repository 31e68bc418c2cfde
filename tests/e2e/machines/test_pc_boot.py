"""Real PCs in QEMU, BIOS and UEFI side by side: what they boot with a grant and without."""

from collections.abc import Iterator
from datetime import UTC, datetime
from typing import Any, Literal

import pytest

from fleet.machines.installation.assets import live_dir
from fleet.machines.registry import grants, installs, seeds
from lab import pc
from lab.pc_store import NewDisk
from lab.store import machine_folder
from netboot.boot.installed_disk import signature_of
from standalone.base.errors import InvalidRequest
from tests.e2e.boot_disks import MARKER, PARTITION_SIZE, SIZE, bootable_disk, sign, signed_disk
from tests.support.beside_router import stand_beside_router
from tests.support.pcs import PcStand, pc_stand

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(3000)]

Firmware = Literal["bios", "uefi"]
FIRMWARES: tuple[Firmware, ...] = ("bios", "uefi")
SERIALS = {"bios": "OLD-SATA-1", "uefi": "VIRTIO-7"}
BOOT_SECONDS = 480.0
INSTALLER_SECONDS = 1200.0


@pytest.fixture(scope="module")
def stand() -> Iterator[PcStand]:
    """Two PCs, one with BIOS and a SATA disk, one with UEFI and a virtio disk; both are off."""
    with pc_stand() as stand:
        for firmware in FIRMWARES:
            image = bootable_disk(stand.settings.home / f"{firmware}.img", firmware)
            bus = "sata" if firmware == "bios" else "virtio"
            disk = NewDisk(serial=SERIALS[firmware], image=image, bus=bus)
            pc.create(stand.settings, firmware, firmware=firmware, disks=[disk])
            image.unlink()
        yield stand


@pytest.fixture
def switched_off(stand: PcStand) -> Iterator[PcStand]:
    """The stand with its PCs off before and after the test."""
    for name in FIRMWARES:
        pc.cut_power(stand.settings, name)
    yield stand
    for name in FIRMWARES:
        pc.cut_power(stand.settings, name)


def switch_on(stand: PcStand) -> dict[str, int]:
    """Switch both PCs on; how often each had booted its own disk before."""
    before = {name: own_boots(stand, name) for name in FIRMWARES}
    for name in FIRMWARES:
        pc.power_on(stand.settings, name)
    return before


def own_boots(stand: PcStand, name: str) -> int:
    return stand.serial(name).count(MARKER.decode())


def wait_for_own_disks(stand: PcStand, before: dict[str, int], timeout: float) -> None:
    for name in FIRMWARES:
        stand.wait(
            lambda name=name: own_boots(stand, name) > before[name],
            f"{name} to boot its own disk",
            timeout,
            name,
        )


def test_a_pc_without_a_grant_boots_its_own_disk(switched_off: PcStand) -> None:
    """It is registered with what it says of itself, and not one byte of its disk changes."""
    stand = switched_off
    hashes = {name: stand.disk_hash(name) for name in FIRMWARES}
    before = switch_on(stand)
    wait_for_own_disks(stand, before, BOOT_SECONDS)
    for name in FIRMWARES:
        record, found = stand.record(name), stand.machine(name)
        assert found is not None, stand.explain(name)
        assert ("discovered", name, "x86_64") == (found.state, found.firmware, found.architecture)
        assert (record.mac, record.smbios_uuid) == (found.mac, found.smbios_uuid)
        wanted = ("Muster", "Laboratory PC", record.serial_number)
        assert wanted == (found.vendor, found.product, found.serial)
        pc.cut_power(stand.settings, name)
        assert hashes[name] == stand.disk_hash(name)


def test_an_inspection_reports_the_parts_and_writes_nothing(switched_off: PcStand) -> None:
    """CPU, memory, network card and disk with its partitions arrive; then its own disk boots."""
    stand = switched_off
    hashes = {name: stand.disk_hash(name) for name in FIRMWARES}
    for name in FIRMWARES:
        stand.allow_inspection(name)
    before = switch_on(stand)
    for name in FIRMWARES:
        stand.wait(
            lambda name=name: "installer-inspected" in stand.kinds(name),
            f"{name}'s inspection",
            INSTALLER_SECONDS,
            name,
        )
    wait_for_own_disks(stand, before, BOOT_SECONDS)
    for name in FIRMWARES:
        facts = stand.inspection(name)
        assert facts is not None
        check_facts(stand, name, facts)
        pc.cut_power(stand.settings, name)
        assert hashes[name] == stand.disk_hash(name)


def check_facts(stand: PcStand, name: str, facts: dict[str, Any]) -> None:
    record = stand.record(name)
    whole = ("Muster", "Laboratory PC", record.serial_number, name, "x86_64", 1)
    keys = ("vendor", "product", "serial", "firmware", "architecture", "cores")
    assert whole == tuple(facts[key] for key in keys)
    assert "Core(TM)2 Duo" in facts["cpu_model"]
    # The kernel keeps a part of the memory to itself.
    assert 0.8 < facts["memory_bytes"] / (record.memory_mib * 1024**2) <= 1.0
    [nic] = facts["nics"]
    assert (record.mac, "virtio_net", True) == (nic["mac"], nic["driver"], nic["link"])
    [disk] = facts["disks"]
    table = "gpt" if name == "uefi" else "dos"
    assert (SERIALS[name], SIZE, table) == (disk["serial"], disk["size_bytes"], disk["table"])
    assert (False, False) == (disk["removable"], bool(disk["unfit"]))
    # A virtio disk has no SMART.
    assert ("passed" if name == "bios" else "unknown") == disk["health"]
    [partition] = disk["partitions"]
    assert (1, PARTITION_SIZE) == (partition["number"], partition["size_bytes"])
    assert ("vfat" if name == "uefi" else None) == partition["filesystem"]


def test_an_installer_writes_to_the_granted_disk_alone(switched_off: PcStand) -> None:
    """Both installers read our preseed, authenticate our mirror and load its udebs. The one whose
    disk is there goes on with it; the other, whose disk was exchanged for another, stops.
    """
    stand = switched_off
    untouched = stand.disk_hash("bios")
    with pytest.raises(InvalidRequest, match="saw no such disk"):
        stand.allow_install("bios", "ANOTHER-DISK")
    for name in FIRMWARES:
        stand.allow_install(name, SERIALS[name])
    stand.rename_disk("bios", "ANOTHER-DISK")
    switch_on(stand)
    stand.wait(
        lambda: "installer-aborted" in stand.kinds("bios"),
        "the installer without its disk to give up",
        INSTALLER_SECONDS,
        "bios",
    )
    stand.wait(
        lambda: "installer-disk-chosen" in stand.kinds("uefi"),
        "the other installer to choose its disk",
        INSTALLER_SECONDS,
        "uefi",
    )
    for name in FIRMWARES:
        pc.cut_power(stand.settings, name)
        assert "installer-started" in stand.kinds(name)
        assert fetched_udebs(stand, name) > 20, stand.explain(name)
    assert untouched == stand.disk_hash("bios")
    found = stand.machine("bios")
    assert found is not None
    assert "failed" == found.state
    assert SERIALS["bios"] in (found.reason or "")


def test_the_boot_after_a_grant_was_used_goes_to_the_own_disk(switched_off: PcStand) -> None:
    """A power cut in mid-install: the installer is not served again, whatever it had reached."""
    stand = switched_off
    before = own_boots(stand, "bios")
    pc.power_on(stand.settings, "bios")
    stand.wait(
        lambda: own_boots(stand, "bios") > before,
        "bios to boot its own disk",
        BOOT_SECONDS,
        "bios",
    )


def test_a_bios_pc_boots_the_disk_that_was_installed() -> None:
    """It is the third, behind another system and an empty disk; also while the API is away.

    A system without the signature, as older versions installed it, boots from the first disk.
    """
    name, markers = "several", (b"first disk booted", b"third disk booted")
    with pc_stand() as stand:

        def boot() -> list[int]:
            """Switch the PC on until a disk boots; how often each has booted so far."""
            before = stand.serial(name).count(" disk booted")
            pc.power_on(stand.settings, name)
            stand.wait(
                lambda: stand.serial(name).count(" disk booted") > before,
                "a disk to boot",
                BOOT_SECONDS,
                name,
            )
            pc.cut_power(stand.settings, name)
            return [stand.serial(name).count(marker.decode()) for marker in markers]

        first, third = (
            bootable_disk(stand.settings.home / f"{number}.img", "bios", marker)
            for number, marker in enumerate(markers)
        )
        images = enumerate((first, None, third), start=1)
        disks = [NewDisk(serial=f"DISK-{n}", image=image, bus="sata") for n, image in images]
        record = pc.create(stand.settings, name, disks=disks)
        assert [1, 0] == boot()

        signature = signature_of(report_an_installation(stand, name, "DISK-3"))
        assert [2, 0] == boot()
        assert "looking for the installed disk" in stand.serial(name)

        sign(machine_folder(stand.settings, name) / record.disks[2].file, signature)
        hashes = [stand.disk_hash(name, number) for number in range(3)]
        assert [2, 1] == boot()
        stand.stop_api()
        assert [2, 2] == boot()
        assert hashes == [stand.disk_hash(name, number) for number in range(3)]


def report_an_installation(stand: PcStand, name: str, serial: str) -> str:
    """Tell the registry what an installer would; returns the grant's id. tests/metal runs one."""
    stand.allow_install(name, serial)
    machine, now, peer = stand.machine(name), datetime.now(UTC), stand.record(name).address
    assert machine is not None
    with stand.registry.write() as session:
        claim = grants.claim(session, machine.id, now=now, peer=peer, assets_version="any")
        assert claim is not None
        seed = seeds.redeem_fetch(session, claim.fetch_token, now=now, peer=peer, token_life=60)
        assert isinstance(seed, seeds.Fetched)
        return installs.report(session, seed.report_token, installs.Phase.FINISHED, "", now=now).id


def fetched_udebs(stand: PcStand, name: str) -> int:
    """How many udebs nginx has served to a PC."""
    address = stand.record(name).address
    lines = stand.settings.nginx_log.read_text().splitlines()
    return sum(f'"peer":"{address}"' in line and '.udeb"' in line for line in lines)


def test_a_bios_pc_waits_only_if_no_disk_can_boot() -> None:
    """A system on the second disk is left to the BIOS; with an empty disk the PC reports."""
    with pc_stand() as stand:
        image = bootable_disk(stand.settings.home / "second.img", "bios")
        disks = [NewDisk(serial="EMPTY"), NewDisk(serial="SYSTEM", image=image)]
        pc.create(stand.settings, "used", disks=disks)
        pc.power_on(stand.settings, "used")
        stand.wait(
            lambda: "booting the local disk" in stand.serial("used"),
            "the PC with a system to leave the network boot",
            BOOT_SECONDS,
            "used",
        )
        pc.cut_power(stand.settings, "used")
        assert "nothing to boot" not in stand.serial("used")

        pc.create(stand.settings, "empty")
        untouched = stand.disk_hash("empty")
        pc.power_on(stand.settings, "empty")
        stand.wait(
            lambda: "waiting" in stand.kinds("empty"), "it to wait", INSTALLER_SECONDS, "empty"
        )
        pc.cut_power(stand.settings, "empty")
        assert untouched == stand.disk_hash("empty")


def test_a_secure_boot_pc_with_a_system_starts_it() -> None:
    """The first time through GRUB; then its firmware refuses iPXE and goes on to the disk."""
    name = "secure"
    with pc_stand() as stand:
        image = signed_disk(stand.settings.home / "disk.img", live_dir(stand.settings) / "boot")
        disk = NewDisk(serial="SYSTEM", image=image)
        pc.create(stand.settings, name, secure_boot=True, disks=[disk])
        untouched = stand.disk_hash(name)
        for boots in (1, 2):
            pc.power_on(stand.settings, name)
            stand.wait(
                lambda boots=boots: own_boots(stand, name) >= boots,
                "its system",
                BOOT_SECONDS,
                name,
            )
            pc.cut_power(stand.settings, name)
        assert 1 == stand.serial(name).count("Muster: system on the disks: linux")
        assert "Access Denied" in stand.serial(name)
        assert ["discovered", "own-system"] == stand.kinds(name)
        assert untouched == stand.disk_hash(name)


def test_pcs_beside_a_router_are_discovered_and_boot_their_own_disks() -> None:
    with stand_beside_router() as stand:
        for firmware in FIRMWARES:
            image = bootable_disk(stand.settings.home / f"{firmware}.img", firmware)
            disk = NewDisk(serial=SERIALS[firmware], image=image)
            pc.create(stand.settings, firmware, firmware=firmware, disks=[disk])
        wait_for_own_disks(stand, switch_on(stand), BOOT_SECONDS)
        for name in FIRMWARES:
            assert stand.machine(name) is not None, stand.explain(name)
            assert stand.record(name).mac in (stand.settings.home / "router.leases").read_text()
