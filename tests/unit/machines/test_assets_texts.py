"""Indices, Release files, archives of cpio, and words: what is read and written for the assets."""

import gzip
import hashlib
import lzma
import stat
from datetime import UTC, datetime

import pytest
from hypothesis import given
from hypothesis import strategies as st

from fleet.home.apt.sources import fields_of
from fleet.machines.installation.cpio import Entry, folders_of, read_cpio, write_cpio
from standalone.base.errors import SetupFailed
from tasks.machines.assets.apt_index import read_release, read_udeb_index
from tasks.machines.assets.debian_archive import NotOnMirror, describe_transfer
from tasks.machines.assets.debian_packages import (
    IndexUnreadable,
    PackageIndex,
    package_of,
    parse_packages,
    render_index,
)
from tasks.machines.assets.frozen_mirror import index_files, release_date, render_release
from tasks.machines.assets.installer_images import describe_initrd
from tasks.machines.assets.kernel_modules import choose_modules, parse_dependencies
from tasks.machines.assets.private_apt import AptFailed, signed_text

INDEX = """\
Package: bash
Version: 5.2-1
Architecture: amd64
Priority: required
Pre-Depends: libc6 (>= 2.41), libtinfo6 (>= 6)
Depends: base-files (>= 2.1.12) | other:any
Filename: pool/main/b/bash/bash_5.2-1_amd64.deb
Size: 1501160
SHA256: 6bd5d36ffa1bd0ad1b29ce1cb5a7d4ad2ff4c2d2c2d2f7bd6b6c0fdb9ca5f2fc

Package: apt
Version: 3.0
Architecture: amd64
Filename: pool/main/a/apt/apt_3.0_amd64.deb
Size: 7
SHA256: 0000000000000000000000000000000000000000000000000000000000000000
"""
RELEASE = """\
Version: 13.8
Codename: trixie
Date: Sat, 21 Nov 2026 09:15:44 UTC
MD5Sum:
 d41d8cd98f00b204e9800998ecf8427e        0 {path}.xz
SHA256:
 {digest} 12 {path}.xz
"""
PATH = "main/debian-installer/binary-amd64/Packages"


def test_a_stanza_becomes_a_package() -> None:
    """Versions are left out of needs, alternatives are kept together."""
    bash, apt = parse_packages(INDEX)
    assert (("libc6",), ("libtinfo6",), ("base-files", "other")) == bash.depends
    assert ("bash", "5.2-1", "required", 1501160) == (
        bash.name,
        bash.version,
        bash.priority,
        bash.size,
    )
    assert "optional" == apt.priority


def test_an_index_ends_with_a_blank_line() -> None:
    """Without it debootstrap loses the last stanza and waits for ever."""
    text = render_index(parse_packages(INDEX))
    assert text.endswith("\n\n")
    assert ["apt", "bash"] == [package.name for package in parse_packages(text)]


@pytest.mark.parametrize(
    ("field", "value"),
    [
        ("Filename", "../../etc/passwd"),
        ("Filename", "pool/../../etc/passwd"),
        ("Filename", "/pool/x"),
        ("SHA256", "abc"),
        ("Size", "many"),
        ("Size", "-1"),
        ("Package", "--option"),
        ("Version", "1 ; rm"),
    ],
)
def test_a_stanza_that_does_not_fit_is_refused(field: str, value: str) -> None:
    """A mirror's text is data: no path leads out, no name becomes an option."""
    stanza = next(iter(INDEX.split("\n\n")))
    old = fields_of(stanza)[field]
    with pytest.raises(IndexUnreadable):
        package_of(stanza.replace(f"{field}: {old}", f"{field}: {value}"))


def test_a_large_index_is_looked_up_by_name_and_version() -> None:
    """The base is known without reading every stanza; what is missing is named."""
    index = PackageIndex(INDEX)
    assert (["bash"], "3.0") == (index.base, index.get("apt").version)
    assert None is index.find("apt", "2.0")
    with pytest.raises(IndexUnreadable, match=r"no package zsh\."):
        index.get("zsh")


