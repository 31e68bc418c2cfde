"""The assets built of the host's own mirror, with apt as the judge."""

import gzip
import os
import shutil
import tarfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.home.settings import Settings
from fleet.machines.installation.assets import (
    BASE_SYSTEM,
    check_live,
    live_id,
    live_manifest,
    version_dir,
)
from fleet.machines.installation.cpio import read_cpio
from tasks.machines.assets.asset_pins import accept
from tasks.machines.assets.asset_transfer import export_version, import_version
from tasks.machines.assets.asset_versions import make_live
from tasks.machines.assets.netboot_build import Outcome, build_assets, find_unpinned
from tasks.machines.assets.udebs import UnpinnedPackages

pytestmark = [pytest.mark.long, pytest.mark.timeout(1200)]


def _quiet(*_: object) -> None:
    return


@pytest.fixture(scope="module")
def built(tmp_path_factory: pytest.TempPathFactory) -> Iterator[tuple[Settings, Outcome]]:
    """A home with assets. Whoever runs the tests vouches for what the mirror does not sign."""
    home = tmp_path_factory.mktemp("assets")
    cache = os.environ.get("MUSTER_CACHE_DIR")
    settings = Settings(home=home) if cache is None else Settings(home=home, cache_dir=Path(cache))
    try:
        outcome = build_assets(settings, _quiet)
    except UnpinnedPackages as error:
        assert None is live_id(settings)
        accept(settings, error.pins)
        outcome = build_assets(settings, _quiet)
    yield settings, outcome
    shutil.rmtree(home)


def test_what_was_built_is_live_and_whole(built: tuple[Settings, Outcome]) -> None:
    """Every file is as the manifest says, and unsigned udebs are pinned, one by one."""
    settings, outcome = built
    manifest = live_manifest(settings)
    assert manifest is not None
    assert (True, True, manifest.id) == (outcome.built, outcome.switched, outcome.id)
    assert [] == check_live(settings)
    assert {pin.name for pin in manifest.pins} <= manifest.udebs.keys()
    assert f"metal-storage-modules-{manifest.kernel_version}-di" in manifest.udebs
    assert {"grub-pc", "grub-efi-amd64", "openssh-server", "lvm2"} <= manifest.packages.keys()
    # Without these the installer's step for the kernel fails.
    assert {"busybox", "zstd", "initramfs-tools"} <= manifest.packages.keys()


def test_network_cards_find_their_firmware(built: tuple[Settings, Outcome]) -> None:
    """In the installer's initrd, behind Debian's own files, and in the frozen mirror."""
    settings, _ = built
    manifest = live_manifest(settings)
    assert manifest is not None
    assert {"firmware-realtek", "firmware-bnx2", "firmware-iwlwifi"} <= manifest.packages.keys()
    unpacked = gzip.decompress((version_dir(settings, manifest.id) / "boot/initrd.gz").read_bytes())
    added = {
        entry.path for entry in read_cpio(unpacked[unpacked.rindex(b"070701" + b"0" * 7 + b"1") :])
    }
    assert {"usr/lib/firmware/rtl_nic/rtl8168e-3.fw", "usr/lib/firmware/bnx2"} <= added


@pytest.mark.root
@pytest.mark.skipif(os.geteuid() != 0, reason="making a base system takes root")
def test_the_base_system_is_whole_and_of_no_one_machine(built: tuple[Settings, Outcome]) -> None:
    """It has what the installer would put there, and no key, id or name that PCs would share."""
    settings, outcome = built
    with tarfile.open(version_dir(settings, outcome.id) / BASE_SYSTEM) as archive:
        names = {name.removeprefix("./") for name in archive.getnames()}
    assert {"usr/sbin/sshd", "usr/bin/python3", "usr/lib/locale/locale-archive"} <= names
    assert any(name.startswith("boot/initrd.img-") for name in names)
    of_one = ("etc/ssh/ssh_host_", "etc/machine-id", "etc/hostname", "etc/resolv.conf")
    assert [] == [name for name in names if name.startswith(of_one) or "mmdebstrap" in name]


def test_nothing_new_changes_nothing_and_harm_is_mended(
    built: tuple[Settings, Outcome], tmp_path: Path
) -> None:
    """Twice the same is said to be so; a harmed version is made anew of the cache."""
    settings, outcome = built
    folder = version_dir(settings, outcome.id)
    before = folder.stat().st_ino
    again = build_assets(settings, _quiet)
    assert (False, False, outcome.id) == (again.built, again.switched, again.live)
    assert f"nothing new: assets {outcome.id} are live and complete" == again.describe()
    assert before == folder.stat().st_ino
    harmed = next(folder.glob("debian/pool/main/z/zlib/*.deb"))
    harmed.unlink()  # the content is shared with the cache and with other homes
    harmed.write_bytes(b"harmed")
    assert ["size"] == [problem.problem for problem in check_live(settings)]
    mended = build_assets(settings, _quiet)
    assert (True, outcome.id) == (mended.built, mended.id)
    assert 0 == mended.fetched
    assert [] == check_live(settings)
    assert () == find_unpinned(settings, _quiet)


def test_an_export_is_taken_in_elsewhere(built: tuple[Settings, Outcome], tmp_path: Path) -> None:
    """Another home gets the same version from one file, without a mirror."""
    settings, outcome = built
    file = tmp_path / "assets.tar"
    export_version(settings, outcome.id, file, _quiet)
    other = Settings(home=tmp_path / "other", debian_mirror="http://127.0.0.1:9")
    manifest = import_version(other, file, _quiet)
    assert (manifest.id, []) == (live_id(other), check_live(other))
    assert manifest == import_version(other, file, _quiet)
    assert not make_live(other, manifest.id)
