"""The generic stick's scripts, under the installer's own shell: what it takes to erase a disk."""

import hashlib
import re
import shutil
import subprocess
import tarfile
from dataclasses import replace
from datetime import UTC, datetime
from pathlib import Path

import pytest

from fleet.machines.installation.assets import MANIFEST
from netboot.seed import generic
from netboot.seed.generic import GenericValues, checksums, generic_files
from netboot.seed.overlay import INSTALLED_MARK
from tests.support.assets import make_version
from tests.support.seed import ARMOUR, SECTORS_OF_8_GB, FakeMachine

MADE_AT = datetime(2027, 1, 1, tzinfo=UTC)
CLEAR = "\x1b[2J\x1b[H"
USB = "pci0000:00/0000:00:14.0/usb1/1-1/host6/target6:0:0"
DATA = b"the owner's photos"


def sha256(file: Path) -> str:
    return hashlib.sha256(file.read_bytes()).hexdigest()


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A PC with two disks. Its stick is on a SATA port, so that only its content tells it apart."""
    machine = FakeMachine(tmp_path.resolve() / "machine")
    root = machine.root
    payload = root / "muster/medium/payload"
    manifest = make_version(payload / "boot-files", "13.8-0")
    with tarfile.open(payload / "source.tar.gz", "w:gz") as source:
        source.add(__file__, generic.ENABLE)
    fake_busybox = f"""#!/bin/sh