def test_a_release_file_gives_version_date_and_digests() -> None:
    """Of its sums only SHA-256 counts."""
    release = read_release(RELEASE.format(path=PATH, digest="a" * 64))
    assert ("13.8", {f"{PATH}.xz": "a" * 64}) == (release.version, release.digests)
    assert datetime(2026, 11, 21, 9, 15, 44, tzinfo=UTC) == release.date


def test_a_release_file_without_its_sums_is_refused() -> None:
    """There would be nothing to verify by."""
    with pytest.raises(SetupFailed, match="is incomplete"):
        read_release("Version: 13.8\nCodename: trixie\n")


def test_another_release_of_debian_is_refused() -> None:
    """It is signed by the same keys, and may be years old."""
    text = RELEASE.format(path=PATH, digest="a" * 64).replace("trixie", "bookworm")
    with pytest.raises(SetupFailed, match="bookworm instead of trixie"):
        read_release(text)


def test_the_signed_index_is_found_by_its_hash() -> None:
    """A mirror that is updating has another one under the plain name already."""
    content = lzma.compress(b"Package: x\n")
    digest = hashlib.sha256(content).hexdigest()
    release = read_release(RELEASE.format(path=PATH, digest=digest))
    files = {f"{PATH.rpartition('/')[0]}/by-hash/SHA256/{digest}": content}
    found = read_udeb_index(release, lambda path: files[path.removeprefix("dists/trixie/")])
    assert ("Package: x\n", True) == found


@pytest.mark.parametrize("is_signed", [True, False])
def test_an_index_counts_as_signed_only_by_its_digest(is_signed: bool) -> None:
    """A stale index is read all the same; whether it may be used is for others to say."""
    content = lzma.compress(b"Package: x\n")
    digest = hashlib.sha256(content if is_signed else b"").hexdigest()
    release = read_release(RELEASE.format(path=PATH, digest=digest))
    files = {".xz": content, ".gz": gzip.compress(b"Package: x\n")}

    def read(path: str) -> bytes:
        if "/by-hash/" in path:
            raise NotOnMirror(path)
        return files[path[-3:]]

    found = read_udeb_index(release, read)
    assert ("Package: x\n", is_signed) == found


def test_only_what_is_signed_of_a_text_counts() -> None:
    """Text before or after the signed part is not part of it."""
    body = "Origin: Debian\nSuite: stable"
    clear = f"-----BEGIN PGP SIGNED MESSAGE-----\nHash: SHA512\n\n{body}\n"
    clear += "-----BEGIN PGP SIGNATURE-----\n\nx\n-----END PGP SIGNATURE-----\n"
    assert body == signed_text(f"{clear}Origin: Evil\n")
    with pytest.raises(AptFailed):
        signed_text(f"Origin: Evil\n{clear}")


def test_the_release_file_is_what_the_installer_takes() -> None:
    """No by-hash, no end of validity, SHA-256 alone, and a Release file for the architecture."""
    files = index_files("a\n\n", "b\n\n", "13.8")
    text = render_release(files, version="13.8", date=datetime(2010, 1, 2, tzinfo=UTC))
    assert text.startswith(
        "Origin: Debian\nLabel: Debian\nSuite: stable\nVersion: 13.8\nCodename: trixie\n"
        "Date: Sat, 02 Jan 2010 00:00:00 GMT\nAcquire-By-Hash: no\nArchitectures: amd64\n"
        "Components: main\n"
    )
    assert "Valid-Until" not in text
    assert "MD5Sum" not in text
    assert 7 == text.count("\n ")
    assert b"Architecture: amd64\n" in files["main/binary-amd64/Release"]
    assert set(read_release(text).digests) == set(files)


moments = st.datetimes(datetime(2020, 1, 1), datetime(2090, 1, 1), timezones=st.just(UTC))


@given(first=moments, second=moments)
def test_our_dates_follow_debians_and_stay_before_2015(first: datetime, second: datetime) -> None:
    """A PC that believes it is 2015 takes the signature, and a newer index is never older."""
    older, newer = sorted((first, second))
    assert release_date(older) <= release_date(newer) < datetime(2014, 1, 1, tzinfo=UTC)


