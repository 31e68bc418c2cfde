"""What an inspection tells: facts.sh and inspect.sh under the installer's own shell."""

import json
from pathlib import Path
from typing import Any

import pytest

from netboot.boot.inspection_route import Inspection
from netboot.seed.overlay import inspection_files
from tests.support.seed import INSPECTION, FakeMachine

CPU = """processor\t: 0
model name\t: Intel(R) Core(TM)2 Duo CPU     E8400  @ 3.00GHz
flags\t\t: fpu vme lm
processor\t: 1
model name\t: Intel(R) Core(TM)2 Duo CPU     E8400  @ 3.00GHz
"""
BLKID = """case $4 in
*/sda) echo PTTYPE=dos ;;
*/sda1) printf 'TYPE=ntfs\\nLABEL=My "Data" \\\\ $(id)\\nPART_ENTRY_TYPE=0x7\\n' ;;
*) exit 2 ;;
esac"""
SCRIPT = "usr/lib/debian-installer-startup.d/S12muster"


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A PC with one card and one disk that has one partition."""
    machine = FakeMachine(tmp_path.resolve() / "machine")
    root = machine.root
    (root / "proc/cpuinfo").write_text(CPU)
    (root / "proc/meminfo").write_text("MemTotal:        4030464 kB\nMemFree: 1 kB\n")
    (root / "proc/cmdline").write_text("auto=true BOOTIF=01-52-54-00-12-34-5F quiet\n")
    dmi = root / "sys/class/dmi/id"
    dmi.mkdir(parents=True)
    (dmi / "sys_vendor").write_text("Dell Inc.\n")
    (dmi / "product_name").write_text("OptiPlex 760\n")
    (dmi / "product_serial").write_text('"; rm -rf / #\n')
    _card(root, "enp1s0", "52:54:00:00:00:01", "0")
    _card(root, "enp0s25", "52:54:00:12:34:5f", "1")
    (root / "sys/class/net/lo").mkdir()
    for name, kind in (("0000:00:02.0", "0x030000"), ("0000:00:1f.2", "0x010601")):
        device = root / "sys/bus/pci/devices" / name
        device.mkdir(parents=True)
        for file, text in (("class", kind), ("vendor", "0x8086"), ("device", "0x2e32")):
            (device / file).write_text(f"{text}\n")
    disk = machine.disk("sda", serial="WD 1", queue__rotational="1", sectors=2048)
    (disk / "sda1").mkdir()
    (disk / "sda1/partition").write_text("1\n")
    (disk / "sda1/size").write_text("1024\n")
    (root / "dev/disk/by-id/ata-WD_1").symlink_to("../../sda")
    (root / "dev/disk/by-id/ata-WD_1-part1").symlink_to("../../sda1")
    machine.program("sbin/blkid", BLKID)
    for program in ("sbin/modprobe", "sbin/blockdev", "sbin/udhcpc"):
        machine.program(program)
    machine.install(inspection_files(INSPECTION, str(root)))
    return machine


def _card(root: Path, name: str, mac: str, carrier: str) -> None:
    folder = root / "sys/class/net" / name
    (folder / "device").mkdir(parents=True)
    driver = root / "sys/bus/pci/drivers/e1000e"
    driver.mkdir(parents=True, exist_ok=True)
    (folder / "device/driver").symlink_to(driver)
    for attribute, text in (("address", mac), ("carrier", carrier), ("speed", "-1")):
        (folder / attribute).write_text(f"{text}\n")


def facts(machine: FakeMachine) -> dict[str, Any]:
    """What facts.sh prints."""
    return json.loads(machine.run("muster/facts.sh").stdout)


def test_a_pc_tells_what_it_is_made_of(machine: FakeMachine) -> None:
    """Everything an operator needs to choose a disk from a list."""
    found = facts(machine)
    del found["clock"], found["architecture"]
    assert {
        "cpu_model": "Intel(R) Core(TM)2 Duo CPU     E8400  @ 3.00GHz",
        "cpu_flags": "fpu vme lm",
        "cores": 2,
        "memory_bytes": 4_127_195_136,
        "firmware": "bios",
        "vendor": "Dell Inc.",
        "product": "OptiPlex 760",
        "serial": '"; rm -rf / #',
        "uuid": None,
        "bios_version": None,
        "bios_date": None,
        "raid_controller": None,
        "remapped_nvme": None,
        "nics": [
            {
                "name": "enp0s25",
                "mac": "52:54:00:12:34:5f",
                "speed_mbit": None,
                "driver": "e1000e",
                "link": True,
            },
            {
                "name": "enp1s0",
                "mac": "52:54:00:00:00:01",
                "speed_mbit": None,
                "driver": "e1000e",
                "link": False,
            },
        ],
        "disks": [
            {
                "name": "sda",
                "model": "MODEL OF sda",
                "serial": "WD 1",
                "by_id": ["ata-WD_1"],
                "size_bytes": 1_048_576,
                "removable": False,
                "rotational": True,
                "transport": "ata/scsi",
                "unfit": None,
                "health": "unknown",
                "table": "dos",
                "filesystem": None,
                "partitions": [
                    {
                        "number": 1,
                        "size_bytes": 524_288,
                        "filesystem": "ntfs",
                        "label": 'My "Data" \\ $(id)',
                        "type": "0x7",
                    }
                ],
            },
        ],
        "gpus": [{"pci_id": "8086:2e32", "driver": None, "memory_bytes": None}],
    } == found


@pytest.mark.parametrize(
    ("said", "health"),
    [
        ("SMART overall-health self-assessment test result: PASSED", "passed"),
        ("SMART overall-health self-assessment test result: FAILED!", "failing"),
        ("SMART overall-health self-assessment test result: UNKNOWN!", "unknown"),
        ("SMART Health Status: OK", "passed"),
        ("SMART Health Status: FIRMWARE IMPENDING FAILURE", "failing"),
        ("SMART Disabled. Use option -s with argument 'on' to enable it.", "unknown"),
        ("/dev/vda: Unable to detect device type", "unknown"),
    ],
)
def test_a_disk_tells_its_health(machine: FakeMachine, said: str, health: str) -> None:
    """In the words that smartctl has for ATA and NVMe, and for SCSI."""
    loader = "usr/lib/muster/ld-linux-x86-64.so.2"
    (machine.root / loader).parent.mkdir()
    machine.program(loader, f'echo "{said}"')
    [disk] = facts(machine)["disks"]
    assert health == disk["health"]
    [asked] = [call for call in machine.calls if call.startswith("ld-linux")]
    assert asked.endswith(f"/smartctl --health {machine.root}/dev/sda")


def test_the_api_takes_what_a_pc_tells(machine: FakeMachine) -> None:
    """The two sides name their fields alike: nothing is lost on the way."""
    found = facts(machine)
    kept = Inspection.model_validate(found).model_dump(mode="json")
    assert found | {"x86_64_level": 1, "avx": False, "memory_bandwidth": None} == kept


def test_uefi_is_told_apart(machine: FakeMachine) -> None:
    """By the folder that the kernel makes."""
    (machine.root / "sys/firmware/efi").mkdir(parents=True)
    assert "uefi" == facts(machine)["firmware"]


def test_a_pc_without_anything_is_still_told(tmp_path: Path) -> None:
    """No file of the kernel's is taken for granted."""
    machine = FakeMachine(tmp_path.resolve() / "bare")
    machine.install(inspection_files(INSPECTION, str(machine.root)))
    found = facts(machine)
    assert ([], [], None, 0) == (
        found["disks"],
        found["nics"],
        found["cpu_model"],
        found["memory_bytes"],
    )