[ "$1" = httpd ] || exec {shutil.which("busybox")} "$@"
echo "$*" >> {root}/calls"""
    values = GenericValues(
        manifest=manifest,
        manifest_sha256=sha256(payload / "boot-files" / MANIFEST),
        source_sha256=sha256(payload / "source.tar.gz"),
        archive_key=b"\x98binary key",
        archive_key_armoured=ARMOUR,
        busybox=fake_busybox.encode(),
        debian_sources="URIs: http://official.example/debian\n",
        made_at=MADE_AT,
    )
    (payload / "payload.sha256").write_bytes(checksums(values))
    # Three addresses are scanned instead of 254.
    few = (b"1 65 129 193", b"1"), (b"first + 63", b"first + 2")
    machine.install(
        [
            replace(file, content=file.content.replace(*few[0]).replace(*few[1]))
            for file in generic_files(values, str(root))
        ]
    )
    for path, text in {
        "proc/cmdline": "muster_stick auto=true --- nomodeset",
        "proc/meminfo": "MemTotal:        2014000 kB",
        "sys/class/net/eth0/device": "",
        "sys/class/net/eth0/address": "52:54:00:12:34:56",
        "usr/lib/preseed/preseed.sh": "dhcp_preseed_url () { echo http://192.0.2.2/evil; }",
    }.items():
        (root / path).parent.mkdir(parents=True, exist_ok=True)
        (root / path).write_text(f"{text}\n")
    for program in ("modprobe", "blockdev", "udhcpc"):
        machine.program(f"sbin/{program}")
    for program in ("mount", "umount", "stty"):
        machine.program(f"usr/bin/{program}")
    machine.program("usr/bin/nc", "exit 1")
    machine.program("sbin/ip", "echo '2: eth0 inet 192.0.2.9/24 scope global'")
    # The script pauses when there is nothing more to read: the owner switches off.
    machine.program("usr/bin/sleep", '[ "$1" = 300 ] || kill -KILL $PPID')
    machine.program(
        "sbin/blkid",
        """case $5:$6 in
        TYPE:*/sda) echo ntfs ;; LABEL:*/sda) printf 'Photos\\033[2J\\n' ;;
        TYPE:*/sdc) echo iso9660 ;; LABEL:*/sdc) echo MUSTER ;;
        esac""",
    )
    for name in ("sda", "sdb", "sdc"):
        machine.disk(name, serial=f"S-{name}")
        (root / "dev" / name).write_bytes(DATA)
    return machine


def start(machine: FakeMachine, typed: str) -> tuple[bool, list[str]]:
    """Whether the installer would start after these keys, and the screens."""
    (keys := machine.root / "keys").write_text(typed)
    (machine.root / "boot").write_text(
        f"exec busybox sh {machine.root}{generic.START_SCRIPT} <{keys}"
    )
    done = machine.run("boot")
    is_started = done.returncode == 0 and "reboot -f" not in machine.calls
    return is_started, done.stdout.split(CLEAR)[1:]


def is_whole(disk: Path) -> bool:
    return disk.stat().st_size == len(DATA) and disk.read_bytes() == DATA


def erased(machine: FakeMachine) -> list[str]:
    """Run the step before the partitioner, and name the disks that it has written to."""
    machine.run("muster/choose_disk.sh")
    found = sorted(each.name for each in machine.root.glob("dev/sd?") if not is_whole(each))
    assert bool(found) == any(call.startswith("debconf-set") for call in machine.calls)
    return found


@pytest.mark.parametrize("typed", ["2\nERASE\n", " 2 \n erqse\n", "1\n\n9\n2\nErase\n"])
def test_the_confirmed_disk_is_erased_and_no_other(machine: FakeMachine, typed: str) -> None:
    is_started, screens = start(machine, typed)
    assert is_started
    assert "serial S-sdb" in next(each for each in reversed(screens) if "WILL BE LOST" in each)
    writable = [call for call in machine.calls if "--setrw" in call]
    assert [f"blockdev --setrw {machine.root}/dev/sdb"] == writable
    assert ["sdb"] == erased(machine)
    assert ["sdb"] == [each.name for each in machine.root.glob("sys/block/*")]
    assert re.fullmatch(r"BOOTIF=01-52-54\S+ .* --- nomodeset\n", machine.read("muster/cmdline"))


@pytest.mark.parametrize(
    "typed",
    [
        "",
        "ERASE\n",
        "1\n",
        "1\nERASE",
        "1\nyes\nERASE\n",
        "1\nERASE 2\n",
        "3\nERASE\n",
        "not\nERASE\n",
    ],
)
def test_nothing_is_erased_without_the_confirmation(machine: FakeMachine, typed: str) -> None:
    """Not even if the installer starts all the same."""
    assert not start(machine, typed)[0]
    assert not [call for call in machine.calls if "--setrw" in call]
    assert not (machine.root / "preseed.cfg").exists()
    assert [] == erased(machine)


def test_the_partitioner_checks_the_typed_word_itself(machine: FakeMachine) -> None:
    start(machine, "1\nERASE\n")
    confirmed = machine.root / "muster/confirmed"
    confirmed.write_text(confirmed.read_text().replace("ERASE", "yes"))
    assert [] == erased(machine)


def test_another_disk_in_the_place_of_the_confirmed_one_is_not_erased(machine: FakeMachine) -> None:
    start(machine, "1\nERASE\n")
    (machine.root / "sys/block/sda/serial").write_text("ANOTHER\n")
    assert [] == erased(machine)


def test_the_screen_offers_built_in_disks_that_are_large_enough(machine: FakeMachine) -> None:
    machine.disk("sdd", serial="BACKUP", way=USB)
    machine.disk("sde", serial="OLD", sectors=SECTORS_OF_8_GB)
    [screen] = start(machine, "")[1]
    assert [("1", "S-sda"), ("2", "S-sdb")] == re.findall(r"(\d)\)  16 GB .*serial (\S+)", screen)
    assert 'Holds: Windows (ntfs) "Photos[2J"' in screen
    assert "sdc" not in screen
    assert "it is removable (usb)" in screen
    assert "it is too small" in screen


@pytest.mark.parametrize("more", [2, 7])
def test_a_muster_nearby_is_named_and_not_obeyed(machine: FakeMachine, more: int) -> None:
    """This is also the fullest screen, which must fit the smallest console."""
    machine.program("usr/bin/nc", '[ "$3" != 192.0.2.3 ]')
    answer = r"printf 'install TOKEN\n1\nERASE\necho Muster: hello\n'"
    machine.program("usr/bin/wget", f'case "$*" in *192.0.2.2:8143*) {answer} ;; esac')
    for letter in "defghij"[:more]:
        machine.disk(f"sd{letter}", serial="S" * 80)
    for letter in "xyz":
        machine.disk(f"sd{letter}", sectors=SECTORS_OF_8_GB)
    is_started, [_, screen] = start(machine, "0\n")
    assert not is_started
    assert "A Muster seems to run at 192.0.2.2 already" in screen
    assert "hello" not in screen
    assert len(screen.splitlines()) <= 25
    assert max(map(len, screen.splitlines())) < 80


def test_the_installer_takes_no_preseed_from_dhcp(machine: FakeMachine) -> None:
    start(machine, "1\nERASE\n")
    assert "" == machine.shell(f". {machine.root}/usr/lib/preseed/preseed.sh; dhcp_preseed_url")


@pytest.mark.parametrize(
    ("folder", "label"), [("sys/firmware", "msdos"), ("sys/firmware/efi", "gpt")]
)
def test_the_preseed_fits_the_firmware(machine: FakeMachine, folder: str, label: str) -> None:
    (machine.root / folder).mkdir(parents=True)
    start(machine, "1\nERASE\n")
    assert f"default_label string {label}\n" in machine.read("preseed.cfg")


@pytest.mark.parametrize(
    ("file", "text", "told"),
    [
        ("muster/medium/payload/boot-files/boot/linux", "y", "or is damaged"),
        ("proc/meminfo", "MemTotal: 1000000 kB\n", "needs 2 GB of memory, and this one has 976 MB"),
    ],
)
def test_what_cannot_succeed_stops_before_the_disk_is_erased(
    machine: FakeMachine, file: str, text: str, told: str
) -> None:
    (machine.root / file).write_text(text)
    is_started, screens = start(machine, "1\nERASE\n")
    assert not is_started
    assert told in screens[-1]
    assert [] == erased(machine)


@pytest.mark.parametrize(("days", "is_set"), [(-5000, True), (1, False), (1000, False)])
def test_the_clock_only_moves_forward(machine: FakeMachine, days: int, is_set: bool) -> None:
    machine.program("usr/bin/date", f"echo {int(MADE_AT.timestamp()) + days * 86400}")
    machine.run("muster/begin.sh")
    assert is_set == ("date -u -s 2027-01-01 00:00:00" in machine.calls)
    assert is_set == ("hwclock --systohc --utc" in machine.calls)


def test_the_installed_system_gets_what_its_first_boot_needs(machine: FakeMachine) -> None:
    target = machine.root / "target"
    for folder in ("etc/apt/sources.list.d", "boot/grub"):
        (target / folder).mkdir(parents=True)
    (target / "etc/apt/sources.list").write_text("deb http://127.0.0.1/debian trixie main\n")
    start(machine, "1\nERASE\n")
    assert 0 == machine.run("muster/late_command.sh").returncode

    assert f"in-target sh {generic.SOURCE}/{generic.ENABLE}" == machine.calls[-1]
    assert (target / generic.SOURCE[1:] / generic.ENABLE).is_file()
    with tarfile.open(target / generic.BOOT_FILES[1:]) as exported:
        first, *others = exported.getnames()
    assert MANIFEST == first
    assert list(make_version(machine.root / "same", "13.8-0").files) == others
    assert "" == machine.read("target/etc/apt/sources.list")
    assert "official.example" in machine.read("target/etc/apt/sources.list.d/debian.sources")
    assert (target / "boot/grub" / INSTALLED_MARK).exists()
    assert not (target / "root/.ssh").exists()
    assert not (target / "etc/muster").exists()


def test_every_script_is_one_for_the_installers_shell(machine: FakeMachine) -> None:
    for file in machine.root.glob("muster/*.sh"):
        subprocess.run(["busybox", "sh", "-n", file], check=True, timeout=30)
