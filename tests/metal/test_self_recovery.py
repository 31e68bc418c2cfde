"""One installed disk meets fault after fault. The PC returns untouched, and Muster says why.

The tests are steps. With `MUSTER_TEST_STAND=<home>`, one can be repeated on the
`up --lab-kind pc` that runs in that home, with `MUSTER_GRACE_PERIOD=0` and an installed UEFI PC.
"""

import os
import shlex
import subprocess
from collections.abc import Callable, Iterator
from contextlib import closing, contextmanager
from datetime import datetime
from pathlib import Path

import pytest

from fleet.machines import qmp
from fleet.machines.records import Machine
from fleet.machines.ssh_options import ssh_command
from lab import pc
from lab.pc_store import list_pcs, save_pc
from lab.store import machine_folder
from tests.metal.test_install import DEAD_BATTERY, DISCOVERY_SECONDS, PHASES, UEFI, reached
from tests.metal.up_stand import UpStand, muster, up_stand
from tests.support.page_stand import attached_stand
from tests.support.pcs import tell

pytestmark = [pytest.mark.root, pytest.mark.timeout(7200)]

_RUNNING = os.environ.get("MUSTER_TEST_STAND")
SECONDS = 1500.0
CRASH = "sync; echo c > /proc/sysrq-trigger"
RETRY = "cp /root/initrd* /boot; grub-editenv - unset muster_tried"
RESTART = "it restarted without a shutdown: it froze, crashed or lost power"
MOVED = "its network card was moved or replaced"
KINDS = ("unplanned_", "filesystem_", "network_card_", "kernel_", "cmos_", "unit_")


class Pc:
    def __init__(self, stand: UpStand) -> None:
        self.stand, self.settings = stand, stand.settings
        [self.name] = (each.name for each in list_pcs(self.settings) if each.firmware == "uefi")

    @property
    def machine(self) -> Machine:
        found = self.stand.machine(self.name)
        assert found is not None
        return found

    def shell(self, script: str) -> str:
        command = [*ssh_command(self.settings, self.machine), f"set -e; {script}"]
        return subprocess.check_output(command, input="", text=True, timeout=SECONDS).strip()

    def detached(self, script: str) -> None:
        timer = "--on-active=3 --timer-property=AccuracySec=1"
        self.shell(f"systemd-run --quiet {timer} sh -ec {shlex.quote(script)}")

    def wait(self, condition: Callable[[], object], what: str) -> None:
        self.stand.wait(condition, what, SECONDS, self.name)

    def monitor(self, line: str) -> None:
        folder = machine_folder(self.settings, self.name)
        assert not qmp.execute(folder, "human-monitor-command", **{"command-line": line})

    def refit(self, clock: datetime | None = None, **parts: object) -> None:
        pc.shut_down(self.settings, self.name, SECONDS)
        save_pc(self.settings, self.stand.record(self.name).model_copy(update=parts))
        pc.power_on(self.settings, self.name, clock=clock)

    @contextmanager
    def printing(self, text: str) -> Iterator[None]:
        before = pc.serial_output(self.settings, self.name).count(text)
        yield
        self.wait(lambda: pc.serial_output(self.settings, self.name).count(text) > before, text)

    def next_readings(self) -> None:
        before = self.machine.health.readings.at
        self.wait(lambda: self.machine.health.readings.at != before, "new readings")

    def conditions(self) -> set[tuple[str, str]]:
        return {(e.id, e.text) for e in self.machine.health.problems if e.kind.startswith(KINDS)}

    @contextmanager
    def reporting(self, *expected: str) -> Iterator[None]:
        """Afterwards the PC is online, and exactly these conditions are new."""
        before = self.conditions()
        yield
        self.next_readings()
        self.wait(lambda: len(self.conditions() - before) >= len(expected), "the conditions")
        self.next_readings()
        said = muster(self.settings, "status", "--all", codes=(0, 3))
        tell(said)
        new = [text for _, text in sorted(self.conditions() - before)]
        assert len(expected) == len(new), new
        for wanted, text in zip(expected, new, strict=True):
            assert wanted in text
            assert text in " ".join(said.split())
        assert "" == self.shell("systemctl --failed --no-legend")

    @contextmanager
    def returning(self, *expected: str) -> Iterator[None]:
        with self.reporting(*expected), self.printing(" login: "):
            yield


@pytest.fixture(scope="module")
def old() -> Iterator[Pc]:
    """It has UEFI, which stores a panic. That boots only from virtio, so the e1000e comes later."""
    if _RUNNING:
        with attached_stand(Path(_RUNNING)) as attached:
            stand = UpStand(attached.settings)
            with closing(stand.registry):
                yield Pc(stand)
        return
    with up_stand(grace_period=0) as stand:
        pc.cut_power(stand.settings, "pc-1")
        [disk] = pc.create(stand.settings, UEFI, firmware="uefi").disks
        pc.power_on(stand.settings, UEFI)
        stand.wait(lambda: stand.machine(UEFI), "its discovery", DISCOVERY_SECONDS, UEFI)
        pc.cut_power(stand.settings, UEFI)
        stand.muster("machine", "approve", Pc(stand).machine.name, "--disk", disk.serial, "--wipe")
        pc.power_on(stand.settings, UEFI)
        for kind, seconds in PHASES:
            stand.wait(reached(stand, UEFI, kind), kind, seconds, UEFI)
        yield Pc(stand)


