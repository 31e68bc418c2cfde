"""PCs of the laboratory: QEMU's command line, their records, the servers' configuration."""

import re
from dataclasses import replace
from datetime import datetime
from pathlib import Path

import pytest
from pydantic import ValidationError

from fleet.home.settings import Settings
from lab import pxe
from lab.addresses import lab_subnet
from lab.pc import last_lines
from lab.pc_store import NewDisk
from lab.qemu import DiskSpec, Firmware, PcSpec, find_ovmf, qemu_command
from runtime.up.laboratory.pcs import PcLaboratory, find_by_mac

CODE = Path("/firmware/code.fd")


def spec(firmware: Firmware = "bios", clock: datetime | None = None) -> PcSpec:
    return PcSpec(
        title="muster-1a2b3c4d-pc",
        folder=Path("/home/a,b/lab/pc"),
        firmware=firmware,
        accelerator="tcg",
        cpu="core2duo",
        memory_mib=1024,
        mac="52:54:00:01:02:03",
        smbios_uuid="6a0f7a3e-0000-4000-8000-000000000001",
        serial_number="LAB1",
        tap="t7",
        disks=(
            DiskSpec(Path("/d/disk0.qcow2"), "ONE", "sata"),
            DiskSpec(Path("/d/disk1.qcow2"), "TWO", "virtio"),
        ),
        firmware_code=CODE if firmware == "uefi" else None,
        clock=clock,
    )


def values_of(command: list[str], option: str) -> list[str]:
    """What follows each occurrence of an option."""
    return [command[number + 1] for number, word in enumerate(command) if word == option]


def test_a_pc_boots_from_the_network_before_its_disks() -> None:
    """The card comes first in the boot order, the disks behind it in theirs."""
    devices = values_of(qemu_command(spec()), "-device")
    order = [re.search(r"bootindex=(\d+)", device) for device in devices]
    assert ["1", "2", "3"] == [found[1] for found in order if found]
    assert "virtio-net-pci" in devices[0]


def test_a_disk_tells_the_serial_it_was_given() -> None:
    """Each disk has its own serial number, on the bus that was asked for."""
    devices = values_of(qemu_command(spec()), "-device")
    assert any(d.startswith("ide-hd,bus=ide.0") and ",serial=ONE," in d for d in devices)
    assert any(d.startswith("virtio-blk-pci") and ",serial=TWO," in d for d in devices)


def test_uefi_uses_its_own_network_driver_and_variables() -> None:
    """UEFI gets no ROM for the card, so that it boots as a PC does; BIOS gets no UEFI."""
    uefi, bios = qemu_command(spec("uefi")), qemu_command(spec("bios"))
    assert "romfile=" in next(d for d in values_of(uefi, "-device") if "net-pci" in d)
    assert [True, False] == ["readonly=on" in d for d in values_of(uefi, "-drive") if "pfl" in d]
    assert not [drive for drive in values_of(bios, "-drive") if "pflash" in drive]


@pytest.mark.parametrize(("memory", "start"), [(1024, "0x3c000000"), (4096, "0x7c000000")])
def test_emulated_uefi_clears_the_top_of_low_memory_at_a_reset(memory: int, start: str) -> None:
    devices = values_of(qemu_command(replace(spec("uefi"), memory_mib=memory)), "-device")
    assert f"loader,force-raw=on,addr={start},file=/home/a,,b/lab/pc/zeros" in devices


def test_a_comma_in_a_path_stays_a_part_of_it() -> None:
    """QEMU's lists take a doubled comma for one that belongs to the value."""
    [console] = values_of(qemu_command(spec()), "-chardev")
    assert console.endswith("path=/home/a,,b/lab/pc/serial.log")


@pytest.mark.parametrize(
    ("clock", "expected"), [(None, "base=utc"), (datetime(2015, 1, 1), "base=2015-01-01T00:00:00")]
)
def test_a_dead_battery_can_be_had(clock: datetime | None, expected: str) -> None:
    """The clock shows the host's time unless another is asked for."""
    assert [expected] == values_of(qemu_command(spec(clock=clock)), "-rtc")


def test_a_pc_is_an_old_one_with_one_processor() -> None:
    """Emulated PCs have a processor of 2006, and nothing comes from QEMU's own defaults."""
    command = qemu_command(spec())
    assert (["core2duo"], ["1"]) == (values_of(command, "-cpu"), values_of(command, "-smp"))
    assert {"-nodefaults", "-no-user-config", "-daemonize"} <= set(command)


def test_uefi_firmware_comes_as_a_pair(tmp_path: Path) -> None:
    """Code without its variables is passed over."""
    old = (tmp_path / "code", tmp_path / "vars")
    new = (tmp_path / "code4", tmp_path / "vars4")
    for file in (*old, new[0]):
        file.touch()
    assert old == find_ovmf((new, old))


@pytest.mark.parametrize("serial", ["", "x" * 21, "a b", "a,b", "ä"])
def test_a_serial_that_no_disk_could_tell_is_refused(serial: str) -> None:
    """Twenty plain characters is what a disk's identity has room for."""
    with pytest.raises(ValidationError):
        NewDisk(serial=serial)


def test_the_console_is_read_without_its_colours() -> None:
    """Escape sequences, blank lines and control characters do not reach the reader."""
    output = "first\x1b[2J\x1b[01;01H\n\n\x1b[0;1mthird\x1b[0m\x08\n  \nfifth\r\n"
    assert ["third", "fifth"] == last_lines(output, 2)


def test_pcs_get_what_the_role_gives_them() -> None:
    """Both templates of the role render with the laboratory's values; nothing is undefined."""
    settings = pxe.pc_settings(Settings(home=Path("/srv/home"), lab_subnet="10.9.0.0/24"))
    values = pxe.role_values(settings, Path("/srv/home/pxe"), lab_subnet(settings))
    dnsmasq, nginx = (pxe.render(f"{name}.conf.j2", values) for name in pxe.SERVICES)
    assert "dhcp-range=10.9.0.2,10.9.0.254,255.255.255.0" in dnsmasq
    assert "dhcp-option=option:router,10.9.0.1" in dnsmasq
    assert "tftp-root=/srv/home/assets/live/boot" in dnsmasq
    assert "listen 10.9.0.1:80 default_server;" in nginx
    assert f"server 10.9.0.1:{settings.api_port} " in nginx


def test_pcs_reach_the_api_through_the_gateway() -> None:
    """Boot scripts and calls home name the gateway, whose word on the caller's address counts."""
    settings = pxe.pc_settings(Settings(lab_subnet="10.9.0.0/24", trusted_proxies=("10.1.1.1",)))
    assert ("http://10.9.0.1",) * 2 == (settings.pxe_url, settings.api_url)
    assert ("10.1.1.1", "10.9.0.1") == settings.trusted_proxies
    assert settings == pxe.pc_settings(settings)


def test_a_laboratory_of_pcs_has_boot_servers_and_no_proxy() -> None:
    """dnsmasq and nginx are supervised; packages come from the frozen mirror."""
    assert ["dnsmasq", "nginx"] == [program.name for program in PcLaboratory.programs]


def test_a_pc_that_nobody_discovered_is_not_found() -> None:
    """No machine is taken for another's network card."""
    assert find_by_mac([], "52:54:00:01:02:03") is None
