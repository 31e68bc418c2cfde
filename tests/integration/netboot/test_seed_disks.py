"""Which disk an install takes: choose_disk.sh under the installer's own shell."""

from pathlib import Path
from typing import Any

import pytest

from netboot.seed.overlay import install_files
from netboot.seed.values import DiskSelector
from tests.support.seed import SECTORS_OF_8_GB, FakeMachine, seed_values

USB = "pci0000:00/0000:00:14.0/usb1/1-1/1-1:1.0/host6/target6:0:0"
NVME = "pci0000:00/0000:00:04.0/nvme/nvme0"
SD_CARD = "pci0000:00/0000:00:1e.6/mmc_host/mmc0"


@pytest.fixture
def machine(tmp_path: Path) -> FakeMachine:
    """A machine without disks."""
    return FakeMachine(tmp_path.resolve() / "machine")


def choose(machine: FakeMachine, by: str = "serial", value: str = "S3Z9NB0K") -> int:
    """Run the choice and return its exit status."""
    disk = DiskSelector.parse({"by": by, "value": value})
    machine.install(install_files(seed_values(disk=disk), str(machine.root)))
    return machine.run("muster/choose_disk.sh").returncode


def reports(machine: FakeMachine) -> list[str]:
    """The programs that were called, by name."""
    return [call.split()[0] for call in machine.calls]


def assert_aborted(machine: FakeMachine, *words: str) -> None:
    """Nothing was allowed, the reason was reported, and the machine left for its disk."""
    assert "" == machine.read("muster/answers.cfg")
    assert "debconf-set-selections" not in reports(machine)
    assert "reboot -f" == machine.calls[-1]
    told = machine.read("told")
    assert '"phase": "aborted"' in told
    for word in words:
        assert word in told


@pytest.fixture(autouse=True)
def keep_reports(machine: FakeMachine) -> None:
    """wget notes the body that it posts."""
    machine.keep_reports()


def test_the_one_disk_with_the_serial_is_chosen(machine: FakeMachine) -> None:
    """Exactly one fixed disk matches: it alone is named to the installer."""
    machine.disk("sda", serial="OTHER")
    machine.disk("sdb", serial="S3Z9NB0K")
    assert 0 == choose(machine)
    answers = machine.read("muster/answers.cfg").splitlines()
    assert f"d-i partman-auto/disk string {machine.root}/dev/sdb" in answers
    assert f"d-i grub-installer/bootdev string {machine.root}/dev/sdb" in answers
    assert "d-i partman/confirm boolean true" in answers
    assert '"phase": "disk-chosen"' in machine.read("told")
    assert ["debconf-set-selections", "udevadm"] == reports(machine)[-2:]


def test_the_other_disks_are_hidden_from_the_installer(machine: FakeMachine) -> None:
    """No step of the installer can write on a disk that the kernel has let go."""
    machine.disk("sda", serial="OTHER")
    machine.disk("sdb", serial="S3Z9NB0K")
    machine.disk("sdc", serial="STICK", way=USB, removable="1")
    assert 0 == choose(machine)
    assert ["sdb"] == [path.name for path in (machine.root / "sys/block").iterdir()]


def test_a_disk_that_cannot_be_hidden_aborts(machine: FakeMachine) -> None:
    """Better no install than one beside a disk that could be written."""
    machine.disk("sdb", serial="S3Z9NB0K")
    machine.unbindable = False
    machine.disk("sda", serial="OTHER")
    choose(machine)
    assert_aborted(machine, "sda", "cannot be hidden")


def test_no_disk_with_the_serial_aborts_and_names_those_present(machine: FakeMachine) -> None:
    """The operator reads which serials are there."""
    machine.disk("sda", serial="OTHER")
    choose(machine)
    assert_aborted(machine, "no disk with serial 'S3Z9NB0K'", "serial OTHER", "MODEL OF sda")