def test_a_replaced_card_works_without_offloading(old: Pc) -> None:
    with old.returning(MOVED):
        old.refit(card="e1000e", card_slot=8)
    offloads = old.shell("ethtool --show-offload $(ifquery --list --allow=hotplug)")
    assert "tcp-segmentation-offload: off" in offloads
    assert "generic-segmentation-offload: off" in offloads


def test_a_panic(old: Pc) -> None:
    with old.returning("it restarted after a kernel panic"):
        old.detached(CRASH)


def test_a_freeze(old: Pc) -> None:
    """The kernel stops without a trace, and only the chipset can end that."""
    assert "iTCO_wdt" == old.shell("cat /sys/class/watchdog/watchdog0/identity")
    with old.returning(RESTART):
        old.detached(f"sysctl kernel.panic=0; rmmod efi_pstore; {CRASH}")


def test_a_damaged_root(old: Pc) -> None:
    """Debian's usual `fsck -a` gives up on a directory without a name."""
    old.shell("rm -rf /lost+found/*; mkdir /victim; echo kept > /victim/file")
    with old.returning("it repaired the damaged filesystem on /dev/vda2", RESTART):
        old.detached(
            "debugfs -V; fsfreeze --freeze /; "
            "printf 'unlink /victim\\nssv state 2\\n' | debugfs -w -f - /dev/vda2; "
            "echo b > /proc/sysrq-trigger"
        )
    assert "kept" == old.shell("cat /lost+found/*/file")


def test_a_moved_card_behind_a_slow_switch(old: Pc) -> None:
    with old.reporting(MOVED):
        with old.printing(" login: "):
            old.refit(card_slot=(old.stand.record(old.name).card_slot or 0) + 1)
            old.monitor("set_link net0 off")
        old.wait(lambda: old.machine.health.status == "offline", "Muster to miss it")
        old.monitor("set_link net0 on")


def test_a_card_that_hangs_is_reset(old: Pc) -> None:
    """QEMU's card never hangs, so the driver's message is made up."""
    card = old.shell("ifquery --list --allow=hotplug")
    changes = f"cat /sys/class/net/{card}/carrier_changes"
    before = old.shell(changes)
    with old.reporting("hung and was reset"):
        old.detached(f"echo 'e1000e {card}: Detected Hardware Unit Hang:' > /dev/kmsg")
    assert before != old.shell(changes)


def test_the_keyboard_opens_emergency_mode(old: Pc) -> None:
    """Both reboots are orderly, so Muster says nothing."""
    repair = "#!/bin/sh\\nsed -i /nowhere/d /etc/fstab; echo TYPED > /dev/ttyS0; reboot\\n"
    old.shell(f"printf '{repair}' > /bin/repair; chmod +x /bin/repair")
    start = len(pc.serial_output(old.settings, old.name))

    def has_typed() -> bool:
        """Keys are lost until the shell has started."""
        for key in (*"repair", "ret"):
            old.monitor(f"sendkey {key} 20")
        return "TYPED" in pc.serial_output(old.settings, old.name)[start:]

    with old.returning():
        with old.printing("Press Enter for"):
            old.detached("echo 'none /nowhere ext4 defaults' >> /etc/fstab; reboot")
        old.wait(has_typed, "the command to run")


def test_a_broken_new_initrd(old: Pc) -> None:
    """The cloud kernel counts as newer, by its name."""
    good = old.shell("uname -r")
    old.shell("apt-get install --yes --no-install-recommends linux-image-cloud-amd64")
    old.shell("cp -n /boot/initrd*cloud* /root; truncate --size 1M /boot/initrd*cloud*")
    with old.returning("did not finish booting, so it runs the last good one"):
        old.detached("reboot")
    assert good == old.shell("uname -r")


def test_a_new_kernel_without_a_driver_for_the_card(old: Pc) -> None:
    with old.returning("found no network, so it runs the last good one"):
        old.detached(f"{RETRY}; reboot")
    assert "cloud" not in old.shell("uname -r")


def test_a_new_kernel_that_works_is_kept_and_a_dead_battery_is_noticed(old: Pc) -> None:
    old.shell(RETRY)
    with old.returning("its CMOS battery is probably dead", MOVED):
        old.refit(DEAD_BATTERY, card="virtio-net-pci", card_slot=None)
    old.wait(lambda: "muster_tried" not in old.shell("grub-editenv - list"), "the trial's end")
    assert "cloud" in old.shell("grep --max-count 1 vmlinuz /boot/grub/grub.cfg")
    assert "panic=" not in old.shell("cat /boot/grub/grub.cfg")
    assert not [name for name, _ in old.conditions() if name.startswith("kernel_fallback")]