@pytest.mark.parametrize("text", ["ü\u2028x", "a\tb", "\x1b[2J", "x" * 5000, '\\"', "*", "%s%n"])
def test_any_text_is_still_json(machine: FakeMachine, text: str) -> None:
    """A vendor's text cannot break the report, and is cut."""
    (machine.root / "sys/class/dmi/id/sys_vendor").write_text(f"{text}\n")
    expected = "".join(sign for sign in text.replace("\t", " ") if " " <= sign <= "~")[:255]
    assert (expected or None) == facts(machine)["vendor"]


def test_numbers_are_numbers(machine: FakeMachine) -> None:
    """Leading zeros, signs and endless digits make no invalid JSON."""
    speed = machine.root / "sys/class/net/enp0s25/speed"
    for text, expected in (("0100", 100), ("1000", 1000), ("9" * 40, None), ("0", 0)):
        speed.write_text(f"{text}\n")
        assert expected == facts(machine)["nics"][0]["speed_mbit"]


def test_an_inspection_sends_the_facts_and_reboots(machine: FakeMachine) -> None:
    """It sets every disk read-only, and starts no installer after it."""
    machine.keep_reports()
    machine.run(SCRIPT)
    calls = machine.calls
    assert f"blockdev --setro {machine.root}/dev/sda" in calls
    first = next(call for call in calls if call.startswith("udhcpc"))
    assert first.startswith("udhcpc -i enp0s25 "), "the card that it was booted from comes first"
    started, sent = (json.loads(line) for line in machine.read("told").splitlines())
    assert {"phase": "started", "message": "inspection"} == started
    assert ["sda"] == [disk["name"] for disk in sent["disks"]]
    assert [INSPECTION.inspection_url, INSPECTION.report.report_url] == sorted(
        call.split()[-1] for call in calls if call.startswith("wget")
    )
    assert "reboot -f" == calls[-1]


def test_disks_set_read_only_by_the_inspection_are_not_unfit(machine: FakeMachine) -> None:
    """Only what was read-only before is."""
    machine.disk("sdb", ro="1")
    (machine.root / "muster/read-only").write_text("sdb\n")
    (machine.root / "sys/block/sda/ro").write_text("1\n")
    unfit = {disk["name"]: disk["unfit"] for disk in facts(machine)["disks"]}
    assert {"sda": None, "sdb": "it is read-only"} == unfit


def test_facts_that_are_not_taken_are_told_and_the_pc_leaves(machine: FakeMachine) -> None:
    """A server that refuses does not keep the PC."""
    machine.program(
        "usr/bin/wget", 'case $* in *inspection) exit 8 ;; esac; cat "$HERE" >/dev/null 2>&1'
    )
    machine.run(SCRIPT)
    assert "reboot -f" == machine.calls[-1]
    assert machine.calls[-2].startswith("wget")


def test_an_inspection_without_a_network_leaves(machine: FakeMachine) -> None:
    """Three rounds over all cards, then the local disk."""
    machine.program("sbin/udhcpc", "exit 1")
    assert "no DHCP server" in machine.run(SCRIPT).stdout
    assert 6 == sum(call.startswith("udhcpc") for call in machine.calls)
    assert "reboot -f" == machine.calls[-1]
    assert not any(call.startswith("wget") for call in machine.calls)