def test_a_disk_is_described_by_what_it_tells(machine: FakeMachine) -> None:
    """A virtual disk has no model, a cheap one no serial; the line still reads."""
    machine.disk("sda", serial="S1", sectors=4096)
    (machine.disk("vda", sectors=2048) / "device/model").unlink()
    machine.install(install_files(seed_values(), str(machine.root)))
    expected = "sda (MODEL OF sda, 2 MiB, serial S1), vda (no model, 1 MiB, serial unknown)\n"
    assert expected == machine.shell("described_all")


def test_no_disk_at_all_aborts(machine: FakeMachine) -> None:
    """A machine without disks says so."""
    choose(machine)
    assert_aborted(machine, "no disk at all")


def test_two_disks_with_the_serial_abort(machine: FakeMachine) -> None:
    """A serial that two disks tell chooses neither."""
    machine.disk("sda", serial="S3Z9NB0K")
    machine.disk("sdb", serial="S3Z9NB0K")
    choose(machine)
    assert_aborted(machine, "more than one disk", "sda sdb")


@pytest.mark.parametrize(
    ("way", "attributes", "why"),
    [
        (USB, {"removable": "1"}, "it is removable"),
        (USB, {"removable": "0"}, "it is removable (usb)"),
        (SD_CARD, {"device__type": "SD"}, "it is removable (sd)"),
        ("pci0000:00/ata1", {"removable": "1"}, "it is removable"),
        ("pci0000:00/ata1", {"ro": "1"}, "it is read-only"),
    ],
)
def test_an_unfit_disk_is_never_chosen(
    machine: FakeMachine, way: str, attributes: dict[str, Any], why: str
) -> None:
    """A removable or read-only disk aborts the install even when its serial was approved."""
    machine.disk("sda", serial="S3Z9NB0K", way=way, **attributes)
    choose(machine)
    assert_aborted(machine, why)


@pytest.mark.parametrize(("by", "value"), [("serial", "S3Z9NB0K"), ("smallest", "")])
def test_a_disk_that_is_too_small_is_never_exchanged_for_another(
    machine: FakeMachine, by: str, value: str
) -> None:
    """The installer would stop on it and wait; and who approved the smallest meant that one."""
    machine.disk("sda", serial="S3Z9NB0K", sectors=SECTORS_OF_8_GB)
    machine.disk("sdb", serial="DATA", sectors=SECTORS_OF_8_GB * 100)
    choose(machine, by, value)
    assert_aborted(machine, "sda", "too small")


@pytest.mark.parametrize(("name", "device"), [("sda", "sda1"), ("nvme0n1", "nvme0n1p2")])
def test_a_mounted_disk_is_never_chosen(machine: FakeMachine, name: str, device: str) -> None:
    """What the installer itself was started from is in use."""
    machine.disk(name, serial="S3Z9NB0K")
    line = f"{machine.root}/dev/{device} /media vfat ro 0 0\n"
    (machine.root / "proc/mounts").write_text(line)
    choose(machine)
    assert_aborted(machine, "it is in use")


@pytest.mark.parametrize(
    "serial",
    ["WD WX 11", 'quo"ted', "it's", "a$(reboot)b", "`id`", "-e", "back\\slash", "*", "x;y|z"],
)
def test_odd_serials_are_compared_and_never_run(machine: FakeMachine, serial: str) -> None:
    """A serial is data: spaces, quotes and substitutions stand for themselves."""
    machine.disk("sda", serial="OTHER")
    machine.disk("sdb", serial=serial)
    assert 0 == choose(machine, value=serial)
    assert f"partman-auto/disk string {machine.root}/dev/sdb" in machine.read("muster/answers.cfg")
    assert "reboot" not in reports(machine)


@pytest.mark.parametrize("serial", ["S3Z9", "S3Z9NB0K1", "s3z9nb0k", "S3Z9NB0.", ".*"])
def test_a_serial_that_resembles_is_another(machine: FakeMachine, serial: str) -> None:
    """The whole serial is compared, letter by letter."""
    machine.disk("sda", serial=serial)
    choose(machine)
    assert_aborted(machine, "no disk with serial")


