"""Read Debian's signed index of packages, and choose what installations need."""

import gzip
import hashlib
import lzma
import re
from collections.abc import Callable, Iterable
from datetime import datetime
from email.utils import parsedate_to_datetime
from pathlib import Path

from fleet.base.checksums import Sha256
from fleet.base.frozen import Frozen
from fleet.home.apt.sources import DEBIAN_KEYRING, fields_of
from fleet.machines.installation.firmware import PACKAGES as FIRMWARE_PACKAGES
from standalone.base.errors import SetupFailed
from tasks.machines.assets.debian_archive import NotOnMirror
from tasks.machines.assets.debian_packages import Package, PackageIndex
from tasks.machines.assets.private_apt import AptFailed, PrivateApt

SUITE = "trixie"
KEYRING = Path(DEBIAN_KEYRING)
_FIRMWARE = "non-free-firmware"
UDEB_INDEX = "main/debian-installer/binary-amd64/Packages"

# Installed by debootstrap besides the packages with priority required or important.
BASE = ("debian-archive-keyring", "ca-certificates")
# Needed by the installer, by our first boot and by the role `common`: a machine may have no other
# source of packages.
SYSTEM = (
    "busybox",
    "console-setup",
    "curl",
    "dbus",
    "dosfstools",
    "e2fsprogs",
    "efibootmgr",
    "initramfs-tools",
    "keyboard-configuration",
    "kbd",
    "locales",
    "lvm2",
    "mdadm",
    "openssh-server",
    "pciutils",
    "python3",
    "python3-apt",
    "sudo",
    "systemd-timesyncd",
    "systemd-zram-generator",
    "unattended-upgrades",
    "usbutils",
    "zstd",
)
# Frozen, but left to the role `common`: installed without it, the exporter would open a port.
HEALTH = (
    "ethtool",
    "prometheus-node-exporter",
    "prometheus-node-exporter-collectors",
    "smartmontools",
)
# Frozen for the role `common`, which decides whether a machine answers mDNS.
MDNS = ("avahi-daemon",)
# Frozen for members of a cluster: names of services, bridge networks, and backups of volumes.
CLUSTER = ("containernetworking-plugins", "dnsmasq-base", "iproute2", "iptables", "restic")
KERNELS = ("linux-image-amd64", "linux-image-cloud-amd64")
# Packages of one group conflict with those of the other.
LOADERS = (
    ("grub-pc", "grub2-common"),
    ("grub-efi-amd64", "grub-efi-amd64-signed", "grub2-common", "shim-signed"),
)


class SignedRelease(Frozen):
    """Fields of Debian's signed Release file: version, date, and the SHA-256 of its indices."""

    version: str
    codename: str
    date: datetime
    digests: dict[str, Sha256]


def refresh(folder: Path, mirror: str, keyring: Path = KEYRING) -> PrivateApt:
    """Fetch and verify the index of `SUITE` main with apt. Raises AptFailed."""
    if not keyring.is_file():
        raise AptFailed(
            f"Debian's keys are missing: {keyring} does not exist.",
            remedy="Install the Debian package debian-archive-keyring.",
        )
    apt = PrivateApt(folder, uri=mirror, suite=SUITE, keyring=keyring)
    apt.update()
    return apt


def firmware(folder: Path, mirror: str, keyring: Path = KEYRING) -> tuple[Package, ...]:
    """Return Debian's network card firmware; empty if the mirror lacks that component.

    `folder` holds apt's state, separate from that of `refresh`.
    """
    apt = PrivateApt(folder, uri=mirror, suite=SUITE, keyring=keyring, component=_FIRMWARE)
    try:
        apt.update()
        index = apt.packages()
    except AptFailed, ValueError:
        return ()
    return tuple(found for name in FIRMWARE_PACKAGES if (found := index.find(name)))


def read_release(text: str) -> SignedRelease:
    """The values of a Release file. Raises SetupFailed if one is missing or the suite is wrong.

    Every Debian suite has a valid signature, and apt only warns if a mirror serves the wrong one.
    """
    fields = fields_of(text)
    if fields.get("Codename", SUITE) != SUITE:
        raise SetupFailed(
            f"The mirror delivers Debian {fields['Codename']} instead of {SUITE}.",
            remedy="Nothing was used. Set MUSTER_DEBIAN_MIRROR to another mirror.",
        )
    try:
        rows = (line.split() for line in fields["SHA256"].splitlines() if line.strip())
        digests = {path: digest for digest, _, path in rows}
        return SignedRelease(
            version=fields["Version"],
            codename=fields["Codename"],
            date=parsedate_to_datetime(fields["Date"]),
            digests=digests,
        )
    except (KeyError, ValueError) as error:
        raise SetupFailed(f"Debian's Release file is incomplete: {error}") from error


def resolve(apt: PrivateApt, index: PackageIndex, extra: Iterable[str]) -> list[Package]:
    """Every package that an installation may need, with `extra` and all dependencies.

    Raises AptFailed, naming the packages, if `extra` cannot be installed.
    """
    common = [*index.base, *BASE, *SYSTEM, *HEALTH, *MDNS, *CLUSTER, *extra]
    wanted: dict[str, str] = {}
    for loader in LOADERS:
        wanted |= apt.closure([*common, *KERNELS, *loader])
    return [index.get(name, version) for name, version in sorted(wanted.items())]


def read_udeb_index(release: SignedRelease, read: Callable[[str], bytes]) -> tuple[str, bool]:
    """Return the udeb index text, and whether Debian's signature covers it.

    The signed index is requested by hash, as apt does: a syncing mirror may have a newer index
    under the plain name. If only that unsigned index exists, the caller decides whether to use it.
    `read` returns a mirror file by its path. Raises SetupFailed.
    """
    folder = f"dists/{SUITE}/{UDEB_INDEX}".rpartition("/")[0]
    forms = ((".xz", lzma.decompress), (".gz", gzip.decompress))
    for suffix, decompress in forms:
        signed = release.digests.get(f"{UDEB_INDEX}{suffix}")
        try:
            content = read(f"{folder}/by-hash/SHA256/{signed}") if signed else b""
        except NotOnMirror:
            continue
        if hashlib.sha256(content).hexdigest() == signed:
            return _text(decompress, content), True
    content = b""
    for suffix, decompress in forms:
        content = read(f"{folder}/Packages{suffix}")
        if hashlib.sha256(content).hexdigest() == release.digests.get(f"{UDEB_INDEX}{suffix}"):
            return _text(decompress, content), True
    return _text(gzip.decompress, content), False


def _text(decompress: Callable[[bytes], bytes], content: bytes) -> str:
    try:
        return decompress(content).decode()
    except (OSError, EOFError, lzma.LZMAError, UnicodeDecodeError) as error:
        raise SetupFailed(f"The mirror's index of udebs cannot be read: {error}") from error


def kernel_package(kernel_version: str, index: PackageIndex) -> Package:
    """The package with the modules of the installer's kernel. Raises SetupFailed."""
    found = None
    if re.fullmatch(r"[0-9][A-Za-z0-9.+~-]*", kernel_version):
        found = index.find(f"linux-image-{kernel_version}")
    if found is None:
        raise SetupFailed(
            f"The archive has no package for the installer's kernel {kernel_version!r}.",
            remedy="Debian is probably publishing a point release: try again later.",
        )
    return found
