"""What must stop an installer before it writes anything, and what must not start one again."""

import os
import re
import shutil
from collections.abc import Iterator

import pytest

from fleet.home.settings import Settings
from fleet.machines.installation.assets import live_id
from lab import pc
from lab.pc_store import NewDisk
from tasks.machines.assets.archive_key import ArchiveKey
from tests.e2e.boot_disks import bootable_disk
from tests.support.pcs import PcStand, pc_stand

pytestmark = [pytest.mark.root, pytest.mark.timeout(3600)]

NAME, SERIAL = "pc-1", "LABDISK1"
REACHED_SECONDS = 1800.0
BOOT_SECONDS = 480.0
_REFUSED = re.compile(
    r"bad signature|not signed|no valid|can't check signature|no public key", re.I
)


@pytest.fixture
def stand() -> Iterator[PcStand]:
    """A PC whose disk boots, discovered and switched off."""
    with pc_stand() as stand:
        image = bootable_disk(stand.settings.home / "disk.img", "bios")
        disk = NewDisk(serial=SERIAL, image=image)
        pc.create(stand.settings, NAME, disks=[disk])
        pc.power_on(stand.settings, NAME)
        stand.wait(lambda: stand.machine(NAME) is not None, "its discovery", BOOT_SECONDS, NAME)
        pc.cut_power(stand.settings, NAME)
        yield stand


def test_a_mirror_signed_by_another_key_stops_the_installer(stand: PcStand) -> None:
    """The key in the initrd is not the one that signed: nothing is loaded, nothing is written."""
    forge_key(stand.settings)
    before = stand.disk_hash(NAME)
    stand.allow_install(NAME, SERIAL)
    pc.power_on(stand.settings, NAME)
    stand.wait(
        lambda: _REFUSED.search(said(stand)), "the installer to refuse", REACHED_SECONDS, NAME
    )
    pc.cut_power(stand.settings, NAME)
    assert before == stand.disk_hash(NAME)
    assert "installer-disk-chosen" not in stand.kinds(NAME)
    assert '.udeb"' not in stand.settings.nginx_log.read_text()


def test_a_power_cut_in_mid_install_is_not_followed_by_another(stand: PcStand) -> None:
    """Cut off while it partitions, the PC is told to boot its own disk ever after."""
    stand.allow_install(NAME, SERIAL)
    pc.power_on(stand.settings, NAME)
    stand.wait(
        lambda: "installer-disk-chosen" in stand.kinds(NAME),
        "the installer to choose its disk",
        REACHED_SECONDS,
        NAME,
    )
    pc.cut_power(stand.settings, NAME)
    told = stand.serial(NAME).count("booting the local disk")
    started = stand.serial(NAME).count("Muster: installing Debian")
    pc.power_on(stand.settings, NAME)
    stand.wait(
        lambda: stand.serial(NAME).count("booting the local disk") > told,
        "the PC to be told to boot its own disk",
        BOOT_SECONDS,
        NAME,
    )
    assert started == stand.serial(NAME).count("Muster: installing Debian")
    machine = stand.machine(NAME)
    assert machine is not None
    assert "installing" == machine.state


def forge_key(settings: Settings) -> None:
    """Put another home's public key where the seed takes ours from; all else stays."""
    shared = (settings.home / "assets").resolve()
    (settings.home / "assets").unlink()
    shutil.copytree(shared, settings.home / "assets", symlinks=True, copy_function=_link_or_copy)
    boot = settings.home / "assets" / "versions" / (live_id(settings) or "") / "boot"
    key = ArchiveKey(Settings(home=settings.home / "forger")).ensure()
    for name, content in (("gpg", key.binary), ("asc", key.armoured)):
        (boot / f"archive-key.{name}").unlink()
        (boot / f"archive-key.{name}").write_bytes(content)


def said(stand: PcStand) -> str:
    """The serial console, and what the installer's syslog brought."""
    logs = stand.settings.installs_dir.glob("*/*.log")
    return stand.serial(NAME) + "".join(log.read_text(errors="replace") for log in logs)


def _link_or_copy(source: str, target: str) -> None:
    try:
        os.link(source, target)
    except OSError:
        shutil.copy2(source, target)
