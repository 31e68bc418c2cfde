"""The base system made ahead: kept by its content, and unpacked by the installer whole or not."""

import json
import os
import shutil
import subprocess
import tarfile
from collections.abc import Iterator
from pathlib import Path

import pytest

from fleet.base.checksums import sha256_of
from fleet.machines.installation.assets import BASE_SYSTEM
from netboot.seed.overlay import install_files
from standalone.base.errors import SetupFailed
from tasks.machines.assets import base_system
from tasks.machines.assets.base_system import BaseSystem, pack, provide
from tasks.machines.assets.content_store import ContentStore
from tests.support.seed import FakeMachine, seed_values

BASE = BaseSystem(packages=("adduser",), locale="C.UTF-8")
BIG = 1 << 20


def quiet(*_: object) -> None:
    """Progress that nobody reads."""


@pytest.fixture
def machine(tmp_path: Path, monkeypatch: pytest.MonkeyPatch) -> FakeMachine:
    """A machine that unpacks with busybox, as the installer does."""
    programs = tmp_path / "busybox"
    programs.mkdir()
    for name in ("sha256sum", "tar"):
        (programs / name).symlink_to(str(shutil.which("busybox")))
    monkeypatch.setenv("PATH", f"{programs}:{os.environ['PATH']}")
    return FakeMachine(tmp_path.resolve() / "machine")


@pytest.fixture
def archive(tmp_path: Path) -> Path:
    """An archive as the frozen mirror has one, of a system with a single file."""
    file = tmp_path / "made" / "etc" / "debian_version"
    file.parent.mkdir(parents=True)
    file.write_bytes(b"13.8\n".ljust(BIG))
    with tarfile.open(tmp_path / "base.tar", "w") as whole:
        whole.add(tmp_path / "made", ".")
    pack(tmp_path / "base.tar", tmp_path / "base.tar.gz")
    return tmp_path / "base.tar.gz"


def unpack(machine: FakeMachine, served: Path, digest: str, *, code: int = 0) -> None:
    """Let the installer ask for its base system: the server gives `served`, wget ends with `code`.

    What the installer reports is kept in `told`.
    """
    machine.install(install_files(seed_values(base_system=digest), str(machine.root)))
    fetch = f'--output-document=*.gz) cp {served} "${{word#*=}}"; exit {code} ;;'
    keep = f'--post-file=*) cat "${{word#*=}}" >> "{machine.root}/told" ;;'
    machine.program("usr/bin/wget", f'for word in "$@"; do case $word in {fetch} {keep} esac; done')
    machine.program("usr/sbin/chroot")
    machine.run("usr/sbin/cdebootstrap")


def reason(machine: FakeMachine) -> str:
    """Why the installation was ended; the PC then starts again."""
    [told] = [json.loads(line) for line in machine.read("told").splitlines()]
    assert ("aborted", "reboot -f") == (told["phase"], machine.calls[-1])
    return told["message"]


def test_it_is_unpacked_with_an_id_and_keys_of_its_own(machine: FakeMachine, archive: Path) -> None:
    """What all PCs have is fetched whole; what no two may share is made on each."""
    unpack(machine, archive, sha256_of(archive))
    target = machine.root / "target"
    assert ["etc/debian_version"] == [
        str(path.relative_to(target)) for path in target.rglob("*") if path.is_file()
    ]
    fetched, *made = machine.calls
    assert fetched.endswith("http://192.0.2.1:8100/assets/20261124-1/debian/base-system.tar.gz")
    assert [f"chroot {target} systemd-machine-id-setup", f"chroot {target} ssh-keygen -A"] == made


def test_another_than_the_frozen_one_is_not_unpacked(machine: FakeMachine, archive: Path) -> None:
    """Nothing of it reaches the disk, and the installation ends."""
    unpack(machine, archive, "0" * 64)
    assert "could not be verified" in reason(machine)
    assert [] == list((machine.root / "target").iterdir())


def test_a_download_that_breaks_off_ends_the_installation(
    machine: FakeMachine, archive: Path, tmp_path: Path
) -> None:
    """What came of it is removed."""
    half = tmp_path / "half"
    half.write_bytes(archive.read_bytes()[: archive.stat().st_size // 2])
    unpack(machine, half, sha256_of(archive), code=4)
    assert "could not be fetched" in reason(machine)
    assert [] == list((machine.root / "target").iterdir())


@pytest.fixture
def small_target(machine: FakeMachine) -> Iterator[None]:
    """The machine's new file system has room for the archive and not for what is in it."""
    target = str(machine.root / "target")
    subprocess.run(["mount", "-t", "tmpfs", "-o", f"size={BIG // 2}", "tmpfs", target], check=True)
    yield
    subprocess.run(["umount", target], check=True)


@pytest.mark.root
@pytest.mark.usefixtures("small_target")
def test_a_full_disk_ends_the_installation(machine: FakeMachine, archive: Path) -> None:
    """A system that is there by half is not gone on with."""
    unpack(machine, archive, sha256_of(archive))
    said = reason(machine)
    assert "could not be unpacked" in said
    assert "No space left on device" in said


def test_it_is_made_once_and_again_when_the_kept_one_is_harmed(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch
) -> None:
    """No version of the assets gets a harmed one."""
    made: list[Path] = []

    def make(_base: BaseSystem, _staged: Path, archive: Path, *_: object) -> None:
        made.append(archive)
        archive.write_bytes(b"a base system")

    monkeypatch.setattr(base_system, "make", make)
    store = ContentStore(tmp_path / "store")

    def provided(version: str) -> bytes:
        provide(BASE, [], store, tmp_path / version, tmp_path / "scratch", quiet)
        return (tmp_path / version / BASE_SYSTEM).read_bytes()

    assert [b"a base system"] * 2 == [provided("1"), provided("2")]
    assert 1 == len(made)
    kept = store.path(sha256_of(tmp_path / "1" / BASE_SYSTEM))
    kept.chmod(0o644)
    kept.write_bytes(b"a base sYstem")
    assert b"a base system" == provided("3")
    assert 2 == len(made)


@pytest.mark.root
def test_one_that_cannot_be_made_says_why_and_is_not_kept(tmp_path: Path) -> None:
    """Real mmdebstrap, and a frozen mirror that has nothing."""
    store, staged = ContentStore(tmp_path / "store"), tmp_path / "staged"
    (staged / "debian").mkdir(parents=True)
    with pytest.raises(SetupFailed, match=r"could not make the base system: .*Release"):
        provide(BASE, [], store, staged, tmp_path / "scratch", quiet)
    assert [] == [path for path in store.folder.rglob("*") if path.is_file()]
    assert not (staged / BASE_SYSTEM).exists()
