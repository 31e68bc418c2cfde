"""Pack extra files for the installer's initrd: firmware and inspection tools.

An inspection loads no udebs, so its kernel modules and smartctl are in one cpio archive. smartctl
has its own loader and libraries, because those of the installer may be older.
"""

import gzip
import stat
from collections.abc import Iterable, Mapping
from pathlib import Path

from fleet.machines.installation.cpio import Entry, folders_of, write_cpio
from fleet.machines.installation.firmware import BY_DRIVER
from tasks.machines.assets.installer_images import unpack
from tasks.machines.assets.own_udebs import EPOCH

# netboot/seed/templates/facts.sh.j2 looks for smartctl there.
_TOOLS = "usr/lib/muster"
_FIRMWARE = "usr/lib/firmware"
_LIBRARIES = "usr/lib/x86_64-linux-gnu"
_FILES: Mapping[str, tuple[str, ...]] = {
    "smartmontools": ("usr/sbin/smartctl",),
    "libc6": tuple(f"{_LIBRARIES}/{n}" for n in ("ld-linux-x86-64.so.2", "libc.so.6", "libm.so.6")),
    "libgcc-s1": (f"{_LIBRARIES}/libgcc_s.so.1",),
    "libpcre2-8-0": (f"{_LIBRARIES}/libpcre2-8.so.0",),
    "libselinux1": (f"{_LIBRARIES}/libselinux.so.1",),
    "libstdc++6": (f"{_LIBRARIES}/libstdc++.so.6",),
}
SMARTCTL_PACKAGES = tuple(_FILES)


def smartctl(debs: Mapping[str, Path], folder: Path) -> list[Entry]:
    """smartctl with its loader and libraries, from SMARTCTL_PACKAGES. Raises SetupFailed.

    `folder` is for temporary files.
    """
    found: list[Entry] = []
    for package, paths in _FILES.items():
        # With a pattern, because a library's name is a link to the file with the full version.
        unpack(debs[package], folder, [f"./{path}*" for path in paths])
        found += [
            Entry(f"{_TOOLS}/{Path(path).name}", stat.S_IFREG | 0o755, (folder / path).read_bytes())
            for path in paths
        ]
    return found


def card_firmware(debs: Mapping[str, Path], folder: Path) -> list[Entry]:
    """Extract wired network card firmware from the available packages. Raises SetupFailed.

    `folder` is for temporary files.
    """
    found: list[Entry] = []
    for package, name in sorted(BY_DRIVER.values()):
        if package in debs:
            unpack(debs[package], folder, [f"./{_FIRMWARE}/{name}/*"])
            found += [
                Entry(str(path.relative_to(folder)), stat.S_IFREG | 0o644, path.read_bytes())
                for path in sorted((folder / _FIRMWARE / name).rglob("*"))
                if path.is_file()
            ]
    return found


def pack(files: Iterable[Entry]) -> bytes:
    """The files and their folders as a gzipped cpio archive."""
    files = list(files)
    folders = folders_of(entry.path for entry in files)
    return gzip.compress(write_cpio([*folders, *files]), 6, mtime=EPOCH)
