"""A formatted USB disk for laboratory machines: a loop device, which their lsblk calls a disk.

It hides udev, partitions, formatting, the mount at a boot, and the journal after a power cut.
"""

import os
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
/usr/bin/lsblk --properties-by blkid "$@" {device} |
    sed -E 's/"type": ?"loop"/"type": "disk"/; s/"serial": ?null/"serial": "{serial}"/'
"""


@dataclass(frozen=True)
class FakeUsbDisk:
    device: str
    filesystem: str

    def plug_into(self, node: Node) -> None:
        number = os.stat(self.device).st_rdev
        lsblk = node.root / "usr/local/bin/lsblk"
        lsblk.write_text(_LSBLK.format(device=self.device, serial=SERIAL))
        lsblk.chmod(0o755)
        script = f"""{INSTALL} e2fsprogs fdisk  # as on an installed PC
            mknod -m 600 {self.device} b {os.major(number)} {os.minor(number)}
            mkdir -p /dev/disk/by-uuid; ln -s {self.device} /dev/disk/by-uuid/{self.filesystem}"""
        node.inside("sh", "-ec", script, timeout=600)


@contextmanager
def fake_usb_disk(image: Path) -> Iterator[FakeUsbDisk]:
    filesystem = str(uuid.uuid4())
    subprocess.run(["mkfs.ext4", "-q", "-U", filesystem, image, "16G"], check=True)
    device = subprocess.check_output(["losetup", "--find", "--show", image], text=True).strip()
    try:
        yield FakeUsbDisk(device, filesystem)
    finally:
        subprocess.run(["losetup", "--detach", device], check=True)
