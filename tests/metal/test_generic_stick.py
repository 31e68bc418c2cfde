"""The first PC: one installation from the generic stick, until the first boot's unit runs."""

import re
from collections.abc import Iterator
from datetime import UTC, datetime

import pytest

from lab import pc
from lab.pc_store import NewDisk
from netboot.seed.generic import BOOT_FILES, SOURCE
from tests.e2e.boot_disks import bootable_disk
from tests.support.generic_stick import CHOICE, MEMORY_MIB, QUESTION, GenericStand, generic_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(7200)]

NAME = "first"
STOPPED = "restarts by itself in 5 minutes"
FACTS = f"""
fact() {{ echo "FACT $1=$(echo $2)"; }}
fact year "$(date +%Y)"
fact secure-boot "$(dmesg | grep -c 'secureboot: Secure boot enabled')"
fact unit "$(systemctl is-active muster-setup)"
fact disk "$(lsblk -no SERIAL "/dev/$(lsblk -no PKNAME "$(findmnt -no SOURCE /)")")"
fact mirrors "$(apt-get indextargets --no-release-info --format '$(SITE)' | sort -u)"
fact keys "$(find /root/.ssh /etc/muster /etc/apt/trusted.gpg.d/muster* -type f 2> /dev/null)"
fact boot-files "$(tar -tf {BOOT_FILES} | head -n 1)"
fact launcher "$(stat -c %U:%a {SOURCE} {SOURCE}/cli {SOURCE}/muster)"
"""


@pytest.fixture
def stand() -> Iterator[GenericStand]:
    with generic_stand() as stand:
        yield stand


def test_the_confirmed_disk_gets_a_system_that_sets_up_muster(stand: GenericStand) -> None:
    """With Secure Boot, another system's disk, a dead battery, and the stick left in."""
    other = bootable_disk(stand.settings.home / "other.img", "uefi")
    disks = [NewDisk(serial="KEPT", image=other, bus="sata"), NewDisk(serial="CHOSEN")]
    stick = stand.make_stick(FACTS)
    pc.create(
        stand.settings, NAME, disks=disks, secure_boot=True, stick=stick, memory_mib=MEMORY_MIB
    )
    kept = stand.disk_hash(NAME)
    pc.power_on(stand.settings, NAME, clock=datetime(2008, 1, 1, tzinfo=UTC))

    [number] = re.findall(r"(\d)\) [^)]* serial CHOSEN", stand.wait_for_screen(NAME, CHOICE))
    stand.enter(NAME, number)
    assert "serial CHOSEN" in stand.wait_for_screen(NAME, QUESTION)
    stand.photograph(NAME, "confirmation")
    stand.enter(NAME, "erase")
    for text in ("muster: partitioned", "muster: base-installed", "muster: finished"):
        wait_for(stand, text)
    wait_for(stand, "Muster is setting up this PC")
    # The router leads nowhere, and the laboratory's mirror does not run.
    wait_for(stand, "Waiting for the Internet")
    stand.photograph(NAME, "first-boot")
    said = stand.serial(NAME)
    pc.cut_power(stand.settings, NAME)

    facts = dict(re.findall(r"FACT ([a-z-]+)=(.*)", said))
    assert int(facts.pop("year")) >= datetime.now(UTC).year - 1
    assert {
        "secure-boot": "1",
        "unit": "active",
        "disk": "CHOSEN",
        "mirrors": f"{stand.mirror} {stand.mirror}-security",
        "keys": "",
        "boot-files": "manifest.json",
        "launcher": "root:755 root:755 root:755",
    } == facts
    assert "Muster: starting the installed system" in said
    assert kept == stand.disk_hash(NAME)
    assert {"GET /boot/start.ipxe"} == set(stand.asked)


def wait_for(stand: GenericStand, text: str) -> None:
    """Fail at once if the installation has stopped."""
    stand.wait(lambda: re.search(f"{text}|{STOPPED}", stand.serial(NAME)), text, 2400.0, NAME)
    assert STOPPED not in stand.serial(NAME), stand.explain(NAME)
