"""Extract the installer's kernel and initrd, and the boot loaders, from their Debian packages."""

import gzip
import re
import subprocess
from collections.abc import Mapping
from pathlib import Path

from fleet.base.frozen import Frozen
from fleet.home.apt.sources import fields_of, stanzas
from fleet.machines.installation.cpio import Entry, read_cpio
from standalone.base.errors import SetupFailed
from standalone.base.programs import captured

INSTALLER = "debian-installer-13-netboot-amd64"
IPXE = "ipxe"
_IMAGES = "./usr/lib/debian-installer/images/13/amd64/text/debian-installer/amd64"
_IPXE = "./usr/lib/ipxe"
_MODULE = re.compile(
    r"(?:usr/)?lib/modules/(?P<kernel>[^/]+)/(?P<path>kernel/.+\.ko(?:\.xz|\.zst)?)"
)
_TIMEOUT = 300.0

INSTALLER_FILES = {"linux": f"{_IMAGES}/linux", "initrd.gz": f"{_IMAGES}/initrd.gz"}
IPXE_FILES = {
    "undionly.kpxe": f"{_IPXE}/undionly.kpxe",
    "ipxe.pxe": f"{_IPXE}/ipxe.pxe",
    "ipxe.efi": f"{_IPXE}/ipxe-amd64.efi",
    "snponly.efi": f"{_IPXE}/snponly.efi",
}
# Signed for Secure Boot, by package: shim and GRUB for a network boot, and both for a stick.
SIGNED_LOADERS = {
    INSTALLER: {
        "bootnetx64.efi": f"{_IMAGES}/bootnetx64.efi",
        "grubx64.efi": f"{_IMAGES}/grubx64.efi",
    },
    "shim-signed": {"shimx64.efi": "./usr/lib/shim/shimx64.efi.signed"},
    "grub-efi-amd64-signed": {"gcdx64.efi": "./usr/lib/grub/x86_64-efi-signed/gcdx64.efi.signed"},
}
GRUB_STUB = Path(__file__).with_name("grub.cfg")


class Initrd(Frozen):
    """The contents of the installer's initrd.

    `modules` are paths of kernel modules below the kernel's folder, `udebs` the versions of the
    installed udebs, and `provides` their virtual packages.
    """

    kernel_version: str
    modules: frozenset[str]
    udebs: dict[str, str]
    provides: frozenset[str]


def extract(deb: Path, files: Mapping[str, str], folder: Path) -> dict[str, Path]:
    """Extract files from a .deb. `files` maps the new name of each to its path in the package.

    Raises SetupFailed if the package cannot be read or lacks a file.
    """
    folder.mkdir(parents=True, exist_ok=True)
    unpack(deb, folder / "unpacked", list(files.values()))
    taken: dict[str, Path] = {}
    for name, path in files.items():
        source = folder / "unpacked" / path
        if source.is_symlink() or not source.is_file():
            raise SetupFailed(f"The package {deb.name} has no {path}.")
        taken[name] = source.replace(folder / name)
    return taken


def unpack(deb: Path, folder: Path, patterns: list[str]) -> None:
    """Unpack the files of a .deb that match one of tar's patterns. Raises SetupFailed."""
    folder.mkdir(parents=True, exist_ok=True)
    reader = subprocess.Popen(["dpkg-deb", "--fsys-tarfile", str(deb)], stdout=subprocess.PIPE)
    try:
        result = captured(
            [
                "tar",
                "--extract",
                "--no-same-owner",
                "--wildcards",
                "--directory",
                str(folder),
                "--",
                *patterns,
            ],
            stdin=reader.stdout,
            timeout=_TIMEOUT,
        )
    finally:
        if reader.stdout is not None:
            reader.stdout.close()
        status = reader.wait(_TIMEOUT)
    if result.returncode != 0 or status != 0:
        raise SetupFailed(
            f"The package {deb.name} could not be unpacked: {result.stderr.strip()[-500:]}"
        )


def read_initrd(path: Path) -> tuple[Initrd, list[Entry]]:
    """Read an initrd.gz; return a summary and its cpio entries. Raises SetupFailed."""
    try:
        entries = list(read_cpio(gzip.decompress(path.read_bytes())))
    except (OSError, EOFError) as error:
        raise SetupFailed(f"The installer's initrd cannot be read: {error}") from error
    return describe_initrd(entries), entries


def describe_initrd(entries: list[Entry]) -> Initrd:
    """Summarise an initrd's entries. Raises SetupFailed unless they are for a single kernel."""
    found = [match for entry in entries if (match := _MODULE.fullmatch(entry.path))]
    kernels = {match["kernel"] for match in found}
    status = next((e.content for e in entries if e.path == "var/lib/dpkg/status"), b"")
    if len(kernels) != 1 or not status:
        raise SetupFailed(
            f"The installer's initrd has modules for {len(kernels)} kernels and "
            f"{'a' if status else 'no'} list of packages: that is not Debian's."
        )
    installed = [fields_of(stanza) for stanza in stanzas(status.decode())]
    provides = ",".join(fields.get("Provides", "") for fields in installed)
    return Initrd(
        kernel_version=kernels.pop(),
        modules=frozenset(match["path"] for match in found),
        udebs={f["Package"]: f.get("Version", "") for f in installed if "Package" in f},
        provides=frozenset(part.split()[0] for part in provides.split(",") if part.strip()),
    )
