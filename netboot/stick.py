"""The stick: one ISO image that starts the waiting system with BIOS, UEFI and Secure Boot.

UEFI starts Debian's signed shim and GRUB from a FAT partition. BIOS starts a GRUB that this host
assembles. Both read the same menu. The image holds Muster's address and CA, and no secret. The
generic stick (cli/commands/stick_generic.py) is assembled in the same way.
"""

import shutil
import tempfile
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from pathlib import Path

from fleet.home.settings import Settings
from fleet.machines.installation import assets
from fleet.machines.installation.assets import AssetsUnusable
from netboot.boot import seeding
from netboot.first_boot.installer import own_certificate
from netboot.seed.overlay import INSTALLED_MARK
from netboot.seed.rendering import render
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed
from standalone.base.programs import run_checked

PACKAGES = assets.STICK_PACKAGES
_GRUB = Path("/usr/lib/grub/i386-pc")
_BIOS_MODULES = (
    *("biosdisk", "iso9660", "ext2", "part_msdos", "part_gpt"),
    *("normal", "search", "test", "echo", "linux", "multiboot"),
)
_INITRDS = ("initrd.gz", "modules.cpio.gz")
_EFI_FILES = {"shimx64.efi": "BOOTX64.EFI", "gcdx64.efi": "grubx64.efi"}
_EFI_KIB = 8192
_SECONDS = 300


def make_stick(settings: Settings, target: Path) -> None:
    """Write the image to `target`, from the live boot assets. Raises SetupFailed."""
    check_reachable(settings)
    version = _live_version(settings)
    boot = assets.version_dir(settings, version) / "boot"
    write_image(
        target, boot, seeding.waiting_arguments(settings), seeding.waiting_archive(settings)
    )
    with _writing(target):
        atomic_write(assets.stick_note(settings), f"{version}\n")


def write_image(
    target: Path,
    boot: Path,
    arguments: str,
    archive: bytes,
    payload: Mapping[str, Path] | None = None,
) -> None:
    """Write an image that starts the installer in `boot` with one more initrd, `archive`.

    Only the generic stick has a `payload`: further files and folders, by their paths in the image.
    Raises SetupFailed.
    """
    check_programs()
    menu = render(
        "stick.cfg",
        arguments=f"muster_stick {arguments}",
        mark=INSTALLED_MARK,
        generic=bool(payload),
    )
    files = {
        # Debian's signed GRUB looks for this file to find the menu.
        ".disk/info": b"Muster\n",
        "boot/grub/grub.cfg": menu.encode(),
        "muster/waiting.cpio": archive,
    }
    with (
        _writing(target, "1 GB" if payload else "100 MB"),
        tempfile.TemporaryDirectory(dir=target.parent, prefix=".stick-") as name,
    ):
        for path, content in files.items():
            file = Path(name, "tree", path)
            file.parent.mkdir(parents=True, exist_ok=True)
            file.write_bytes(content)
        _assemble(boot, Path(name), payload or {}).replace(target)


@contextmanager
def _writing(target: Path, space: str = "100 MB") -> Iterator[None]:
    try:
        yield
    except OSError as error:
        raise SetupFailed(
            f"{target} cannot be written: {error.strerror or error}.",
            remedy=f"Choose a folder that you may write to, with {space} free.",
        ) from error


def check_reachable(settings: Settings) -> None:
    """Raise SetupFailed unless PCs can reach this Muster over HTTPS, with its own CA."""
    if own_certificate(settings) is None:
        raise SetupFailed(
            "PCs cannot reach this Muster over HTTPS, so a stick could not find it.",
            remedy="Start it with `./muster up --lan`, or make the stick on a control node.",
        )


def _live_version(settings: Settings) -> str:
    manifest = assets.live_manifest(settings)
    if manifest is None or any(f"boot/{name}" not in manifest.files for name in _EFI_FILES):
        raise AssetsUnusable(
            "The boot files for a stick have not been built yet.",
            remedy="Run ./muster assets build",
        )
    seeding.check_files(settings, manifest, ("linux", *_INITRDS, *_EFI_FILES))
    return manifest.id


def check_programs() -> None:
    """Raise SetupFailed unless this host can assemble an image."""
    programs = ("grub-mkimage", "mformat", "xorriso")
    if not _GRUB.is_dir() or not all(map(shutil.which, programs)):
        raise SetupFailed(
            "Programs that make a stick are missing.",
            remedy=f"Run as root: apt-get install {' '.join(PACKAGES)}",
        )


def _assemble(boot: Path, folder: Path, payload: Mapping[str, Path]) -> Path:
    """Add the boot loaders and Debian's files to `folder`/tree, and return the image."""
    efi, image = folder / "efi.img", folder / "stick.iso"
    bios = "boot/grub/bios.img"
    _run("mformat", "-i", efi, "-C", "-T", _EFI_KIB * 2, "-h", 2, "-s", 32, "-v", "MUSTER", "::")
    _run("mmd", "-i", efi, "::EFI", "::EFI/BOOT")
    for source, name in _EFI_FILES.items():
        _run("mcopy", "-i", efi, boot / source, f"::EFI/BOOT/{name}")
    _run(
        *("grub-mkimage", "--directory", _GRUB, "--format", "i386-pc-eltorito"),
        *("--prefix", "/boot/grub", "--output", folder / "tree" / bios, *_BIOS_MODULES),
    )
    _run(
        *("xorriso", "-as", "mkisofs", "-quiet", "-r", "-V", "MUSTER", "-o", image),
        *("--grub2-mbr", _GRUB / "boot_hybrid.img", "--mbr-force-bootable"),
        *("-partition_offset", 16, "-append_partition", 2, "0xef", efi),
        *("-b", bios, "-no-emul-boot", "-boot-load-size", 4, "-boot-info-table"),
        *("--grub2-boot-info", "-eltorito-alt-boot"),
        *("-e", "--interval:appended_partition_2:all::", "-no-emul-boot"),
        *("-graft-points", f"/={folder / 'tree'}"),
        *(f"muster/{name}={(boot / name).resolve()}" for name in ("linux", *_INITRDS)),
        *(f"{name}={path}" for name, path in payload.items()),
    )
    return image


def _run(*command: object) -> None:
    words = [str(word) for word in command]
    run_checked(words, f"{words[0]} could not make the stick", timeout=_SECONDS)
