"""Add the disk driver modules that the installer's initrd lacks.

The modules come from the signed package of exactly the same kernel: as a udeb for installations,
and as files for inspections, which load no udebs.
"""

import shutil
import stat
from collections.abc import Iterable, Mapping, Set
from pathlib import Path

from fleet.base.checksums import sha256_of
from fleet.machines.installation.cpio import Entry
from standalone.base.errors import SetupFailed
from standalone.base.programs import run_checked
from tasks.machines.assets.debian_packages import Package
from tasks.machines.assets.installer_images import unpack
from tasks.machines.assets.own_udebs import build_udeb
from tasks.machines.assets.udebs import OWN_NAMES

DEPMOD_PACKAGES = ("kmod", "libkmod2", "libc6", "libzstd1", "liblzma5", "libssl3t64", "zlib1g")
_LIBRARIES = "usr/lib/x86_64-linux-gnu"
_TIMEOUT = 600.0
_PREFIXES = tuple(
    f"kernel/{path}"
    for path in (
        "arch/x86/crypto/",
        "crypto/",
        "drivers/ata/",
        "drivers/block/",
        "drivers/cdrom/",
        "drivers/md/",
        "drivers/message/fusion/",
        "drivers/mmc/",
        "drivers/nvme/",
        "drivers/pci/controller/vmd",
        "drivers/scsi/",
        "drivers/ufs/",
        "drivers/usb/storage/",
        "drivers/virtio/",
        "fs/efivarfs/",
        "fs/ext4/",
        "fs/fat/",
        "fs/isofs/",
        "fs/jbd2/",
        "fs/nls/",
        "lib/",
    )
)
# Files that depmod reads besides the modules.
_BUILTIN = ("modules.builtin", "modules.builtin.modinfo", "modules.order")


def choose_modules(needs: Mapping[str, Iterable[str]], have: Set[str]) -> list[str]:
    """The modules to add to those that the installer has, with all their dependencies.

    `needs` maps each module of the kernel to its dependencies, from modules.dep. Raises SetupFailed
    if a module in `have` belongs to another kernel.
    """
    strange = sorted(have - needs.keys())
    if strange:
        raise SetupFailed(
            f"The installer has modules that are not in its kernel's package: {strange[:3]}."
        )
    chosen = {path for path in needs if path.startswith(_PREFIXES)}
    chosen |= {need for path in chosen for need in needs[path]}
    return sorted(chosen - have)


def parse_dependencies(text: str) -> dict[str, tuple[str, ...]]:
    """Parse modules.dep: the dependencies of each module."""
    lines = (line.partition(":") for line in text.splitlines() if ":" in line)
    return {path: tuple(needs.split()) for path, _, needs in lines}


def unpack_kernel(deb: Path, kernel_version: str, folder: Path) -> Path:
    """Unpack modules and image of a kernel's package; returns the folder of its modules."""
    unpack(
        deb, folder, [f"./boot/vmlinuz-{kernel_version}", f"./usr/lib/modules/{kernel_version}/*"]
    )
    return folder / "usr/lib/modules" / kernel_version


def check_same_kernel(image: Path, vmlinuz: Path) -> None:
    """Raise SetupFailed unless the installer's kernel is identical to that of the package."""
    if sha256_of(image) != sha256_of(vmlinuz):
        raise SetupFailed(
            "The installer's kernel differs from its package, so the modules would not fit.",
            remedy="Debian is probably publishing a point release: try again later.",
        )


def run_depmod(tools: Path, root: Path, kernel_version: str) -> None:
    """Write the modules' dependencies and aliases below `root`, with Debian 13's own depmod.

    `tools` is the folder with the unpacked DEPMOD_PACKAGES; the host's own libraries are not used.
    Raises SetupFailed with depmod's output.
    """
    libraries = tools / _LIBRARIES
    command = [
        str(libraries / "ld-linux-x86-64.so.2"),
        "--library-path",
        str(libraries),
        "--argv0",
        "depmod",
        str(tools / "usr/bin/kmod"),
        "--basedir",
        str(root / "usr"),
        kernel_version,
    ]
    run_checked(command, "depmod failed", timeout=_TIMEOUT)


def build_module_udeb(
    modules: Path, chosen: Iterable[str], kernel: Package, kernel_version: str, folder: Path
) -> tuple[Package, Path]:
    """Make a udeb with the chosen modules; returns its stanza and its file."""
    name = f"metal-storage-modules-{kernel_version}-di"
    root = folder / name
    for path in chosen:
        target = root / "usr/lib/modules" / kernel_version / path
        target.parent.mkdir(parents=True, exist_ok=True)
        shutil.copyfile(modules / path, target)
    fields = {
        "Package": name,
        "Version": kernel.version,
        "Kernel-Version": kernel_version,
        "Priority": "standard",
        "Provides": ", ".join(sorted(OWN_NAMES)),
        "Description": f"modules for disks and file systems from {kernel}",
    }
    return build_udeb(root, fields, folder)


def files_for_inspection(
    modules: Path,
    chosen: Iterable[str],
    installed: Iterable[Entry],
    tools: Path,
    folder: Path,
    kernel_version: str,
) -> list[Entry]:
    """The chosen modules, with depmod's indices for them and for the installer's own modules.

    `installed` are the entries of the installer's initrd.
    """
    below = f"usr/lib/modules/{kernel_version}"
    root = folder / "inspection"
    own = [
        entry for entry in installed if entry.is_file and entry.path.startswith(f"{below}/kernel")
    ]
    for entry in own:
        _write(root / entry.path, entry.content)
    chosen = sorted(chosen)
    for path in chosen:
        _write(root / below / path, (modules / path).read_bytes())
    for name in _BUILTIN:
        _write(root / below / name, (modules / name).read_bytes())
    run_depmod(tools, root, kernel_version)
    indices = sorted(path.name for path in (root / below).glob("modules.*"))
    wanted = [f"{below}/{path}" for path in [*chosen, *indices]]
    files = [Entry(path, stat.S_IFREG | 0o644, (root / path).read_bytes()) for path in wanted]
    shutil.rmtree(root)
    return files


def _write(path: Path, content: bytes) -> None:
    path.parent.mkdir(parents=True, exist_ok=True)
    path.write_bytes(content)