def test_white_space_around_a_serial_does_not_count(machine: FakeMachine) -> None:
    """Disks pad their serials."""
    machine.disk("sda", serial="   S3Z9NB0K        ")
    assert 0 == choose(machine)


def test_a_serial_is_found_wherever_the_kernel_keeps_it(machine: FakeMachine) -> None:
    """NVMe has it below the device, SCSI in page 0x80, others only in udev's database."""
    machine.disk("nvme0n1", way=NVME, device__serial="NVME1  ")
    page = machine.disk("sda") / "device/vpd_pg80"
    page.write_bytes(b"\x00\x80\x00\x08  ATA1 \x00")
    machine.disk("sdb")
    (machine.root / "run/udev/data/b8:48").write_text("E:ID_SERIAL_SHORT=UDEV1\n")
    machine.install(install_files(seed_values(), str(machine.root)))
    told = machine.shell('for disk in $(disks); do echo "$disk $(serials "$disk")"; done')
    assert ["nvme0n1 NVME1", "sda ATA1", "sdb UDEV1"] == told.splitlines()


def test_a_disk_without_a_serial_matches_nothing(machine: FakeMachine) -> None:
    """An empty serial is no serial."""
    machine.disk("sda")
    choose(machine)
    assert_aborted(machine, "no disk with serial")


def test_a_disk_is_chosen_by_its_id(machine: FakeMachine) -> None:
    """/dev/disk/by-id leads to one whole disk."""
    machine.disk("sda", serial="A")
    machine.disk("sdb", serial="B")
    (machine.root / "dev/disk/by-id/ata-B").symlink_to("../../sdb")
    assert 0 == choose(machine, "id", "ata-B")
    assert f"partman-auto/disk string {machine.root}/dev/sdb" in machine.read("muster/answers.cfg")


@pytest.mark.parametrize("target", ["../../sda1", "../../gone", "../../null"])
def test_an_id_that_names_no_whole_disk_aborts(machine: FakeMachine, target: str) -> None:
    """A partition, a disk that went, and what is no disk are none."""
    machine.disk("sda", serial="A")
    (machine.root / "dev/disk/by-id/ata-A").symlink_to(target)
    choose(machine, "id", "ata-A")
    assert_aborted(machine, "no disk with id 'ata-A'")


def test_an_unknown_id_aborts(machine: FakeMachine) -> None:
    """No link, no disk."""
    machine.disk("sda", serial="A")
    choose(machine, "id", "ata-A")
    assert_aborted(machine, "no disk with id 'ata-A'")


def test_the_smallest_fixed_disk_is_chosen(machine: FakeMachine) -> None:
    """USB sticks are smaller and do not count."""
    machine.disk("sda", serial="A", sectors=SECTORS_OF_8_GB * 20)
    machine.disk("sdb", serial="B", sectors=SECTORS_OF_8_GB * 3)
    machine.disk("sdc", serial="C", sectors=1000, way=USB)
    machine.disk("sdd", serial="D", sectors=0)
    assert 0 == choose(machine, "smallest", "")
    assert f"partman-auto/disk string {machine.root}/dev/sdb" in machine.read("muster/answers.cfg")


def test_two_equally_small_disks_are_ambiguous(machine: FakeMachine) -> None:
    """Which of them would be a guess."""
    machine.disk("sda", serial="A")
    machine.disk("sdb", serial="B")
    machine.disk("sdc", serial="C", sectors=SECTORS_OF_8_GB * 3)
    choose(machine, "smallest", "")
    assert_aborted(machine, "more than one disk with the smallest size (sda sdb)")


def test_the_boot_medium_is_never_the_smallest_disk(machine: FakeMachine) -> None:
    """A medium that is mounted is left out."""
    machine.disk("sda", serial="A", sectors=1000)
    machine.disk("sdb", serial="B")
    (machine.root / "proc/mounts").write_text(f"{machine.root}/dev/sda1 /media vfat ro 0 0\n")
    assert 0 == choose(machine, "smallest", "")
    assert f"partman-auto/disk string {machine.root}/dev/sdb" in machine.read("muster/answers.cfg")


