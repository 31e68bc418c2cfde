"""Make a signed mirror with only the packages that installations need.

The format is one that Debian's installer accepts: no by-hash, only SHA-256, no end of validity, and
a Release file for a single architecture.
"""

import gzip
import hashlib
import lzma
from collections.abc import Iterable, Mapping, Sequence
from datetime import datetime, timedelta
from email.utils import format_datetime
from pathlib import Path

from tasks.machines.assets import apt_index
from tasks.machines.assets.apt_index import SUITE
from tasks.machines.assets.archive_key import BORN, ArchiveKey
from tasks.machines.assets.debian_packages import Package, render_index
from tasks.machines.assets.private_apt import PrivateApt

_ARCHITECTURE = """\
Archive: stable
Origin: Debian
Label: Debian
Version: {version}
Acquire-By-Hash: no
Component: main
Architecture: amd64
"""
_RELEASE = """\
Origin: Debian
Label: Debian
Suite: stable
Version: {version}
Codename: {codename}
Date: {date}
Acquire-By-Hash: no
Architectures: amd64
Components: main
Description: What installations of Muster need of Debian {version}
SHA256:
"""
_UPSTREAM_EPOCH = datetime(2025, 1, 1, tzinfo=BORN.tzinfo)
_SLOWER = 1000


def write_indices(
    folder: Path,
    *,
    debs: Iterable[Package],
    udebs: Iterable[Package],
    version: str,
    date: datetime,
    key: ArchiveKey,
) -> None:
    """Write `dists/` below `folder`: the indices of debs and udebs, and the signed Release.

    `date` is the date of the Release file and of its signature.
    """
    suite = folder / "dists" / SUITE
    files = index_files(render_index(debs), render_index(udebs), version)
    for path, content in files.items():
        (suite / path).parent.mkdir(parents=True, exist_ok=True)
        (suite / path).write_bytes(content)
    release = render_release(files, version=version, date=date).encode()
    clear, detached = key.sign(release, date)
    (suite / "Release").write_bytes(release)
    (suite / "InRelease").write_bytes(clear)
    (suite / "Release.gpg").write_bytes(detached)
    (folder / "dists" / "stable").symlink_to(SUITE)


def index_files(debs: str, udebs: str, version: str) -> dict[str, bytes]:
    """The files that the Release file lists, by their path below the suite."""
    files = {"main/binary-amd64/Release": _ARCHITECTURE.format(version=version).encode()}
    for place, text in (
        ("main/binary-amd64", debs),
        ("main/debian-installer/binary-amd64", udebs),
    ):
        plain = text.encode()
        files[f"{place}/Packages"] = plain
        files[f"{place}/Packages.gz"] = gzip.compress(plain, 9, mtime=0)
        files[f"{place}/Packages.xz"] = lzma.compress(plain)
    return files


def render_release(files: Mapping[str, bytes], *, version: str, date: datetime) -> str:
    """The text of the Release file for these files."""
    head = _RELEASE.format(version=version, codename=SUITE, date=format_datetime(date, usegmt=True))
    rows = (
        f" {hashlib.sha256(content).hexdigest()} {len(content):>9} {path}\n"
        for path, content in sorted(files.items())
    )
    return head + "".join(rows)


def release_date(upstream: datetime) -> datetime:
    """Map Debian's release date to a date in early 2010, preserving order.

    A PC whose clock says 2015 accepts that date, and apt still sees which index is newer.
    """
    passed = max(timedelta(), upstream - _UPSTREAM_EPOCH)
    return BORN + timedelta(seconds=int(passed.total_seconds()) // _SLOWER)


def verify_with_apt(staged: Path, folder: Path, names: Sequence[str]) -> None:
    """Let apt read the mirror with only our key, and simulate installations. Raises AptFailed."""
    uri, keyring = f"file:{staged / 'debian'}", staged / "boot" / "archive-key.gpg"
    apt = PrivateApt(folder, uri=uri, suite=SUITE, keyring=keyring)
    apt.update()
    base = set(apt.packages().base)
    for loader in apt_index.LOADERS:
        apt.closure([*base, *apt_index.SYSTEM, *apt_index.KERNELS, *loader])
    known = apt.packages()
    for name in names:
        known.get(name)
