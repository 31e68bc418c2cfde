"""Namespaces in which Muster takes this computer for a control node, without an installation."""

import ctypes
import os
import socket
import subprocess
from collections.abc import Iterator
from contextlib import chdir, contextmanager
from pathlib import Path

from fleet.home import control_node
from tests.support.empty_network import empty_network

_CLONE_FS, _CLONE_NEWNS, _CLONE_NEWUTS = 0x200, 0x20000, 0x4000000
_SET_UP = """
mount --make-rprivate /
mount -t tmpfs tmpfs /srv
for folder in /etc /usr/local/lib; do
    mkdir -p ".$folder/upper" ".$folder/work"
    layers="lowerdir=$folder,upperdir=$PWD$folder/upper,workdir=$PWD$folder/work"
    mount -t overlay -o "$layers" overlay $folder
done
touch /etc/systemd/system/muster.target
"""


@contextmanager
def pretend_control_node(folder: Path, name: str) -> Iterator[None]:
    """For this thread and all that it starts. It has no network but loopback. Needs root.

    `/srv` is empty, and changes to `/etc` and `/usr/local/lib` go to `folder`.
    """
    libc = ctypes.CDLL(None, use_errno=True)
    with (
        empty_network(),
        chdir(Path.cwd()),  # the return to the former mounts changes it
        Path("/proc/thread-self/ns/mnt").open("rb") as mounts,
        Path("/proc/thread-self/ns/uts").open("rb") as names,
    ):
        assert 0 == libc.unshare(_CLONE_NEWNS | _CLONE_NEWUTS), os.strerror(ctypes.get_errno())
        try:
            socket.sethostname(name)
            subprocess.run(["sh", "-ec", _SET_UP], cwd=folder, check=True)
            control_node.BACKUPS.parent.mkdir(exist_ok=True)
            yield
        finally:
            assert 0 == libc.unshare(_CLONE_FS)  # threads that share it may not change their mounts
            assert 0 == libc.setns(mounts.fileno(), _CLONE_NEWNS)
            assert 0 == libc.setns(names.fileno(), _CLONE_NEWUTS)