def test_what_is_no_disk_is_not_seen(machine: FakeMachine) -> None:
    """Loops, memory disks, CD drives, eMMC boot partitions and hidden paths are none."""
    for name in ("loop0", "ram0", "sr0", "md0", "dm-0", "zram0", "mmcblk0boot0"):
        machine.disk(name, serial="S3Z9NB0K")
    machine.disk("nvme0c0n1", serial="S3Z9NB0K", hidden="1")
    choose(machine)
    assert_aborted(machine, "no disk at all")


def test_a_server_that_does_not_confirm_the_disk_aborts(machine: FakeMachine) -> None:
    """A revoked grant, or a server that is away, leaves the disk as it is."""
    machine.program("usr/bin/wget", "exit 8")
    machine.disk("sda", serial="S3Z9NB0K")
    choose(machine)
    assert "" == machine.read("muster/answers.cfg")
    assert "reboot -f" == machine.calls[-1]


@pytest.mark.parametrize("serial", ["S3Z9NB0K", "OTHER"])
def test_old_marks_are_forgotten_on_the_confirmed_disk_alone(
    machine: FakeMachine, serial: str
) -> None:
    """The partitioner would stop at an array or a volume group that lacks its other disks; a disk
    that was not approved keeps what it has.
    """
    mark, mib = b"LVM2 001", 1 << 20
    marked = mark + bytes(8 * mib - 2 * len(mark)) + mark
    machine.disk("sda", serial="ANOTHER")
    folder = machine.disk("sdb", serial=serial, sectors=SECTORS_OF_8_GB * 2)
    (folder / "sdb1").mkdir()
    (folder / "sdb1/size").write_text(f"{8 * mib // 512}\n")
    for name in ("sda", "sdb", "sdb1"):
        (machine.root / "dev" / name).write_bytes(marked)
    assert 0 == choose(machine)
    is_forgotten = serial == "S3Z9NB0K"
    partition = (machine.root / "dev/sdb1").read_bytes()
    assert (8 * mib, 0 if is_forgotten else 2) == (len(partition), partition.count(mark))
    with (machine.root / "dev/sdb").open("rb") as disk:
        assert is_forgotten == (disk.read(mib) == bytes(mib))
    assert marked == (machine.root / "dev/sda").read_bytes()


def test_answers_that_the_installer_refuses_abort(machine: FakeMachine) -> None:
    """A disk that could not be named to the partitioner ends the install."""
    machine.program("bin/debconf-set-selections", "exit 1")
    machine.disk("sda", serial="S3Z9NB0K")
    choose(machine)
    assert "reboot -f" == machine.calls[-1]
    assert "did not take the answers" in machine.read("told")


def guard(machine: FakeMachine, *devices: str) -> int:
    """Let the guard see what the partitioner sees."""
    machine.install(install_files(seed_values(), str(machine.root)))
    for number, device in enumerate(devices):
        folder = machine.root / "var/lib/partman/devices" / str(number)
        folder.mkdir()
        (folder / "device").write_text(device)
    return machine.run("usr/lib/partman/init.d/31muster").returncode


def test_the_guard_passes_the_chosen_disk_and_its_volumes(machine: FakeMachine) -> None:
    """Volumes of an older install lie on the chosen disk: no other is there."""
    (machine.root / "muster/chosen").write_text("/dev/sda\n")
    assert 0 == guard(machine, "/dev/sda", "/dev/mapper/old-root", "/dev/md0")
    assert [] == machine.calls


@pytest.mark.parametrize("chosen", ["/dev/sda", ""])
def test_the_guard_stops_at_a_disk_that_appeared_later(machine: FakeMachine, chosen: str) -> None:
    """A stick that is plugged in after the choice ends the install, before anything is written."""
    if chosen:
        (machine.root / "muster/chosen").write_text(f"{chosen}\n")
    guard(machine, "/dev/sda", "/dev/sdb")
    assert "reboot -f" == machine.calls[-1]
    assert "the partitioner sees /dev/sd" in machine.read("told")
