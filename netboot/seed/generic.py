"""The generic stick's part of the initrd: an installation that the owner confirms at the keyboard.

The stick's folder `payload` has `boot-files/`, a version of the boot assets, and `source.tar.gz`.
The installer gets its packages from a copy of it in memory, over loopback.
"""

from dataclasses import dataclass, field, replace
from datetime import datetime
from posixpath import dirname

from fleet.home.settings import Settings
from fleet.machines.installation.assets import BASE_SYSTEM, MANIFEST, Manifest
from netboot.seed.cpio import CpioFile
from netboot.seed.overlay import (
    CONFIRMATION,
    HOME,
    LEAST_SECTORS,
    installer_files,
    script,
    unattended_files,
)
from netboot.seed.preseed import kernel_arguments, render_preseed
from netboot.seed.rendering import render
from netboot.seed.values import SystemValues

ARGUMENTS = " ".join(("loglevel=3", *kernel_arguments(), "---"))
START_SCRIPT = "/usr/lib/debian-installer-startup.d/S05muster"
DEBIAN_SOURCES = f"{HOME}/debian.sources"
# On the installed system, where the first boot's unit expects them.
SOURCE, BOOT_FILES = "/usr/local/src/muster", "/var/lib/muster-setup/boot-files.tar"
ENABLE = "standalone/first_boot/enable.sh"
"""The script in the source that enables that unit."""
# Of 2 GB, the firmware, the kernel and built-in graphics keep up to a fifth.
_LEAST_KILOBYTES = 1_600_000
# A prebuilt base system has them already.
_PACKAGES = ("ca-certificates", "dbus", "systemd-timesyncd")
# There is nobody to report to.
_REPORT = b'#!/bin/sh\nlogger -t muster "$*"\n'


@dataclass(frozen=True)
class GenericValues:
    """What the generic stick is made of.

    `manifest` describes its boot assets, and the keys are the public ones of their mirror.
    `busybox` is the program from Debian's full package.
    """

    manifest: Manifest
    manifest_sha256: str
    source_sha256: str
    archive_key: bytes = field(repr=False)
    archive_key_armoured: bytes = field(repr=False)
    busybox: bytes = field(repr=False)
    debian_sources: str
    made_at: datetime


def checksums(values: GenericValues) -> bytes:
    """The payload's files for `sha256sum -c`. The list also tells this stick from others."""
    lines = [
        f"{values.source_sha256}  source.tar.gz",
        f"{values.manifest_sha256}  boot-files/{MANIFEST}",
        *(f"{file.sha256}  boot-files/{name}" for name, file in values.manifest.files.items()),
    ]
    return "".join(f"{line}\n" for line in lines).encode()


def generic_files(values: GenericValues, root: str = "") -> list[CpioFile]:
    """The files that the generic stick adds to the installer's initrd."""
    system, target = _system(values), unattended_files(root)
    start = render(
        "first_pc.sh",
        root=root,
        confirmation=CONFIRMATION,
        least=LEAST_SECTORS,
        least_kilobytes=_LEAST_KILOBYTES,
        mirror=f"{system.pxe_host}:{system.pxe_port}",
        ports=(443, Settings.model_fields["lan_https_port"].default),
    )
    return [
        CpioFile(START_SCRIPT, start.encode(), 0o755),
        *(
            CpioFile(f"{HOME}/preseed-{each.firmware}.cfg", render_preseed(each).encode())
            for each in (system, replace(system, firmware="uefi"))
        ),
        *installer_files(system, None, target, [dirname(file.path) for file in target], root),
        script("hand_over.sh", root, source=SOURCE, boot_files=BOOT_FILES, enable=ENABLE),
        script("abort.sh", root),
        script("disks.sh", root),
        CpioFile(f"{HOME}/report.sh", _REPORT, 0o700),
        CpioFile(f"{HOME}/arguments", ARGUMENTS.encode()),
        CpioFile(f"{HOME}/busybox", values.busybox, 0o700),
        CpioFile(f"{HOME}/payload.sha256", checksums(values)),
        CpioFile(DEBIAN_SOURCES, values.debian_sources.encode()),
    ]


def _system(values: GenericValues) -> SystemValues:
    base = values.manifest.files.get(BASE_SYSTEM)
    return SystemValues(
        hostname="control-1",
        pxe_host="127.0.0.1",
        pxe_port=80,
        mirror_path="/debian",
        suite=values.manifest.suite,
        firmware="bios",
        archive_key=values.archive_key,
        archive_key_armoured=values.archive_key_armoured,
        made_at=values.made_at,
        packages=_PACKAGES,
        base_system=base.sha256 if base else None,
    )
