"""A formatted USB disk for laboratory machines: a loop device, which their lsblk calls a disk.

It hides udev, partitions, formatting, the mount at a boot, and the journal after a power cut.
"""

import os
import shlex
import subprocess
import uuid
from collections.abc import Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from pathlib import Path

from tests.support.control_node import Node
from tests.support.kernel_machine import INSTALL

SERIAL = "USB-1"
_LSBLK = """#!/bin/sh
/usr/bin/lsblk "$@" {device} | sed -E 's/"type": ?"loop"/"type": "disk"/'
"""
_UDEV = "E:ID_SERIAL_SHORT={serial}\nE:ID_FS_TYPE=ext4\nE:ID_FS_UUID_ENC={filesystem}\n"


@dataclass(frozen=True)
class FakeUsbDisk:
    device: str
    filesystem: str

    def plugging(self) -> str:
        """The script that plugs it into a machine."""
        number = os.stat(self.device).st_rdev
        major, minor = os.major(number), os.minor(number)
        lsblk = shlex.quote(_LSBLK.format(device=self.device))
        known = _UDEV.format(serial=SERIAL, filesystem=self.filesystem)
        return f"""{INSTALL} e2fsprogs fdisk  # as on an installed PC
            umask 022; mkdir -p /dev/disk/by-uuid /run/udev/data
            printf %s {lsblk} >/usr/local/bin/lsblk; chmod +x /usr/local/bin/lsblk
            mknod -m 600 {self.device} b {major} {minor}
            ln -s {self.device} /dev/disk/by-uuid/{self.filesystem}
            printf '{known}' >/run/udev/data/b{major}:{minor}"""

    def plug_into(self, node: Node) -> None:
        node.inside("sh", "-ec", self.plugging(), timeout=600)


@contextmanager
def fake_usb_disk(image: Path) -> Iterator[FakeUsbDisk]:
    filesystem = str(uuid.uuid4())
    subprocess.run(["mkfs.ext4", "-q", "-U", filesystem, image, "16G"], check=True)
    device = subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip()
    try:
        yield FakeUsbDisk(device, filesystem)
    finally:
        subprocess.run(["losetup", "--detach", device], check=True)
