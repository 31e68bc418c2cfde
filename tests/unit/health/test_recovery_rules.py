"""The PC's recovery programs in a folder, and the conditions that their records raise."""

from pathlib import Path

import pytest

from fleet.home.settings import Settings
from roles.common.files.muster_rescue import boot, configure, host, kernel, network
from roles.common.files.muster_rescue.network import DISPLACED, Card
from tests.unit.health.test_machine_rules import DAY, SECONDS, SimulatedMachine

FEATURES = (
    "watchdog",
    "panic_reboot",
    "fsck_repair",
    "e1000e_workaround",
    "keyboard_login",
    "network_failover",
    "kernel_fallback",
)
INCIDENTS = f"{host.STATE}/incidents.prom"
FSTAB = "# /boot/efi was on /dev/sda1\nUUID=A /boot/efi  vfat  umask=0077  0 1\n"
MODIFIED = "\n/dev/sda2: ***** FILE SYSTEM WAS MODIFIED *****\n"
DRAINING = 'node_power_supply_info{status="Discharging"} 1\nnode_power_supply_capacity 80\n'
UNPLUGGED, SECOND = Card("eno1", "first", False), Card("eno2", "second", True)


@pytest.fixture(autouse=True)
def calls(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> list[str]:
    made = list[str]()
    monkeypatch.setattr(host, "ROOT", tmp_path / "pc")
    monkeypatch.setattr(host, "run", lambda *words, **_: made.append(" ".join(words)) or "")
    for folder in (host.STATE, "/var/lib/dpkg"):
        host.path(folder).mkdir(parents=True)
    host.write("/etc/fstab", FSTAB)
    host.write("/etc/network/interfaces", "allow-hotplug eno1\niface eno1 inet dhcp\n")
    return made


@pytest.fixture
def pc(settings: Settings) -> SimulatedMachine:
    return SimulatedMachine(settings)


def start(boot_id: str) -> str:
    host.write("/proc/sys/kernel/random/boot_id", boot_id)
    boot.main()
    return host.read(INCIDENTS)


@pytest.mark.parametrize("feature", FEATURES)
def test_a_switch_takes_back_its_files(feature: str, calls: list[str]):
    configure.configure([])
    changed = configure.configure([feature], check=True)
    assert [] != changed == configure.configure([feature])
    calls.clear()
    assert [] == configure.configure([feature]) == calls
    configure.configure([])
    assert {name for name in (*changed, kernel.GOOD) if host.read(name)} <= {"/etc/fstab"}


def test_the_boot_does_not_depend_on_the_efi_partition():
    configure.configure(FEATURES)
    assert FSTAB.replace("0077", "0077,nofail") == host.read("/etc/fstab")


def test_each_unplanned_restart_is_a_condition_for_a_day(pc: SimulatedMachine):
    assert "" == start("a") == start("a")
    [first] = pc.run(start("b"), DAY // 2, step=DAY // 4)
    assert "without a shutdown" in first
    host.write("/sys/class/watchdog/watchdog0/bootstatus", "32\n")
    second = "it froze, and its watchdog restarted it"
    assert [first, second] == pc.run(start("c"))
    assert [second] == pc.run(start("c"), step=DAY * 3 // 4)
    assert [] == pc.run(step=DAY) == pc.run(start("c"))


@pytest.mark.parametrize(
    ("log", "count"),
    [
        ("/dev/sda2: recovering journal\nClearing orphaned inode 12\n", 0),
        ("Inode 7 extent tree could be narrower.  Optimize? yes\n", 0),
        ('Unconnected directory inode 12 (was in /"a)\nConnect to /lost+found? yes\n', 1),
    ],
)
def test_only_a_real_repair_is_reported(pc: SimulatedMachine, log: str, count: int):
    host.write("/run/initramfs/fsck.log", log + MODIFIED)
    start("a")
    assert ["it repaired the damaged filesystem on /dev/sda2"] * count == pc.run(start("a"))


@pytest.mark.parametrize(
    ("own", "other", "last", "seconds", "takes_over"),
    [
        (None, SECOND, "first", 10, True),
        (None, SECOND._replace(has_carrier=False), "first", 900, False),
        (UNPLUGGED, SECOND, "first", 100, False),
        (UNPLUGGED, SECOND, "second", 10, True),
        (UNPLUGGED._replace(is_stacked=True), SECOND, "first", 900, False),
        (UNPLUGGED._replace(has_carrier=True), SECOND, "second", 900, False),
        (UNPLUGGED._replace(has_carrier=True), SECOND._replace(name=DISPLACED), "", 0, True),
    ],
)
def test_when_another_card_takes_over(
    own: Card | None, other: Card, last: str, seconds: int, takes_over: bool
):
    assert takes_over == bool(network.successor(own, [other], last, seconds))


def test_cards_in_use_are_no_spares():
    assert [SECOND] == network.spares([UNPLUGGED, SECOND, SECOND._replace(has_address=True)])
    host.write("/etc/systemd/system/muster-address.service", "ExecStart=ip link set dev eno2 up")
    assert [] == network.spares([SECOND])


def test_a_moved_cable_keeps_the_name_and_is_reported_once(pc: SimulatedMachine, calls: list[str]):
    failover = network.Failover()
    failover.step([Card("eno1", "first", True, True)], 0)
    failover.step([UNPLUGGED, SECOND], 120)
    renamed = [f"ip link set eno1 name {DISPLACED}", "ip link set eno2 name eno1"]
    assert renamed == [each for each in calls if " name " in each]
    for now in (125, 130):
        failover.step([Card(DISPLACED, "first", False), Card("eno1", "second", True, True)], now)
    expected = "its network link moved to another card; it now uses second"
    assert [expected] == pc.run(host.read(INCIDENTS))


def test_a_kernel_is_good_once_it_has_run(pc: SimulatedMachine, monkeypatch: pytest.MonkeyPatch):
    monkeypatch.setattr(network, "is_connected", lambda: True)
    host.write("/boot/grub/grubenv", "# GRUB\nmuster_tried=6.2+a\n###")
    host.write("/boot/vmlinuz-6.2+a", "kernel")
    kernel.main("6.1")
    [text] = pc.run(host.read(f"{host.RUNTIME}/kernel.prom"))
    assert "6.2+a did not finish booting" in text
    kernel.main("6.2+a")
    assert '"^linux-.*-6[.]2[+]a$"' in host.read(kernel.PROTECTION)


@pytest.mark.parametrize(
    ("metrics", "texts"),
    [
        (DRAINING, ["it has no mains power and runs on its battery (80%)"]),
        (f"{DRAINING}node_power_supply_online 1\n", []),
        (f"{DRAINING}muster_container 1\n", []),
        (DRAINING.replace("{", '{scope="Device",'), []),
        (f"muster_boot_clock_seconds {SECONDS - 900_000 - DAY}\n", []),
        (
            f"muster_boot_clock_seconds {SECONDS - 900_000 - 400 * DAY}\n",
            ["its CMOS battery is probably dead: the clock was 400 days behind at boot"],
        ),
    ],
)
def test_batteries(pc: SimulatedMachine, metrics: str, texts: list[str]):
    assert texts == pc.run(metrics)