names = st.text("abc/.-", min_size=1, max_size=20).map(lambda name: name.strip("./") or "a")


@given(st.lists(st.tuples(names, st.binary(max_size=50)), max_size=8))
def test_a_cpio_archive_is_read_as_it_was_written(files: list[tuple[str, bytes]]) -> None:
    """Names, modes and contents come back, whatever their length."""
    entries = [Entry(name, stat.S_IFREG | 0o644, content) for name, content in files]
    assert entries == list(read_cpio(write_cpio(entries)))


def test_what_is_no_cpio_archive_is_refused() -> None:
    """Also one that is cut short."""
    whole = write_cpio([Entry("a", stat.S_IFREG | 0o644, b"1234")])
    for text in (b"", b"\x1f\x8b something", whole[:60], whole[:120]):
        with pytest.raises(SetupFailed, match="not a cpio archive"):
            list(read_cpio(text))


def test_folders_come_before_what_is_in_them() -> None:
    """The kernel makes no folders by itself."""
    assert ["usr", "usr/lib"] == [entry.path for entry in folders_of(["usr/lib/a", "b"])]


def _initrd(
    *paths: str, status: bytes = b"Package: anna\nVersion: 1\nProvides: x, y\n"
) -> list[Entry]:
    file = stat.S_IFREG | 0o644
    return [Entry("var/lib/dpkg/status", file, status), *(Entry(p, file) for p in paths)]


def test_an_initrd_tells_its_kernel_modules_and_udebs() -> None:
    """Modules by their path below the kernel's folder, names that udebs stand for too."""
    seen = describe_initrd(_initrd("usr/lib/modules/6.12/kernel/fs/fat/fat.ko.xz", "bin/sh"))
    assert ("6.12", {"kernel/fs/fat/fat.ko.xz"}) == (seen.kernel_version, seen.modules)
    assert ({"anna": "1"}, {"x", "y"}) == (seen.udebs, seen.provides)


@pytest.mark.parametrize(
    "entries",
    [
        _initrd(),
        _initrd("lib/modules/1/kernel/a.ko", "lib/modules/2/kernel/a.ko"),
        _initrd("lib/modules/1/kernel/a.ko", status=b""),
    ],
)
def test_an_initrd_of_another_kind_is_refused(entries: list[Entry]) -> None:
    """No kernel, two kernels, or no list of packages: it is not Debian's."""
    with pytest.raises(SetupFailed, match="not Debian's"):
        describe_initrd(entries)


def test_modules_bring_what_they_need_and_none_twice() -> None:
    """The closure of the wanted ones, without those that the installer has."""
    needs = parse_dependencies(
        "kernel/fs/ext4/ext4.ko.xz: kernel/fs/jbd2/jbd2.ko.xz kernel/fs/mbcache.ko.xz\n"
        "kernel/fs/jbd2/jbd2.ko.xz:\nkernel/fs/mbcache.ko.xz:\nkernel/sound/snd.ko.xz:\n"
        "kernel/drivers/scsi/scsi_mod.ko.xz:\nkernel/drivers/ufs/core/ufshcd-core.ko.xz:\n"
    )
    have = {"kernel/drivers/scsi/scsi_mod.ko.xz"}
    assert [
        "kernel/drivers/ufs/core/ufshcd-core.ko.xz",
        "kernel/fs/ext4/ext4.ko.xz",
        "kernel/fs/jbd2/jbd2.ko.xz",
        "kernel/fs/mbcache.ko.xz",
    ] == choose_modules(needs, have)


def test_modules_of_another_kernel_are_noticed() -> None:
    """The installer has one that its kernel's package lacks."""
    with pytest.raises(SetupFailed, match="strange"):
        choose_modules({}, {"kernel/strange.ko"})


def test_a_transfer_is_told_in_bytes_and_rate() -> None:
    """Mebibytes done, of how many, and how many in a second."""
    told = describe_transfer(3 << 20, 12 << 20, 2.0)
    assert "packages: 3.0 of 12.0 MiB, 1.5 MiB/s" == told
