"""The waiting system and the failure screens, under the installer's own shell."""

import json
import re
from datetime import UTC, datetime
from pathlib import Path

import pytest

from netboot.seed.cpio import CpioFile, write_tar
from netboot.seed.overlay import install_files
from netboot.seed.waiting import WaitingValues, waiting_files
from tests.support.seed import FakeMachine, seed_values

WAIT = "usr/lib/debian-installer-startup.d/S05muster"
CLEAR = "\x1b[2J\x1b[H"


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A PC without any card that has started from the stick. Muster has approved it."""
    machine = FakeMachine(tmp_path.resolve() / "machine")
    root = machine.root
    values = WaitingValues("http://192.0.2.1:8100", "desk", None, datetime.now(UTC))
    machine.install(waiting_files(values, str(root)))
    write(root / "proc", cmdline="muster_stick auto=true ---")
    for program in ("sbin/modprobe", "sbin/blockdev", "usr/bin/mount"):
        machine.program(program)
    machine.program("usr/bin/dmesg", "echo '[ 3.1] tg3: firmware: failed to load tg3.bin (-2)'")
    machine.program("sbin/udhcpc", '[ "$2" = usb0 ]')
    machine.program("usr/bin/wget", f"echo install TOKEN > {root}/muster/answer")
    seed = write_tar([CpioFile("/muster/arguments", b"log_port=5514 ---")])
    (root / "muster/seed.tar").write_bytes(seed)
    return machine


def write(folder: Path, **files: str) -> Path:
    folder.mkdir(parents=True, exist_ok=True)
    for name, text in files.items():
        (folder / name).write_text(f"{text}\n")
    return folder


def card(machine: FakeMachine, name: str, carrier: str) -> Path:
    kind = "DEVTYPE=wlan" if name.startswith("wl") else ""
    files = {"device": "", "address": "52:54:00:12:34:56", "carrier": carrier, "uevent": kind}
    return write(machine.root / "sys/class/net" / name, **files)


def pci(machine: FakeMachine, kind: str, device: str, driver: str = "") -> Path:
    files = {"class": f"0x{kind}00", "vendor": "0x8086", "device": f"0x{device}"}
    folder = write(machine.root / "sys/bus/pci/devices" / device, **files)
    if driver:
        (folder / "driver").symlink_to(f"../../drivers/{driver}")
    return folder


def first_screen(machine: FakeMachine) -> str:
    """During the first pause, an adapter that works is plugged in, and no key is pressed."""
    place = card(machine, "usb0", "1")
    adapter, script = place.rename(machine.root / "adapter"), machine.root / WAIT
    script.write_text(
        re.sub(r"read -r -t \d+ typed", f"! mv {adapter} {place}", script.read_text())
    )
    done = machine.run(WAIT)
    assert 0 == done.returncode, done.stderr
    return done.stdout.split(CLEAR)[1]


def rows(screen: str) -> int:
    return sum(len(line) // 80 + 1 for line in screen.split("\n"))


@pytest.mark.parametrize(
    ("cards", "devices", "cause", "evidence"),
    [
        ({}, [], "No network card was found", "take a photo"),
        ({"wlan0": "0"}, [], "Only a Wi-Fi card", "take a photo"),
        ({}, [("0280", "2723")], "Only a Wi-Fi card", "PCI 8086:2723 Wi-Fi, no driver"),
        ({"wlan0": "0"}, [("0200", "57a0")], "card PCI 8086:57a0.", "Ethernet, no driver"),
        ({"eth0": "0"}, [("0200", "57a0")], "no working driver", "eth0: no link"),
        ({"eth0": "0", "wlan0": ""}, [("0200", "10d3", "e1000e")], "Check the cable", "e1000e"),
        ({"eth0": ""}, [], "may lack firmware", "failed to load tg3.bin"),
        ({"eth0": "0", "eth1": "1"}, [("0200", "57a0")], "no DHCP server", "eth1: link"),
    ],
)
def test_a_pc_without_a_network_says_why_and_tries_again(
    machine: FakeMachine,
    cards: dict[str, str],
    devices: list[tuple[str, ...]],
    cause: str,
    evidence: str,
) -> None:
    for name, carrier in cards.items():
        card(machine, name, carrier)
    for each in devices:
        pci(machine, *each)
    screen = first_screen(machine)
    assert cause in screen
    assert evidence in screen
    assert "new address" not in screen
    assert "wlan0" not in machine.read("calls")


def test_an_unknown_usb_adapter_is_named(machine: FakeMachine) -> None:
    usb = machine.root / "sys/bus/usb/devices"
    write(usb / "1-2", idVendor="0bda", idProduct="8157", product="5G LAN")
    write(usb / "1-2:1.0", bInterfaceClass="ff")
    assert "USB 0bda:8157 5G LAN, no driver" in first_screen(machine)


def test_a_pc_with_an_address_asks_for_musters(machine: FakeMachine) -> None:
    root = machine.root
    card(machine, "eth0", "1")
    machine.program("sbin/udhcpc")
    answer = f"[ ! -e {root}/adapter ] && echo install TOKEN > {root}/muster/answer"
    machine.program("usr/bin/wget", answer)
    screen = first_screen(machine)
    assert "Muster does not answer at 192.0.2.1" in screen
    assert "\nIf Muster has a new address, type it" in screen


@pytest.mark.parametrize("typed", [[], ["nomodeset", "pcie_aspm=off"]])
def test_options_from_the_boot_menu_reach_the_installer(
    machine: FakeMachine, typed: list[str]
) -> None:
    write(machine.root / "proc", cmdline=" ".join(["muster_stick ---", *typed]))
    first_screen(machine)
    assert ["log_port=5514", "---", *typed] == machine.read("muster/cmdline").split()[1:]


def test_rst_and_the_batterys_clock_are_reported(machine: FakeMachine) -> None:
    write(pci(machine, "0104", "2822", "ahci"), remapped_nvme="1")
    write(pci(machine, "0106", "a102", "ahci"), remapped_nvme="0")
    write(machine.root / "sys/class/rtc/rtc0", since_epoch="1230768000")
    facts = json.loads(machine.run("muster/facts.sh").stdout)
    wanted = {"raid_controller": "8086:2822", "remapped_nvme": 1, "clock": 1230768000}
    assert wanted == {name: facts[name] for name in wanted}


def test_an_abort_is_reported_at_once_and_stays_on_the_screen(machine: FakeMachine) -> None:
    machine.install(install_files(seed_values(), str(machine.root)))
    pci(machine, "0104", "2822", "ahci")
    machine.run("muster/choose_disk.sh")
    assert "8086:2822 from RAID or RST to AHCI" in machine.read("dev/console")
    assert "PCI 8086:2822 RAID, driver ahci" in machine.read("dev/console")
    assert ["wget", "sleep", "reboot"] == [call.split()[0] for call in machine.calls[-3:]]


def test_the_cause_never_scrolls_off_the_screen(machine: FakeMachine) -> None:
    machine.install(install_files(seed_values(), str(machine.root)))
    for number in range(20):
        pci(machine, "0200", f"{number:04}")
    machine.run("muster/abort.sh", "a long reason " * 100)
    assert 20 < rows(machine.read("dev/console")) <= 25


def test_ctrl_c_does_not_return_to_the_installer(machine: FakeMachine) -> None:
    machine.install(install_files(seed_values(), str(machine.root)))
    machine.program("usr/bin/sleep", "kill -INT 0")  # `run` gives the script a group of its own
    machine.run("muster/abort.sh", "the reason")
    assert ["sleep 300", "reboot -f"] == machine.calls[-2:]
