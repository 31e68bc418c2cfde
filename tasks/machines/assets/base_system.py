"""Prebuild the Debian base system once, so that PCs need not run debootstrap.

debootstrap is the longest part of an installation on an old PC, with the same result on each.
"""

import hashlib
import os
import shlex
import shutil
import tarfile
from collections import deque
from collections.abc import Iterable
from fnmatch import fnmatch
from pathlib import Path

from fleet.base.checksums import sha256_of
from fleet.base.frozen import Frozen
from fleet.home.apt.sources import AptSource
from fleet.home.settings import Settings
from fleet.machines.installation.assets import BASE_SYSTEM
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from tasks.base.cache import Progress
from tasks.base.commands import follow
from tasks.machines.assets.apt_index import BASE, SUITE, SYSTEM
from tasks.machines.assets.content_store import ContentStore
from tasks.machines.assets.debian_packages import Package

# Left out: the installer configures these itself, or installs them only on some PCs.
_LEFT_TO_THE_INSTALLER = frozenset(
    {"console-setup", "dosfstools", "e2fsprogs", "efibootmgr", "kbd", "keyboard-configuration"}
    | {"lvm2", "mdadm"}
)
# Parts of the boot loader for both kinds of firmware; the installer adds the package that chooses.
_LOADER = frozenset({"grub-efi-amd64-bin", "grub-pc-bin", "grub2-common", "ucf"})
PACKAGES = tuple(sorted({*BASE, *SYSTEM, *_LOADER, "dmsetup"} - _LEFT_TO_THE_INSTALLER))
# Each PC needs its own keys, id and name; the build's own configuration is left out too.
LEFT_OUT = (
    "./etc/apt/apt.conf.d/99mmdebstrap",
    "./etc/apt/sources.list.d/?*",
    "./etc/hostname",
    "./etc/machine-id",
    "./etc/resolv.conf",
    "./etc/ssh/ssh_host_*",
    "./var/lib/dbus/machine-id",
)
# Its initramfs has the drivers for all PCs. A cloud kernel's initramfs is made on each machine.
_KERNEL = "linux-image-amd64"
# Tells the initramfs the root's file system, and keeps it from looking at the build host's swap.
_INITRAMFS = "etc/initramfs-tools/conf.d/made-ahead"
NOT_MADE = (
    "No base system was made, because that needs root and the Debian package mmdebstrap. Each PC "
    "makes its own, and its installation takes some minutes longer."
)
_TIMEOUT = 1800.0
# In its own namespaces, so that mmdebstrap's mounts end with it.
_APART = ("unshare", "--mount", "--pid", "--fork", "--kill-child", "--mount-proc")


class BaseSystem(Frozen):
    """The packages and locale to add to Debian's default base system."""

    packages: tuple[str, ...]
    locale: str
    recipe: int = 3
    """Increment this to force a rebuild of the base system from unchanged packages."""


def wanted(settings: Settings) -> BaseSystem | None:
    """The base system for these settings; None without root or mmdebstrap."""
    if os.geteuid() != 0 or shutil.which("mmdebstrap") is None:
        return None
    kernel = (_KERNEL,) if settings.install_kernel == _KERNEL else ()
    return BaseSystem(packages=(*PACKAGES, *kernel), locale=settings.install_locale)


def provide(
    base: BaseSystem,
    packages: Iterable[Package],
    store: ContentStore,
    staged: Path,
    scratch: Path,
    progress: Progress,
) -> None:
    """Add the base system archive to `staged`, building it if `packages` have changed.

    Raises SetupFailed with the end of mmdebstrap's output.
    """
    parts = [repr(base), *sorted(package.sha256 for package in packages)]
    made_of = hashlib.sha256("\n".join(parts).encode()).hexdigest()
    note = store.folder / "base-systems" / made_of
    kept = note.read_text(encoding="utf-8").strip() if note.is_file() else None
    if kept is None or not store.has(kept):
        with store.incoming() as archive:
            make(base, staged, archive, scratch, progress)
            kept = sha256_of(archive)
            store.keep(archive, kept)
        note.parent.mkdir(exist_ok=True)
        atomic_write(note, kept)
    store.link(kept, staged / BASE_SYSTEM)


def make(base: BaseSystem, staged: Path, archive: Path, scratch: Path, progress: Progress) -> None:
    """Make `archive` from the frozen mirror of the version in `staged`.

    `scratch` is a folder that does not exist yet. Raises SetupFailed with the end of mmdebstrap's
    output.
    """
    scratch.mkdir(parents=True)
    source, made = scratch / "frozen.sources", scratch / "base.tar"
    mirror, keyring = staged / "debian", staged / "boot" / "archive-key.gpg"
    source.write_text(AptSource(f"copy:{mirror}", (SUITE,), str(keyring)).to_deb822())
    words: deque[str] = deque(maxlen=6)

    def tell(line: str) -> None:
        words.append(line)
        if line.startswith("I: "):
            progress(f"making the base system: {line.removeprefix('I: ').rstrip('.')}", None)

    command = (
        *_APART,
        "mmdebstrap",
        "--mode=root",
        "--variant=important",
        "--format=tar",
        # apt's own user may not read folders in a home.
        '--aptopt=APT::Sandbox::User "root"',
        '--aptopt=Acquire::Languages "none"',
        f"--include={','.join(base.packages)}",
        *hooks(base),
        SUITE,
        str(made),
        str(source),
    )
    variables = {"LC_ALL": "C.UTF-8", "DEBIAN_FRONTEND": "noninteractive"}
    what = "Making the base system"
    if follow(command, what=what, timeout=_TIMEOUT, on_line=tell, variables=variables) != 0:
        raise SetupFailed(f"mmdebstrap could not make the base system: {' / '.join(words)}")
    progress("packing the base system", None)
    pack(made, archive)


def hooks(base: BaseSystem) -> tuple[str, ...]:
    """Options for mmdebstrap's hooks, which run with the new system's folder as $1."""
    file, locale = f'"$1/{_INITRAMFS}"', shlex.quote(base.locale)
    return (
        f'--essential-hook=mkdir -p "$(dirname {file})"; '
        f"printf '%s\\n' RESUME=none FSTYPE=ext4 > {file}",
        f"--customize-hook=rm {file}",
        # validlocale prints the line that is missing in /etc/locale.gen, and then fails.
        f'--customize-hook=chroot "$1" validlocale {locale} >> "$1/etc/locale.gen" || '
        'chroot "$1" locale-gen',
    )


def pack(source: Path, target: Path) -> None:
    """Copy a tar archive in a format that the installer's tar can read, without LEFT_OUT."""
    with (
        tarfile.open(source) as given,
        tarfile.open(target, "w:gz", compresslevel=6, format=tarfile.GNU_FORMAT) as taken,
    ):
        for member in given:
            if any(fnmatch(f"./{member.name.removeprefix('./')}", left) for left in LEFT_OUT):
                continue
            # The installer has other users than the system that it installs.
            member.uname = member.gname = ""
            member.pax_headers = {}
            taken.addfile(member, given.extractfile(member) if member.isreg() else None)
