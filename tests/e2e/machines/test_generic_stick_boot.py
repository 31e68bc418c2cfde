"""The generic stick's image: what it holds, and that short boots leave the disk alone."""

import gzip
import json
import lzma
import re
import socket
import subprocess
import tarfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

import pytest

from fleet.base.checksums import sha256_of
from fleet.home.apt.sources import find_mirrors
from lab import pc
from lab.pc_store import NewDisk
from standalone.base.product import PRODUCT
from tests.e2e.boot_disks import bootable_disk
from tests.support.generic_stick import CHOICE, MEMORY_MIB, QUESTION, GenericStand, generic_stand

pytestmark = [pytest.mark.long, pytest.mark.root, pytest.mark.timeout(2400)]

# With its content: programs that read keys have the first line too.
PRIVATE_KEY = re.compile(rb"-----BEGIN [A-Z ]*PRIVATE KEY[A-Z ]*-----\s+(?:.+: .+\s+)*[\w+/]{40}")
FORGE = "https://forge.example/muster.git"


@pytest.fixture(scope="module")
def stand() -> Iterator[GenericStand]:
    with generic_stand() as stand:
        yield stand


def test_the_image_holds_no_private_key_and_nothing_of_this_computer(
    stand: GenericStand, tmp_path: Path
) -> None:
    image, mirror = tmp_path / "muster.iso", find_mirrors(stand.settings).debian
    # With its port, even Debian's own mirror has an address that only this computer uses.
    url = urlsplit(mirror)
    own = url._replace(netloc=f"{url.hostname}:{url.port or socket.getservbyname(url.scheme)}")
    command = [PRODUCT / "muster", "stick", image, "--generic", "--accept-unsigned", "--json"]
    variables = (f"MUSTER_HOME={tmp_path}/home", f"MUSTER_DEBIAN_MIRROR={own.geturl()}")
    made = json.loads(
        subprocess.check_output(
            ["env", *variables, "MUSTER_INSTALL_TIMEZONE=Asia/Thimphu", *command, "--source", FORGE]
        )
    )
    assert (sha256_of(image), FORGE) == (made["sha256"], made["source"])
    assert not list(stand.settings.cache_dir.glob("generic-stick-*"))
    assert not (tmp_path / "home/keys").exists()

    unpack = ["xorriso", "-osirrox", "on", "-indev", image, "-extract", "/", tmp_path / "files"]
    subprocess.run(unpack, check=True, capture_output=True)
    private = [own.netloc, str(PRODUCT), str(stand.settings.cache_dir), "string Asia/Thimphu"]
    seen, found = [], []
    for name, content in contents(tmp_path / "files"):
        seen.append(name)
        found += [(name, text) for text in private if text.encode() in content]
        found += [(name, "a key")] if PRIVATE_KEY.search(content) else []
        if name.endswith(("etc/hostname", "etc/hosts", "etc/mailname")):
            assert socket.gethostname() not in content.decode().replace("localhost", "").split()
    # GnuTLS has published keys for its self-test. Finding those shows that the search works.
    assert [("libgnutls", "a key")] == [
        (Path(name).name.partition(".so")[0], x) for name, x in found
    ]
    assert {"waiting.cpio", "source.tar.gz/source.json", "base-system.tar.gz/etc/passwd"} <= {*seen}


def contents(folder: Path) -> Iterator[tuple[str, bytes]]:
    """Every file, unpacked. Debian's packages are left out: its signature or a pin covers them."""
    for file in folder.rglob("*"):
        if not file.is_file() or file.suffix in {".deb", ".udeb"}:
            continue
        if file.name.endswith(".tar.gz"):
            with tarfile.open(file, "r|gz") as archive:
                for entry in archive:
                    if entry.isreg() and (content := archive.extractfile(entry)):
                        yield f"{file.name}/{entry.name.removeprefix('./')}", content.read()
        else:
            unpack = {".gz": gzip.decompress, ".xz": lzma.decompress}.get(file.suffix, bytes)
            yield file.name, unpack(file.read_bytes())


def test_without_the_confirmation_the_disk_is_unchanged(stand: GenericStand) -> None:
    """A BIOS PC, beside a server that answers "install"."""
    name, disk = "bios", bootable_disk(stand.settings.home / "own.img", "bios")
    disks = [NewDisk(serial="OWN-SYSTEM", image=disk, bus="sata")]
    pc.create(stand.settings, name, disks=disks, stick=stand.make_stick(), memory_mib=MEMORY_MIB)
    before = stand.disk_hash(name)
    pc.power_on(stand.settings, name)

    screen = stand.wait_for_screen(name, CHOICE)
    stand.photograph(name, "choice")
    assert f"A Muster seems to run at {stand.fake_muster} already" in screen
    assert ["1"] == re.findall(r"(\d)\) ", screen)
    assert "Not offered" not in screen
    assert before == stand.disk_hash(name)

    stand.enter(name, "erase")
    stand.wait_for_screen(name, "That is not the number of a disk")
    stand.enter(name, "1")
    assert "serial OWN-SYSTEM" in stand.wait_for_screen(name, QUESTION)
    stand.enter(name, ["ctrl-c", "ctrl-z", *"yes"])
    stand.wait_for_screen(name, "nothing was erased")
    pc.cut_power(stand.settings, name)

    assert before == stand.disk_hash(name)
    assert {"GET /boot/start.ipxe"} == set(stand.asked)
    assert "Starting system log daemon" not in stand.serial(name)
