"""Show a limited machine its own memory in /proc/meminfo, with lxcfs.

Muster, Nomad and Ansible all read that file, which otherwise describes the host. Each machine has
an lxcfs of its own. It runs in the machine's network namespace, and so is ended with the machine.
"""

import subprocess
from pathlib import Path

from standalone.base.polling import wait_until

_INSIDE = "/run/host/meminfo"
# nspawn mounts /proc after the binds, so the machine's first process has to cover the file.
INIT_WRAPPER = ("/bin/sh", "-ec", f'mount --bind {_INSIDE} /proc/meminfo; exec "$@"', "init")


def bind_flag(folder: Path) -> str:
    """nspawn's flag that brings the file into the machine with this folder."""
    source = str(_file(folder)).replace("\\", "\\\\").replace(":", "\\:")
    return f"--bind-ro={source}:{_INSIDE}"


def serve(folder: Path, netns_path: Path) -> None:
    """Start lxcfs, whose mount only this mount namespace sees. Raises OSError, DeadlineExceeded."""
    mount, log = folder / "lxcfs", folder / "lxcfs.log"
    mount.mkdir(exist_ok=True)
    command = ["lxcfs", "--foreground", "--disable-swap", f"--pidfile={mount}.pid", str(mount)]
    with log.open("w") as output:
        server = subprocess.Popen(
            ["nsenter", f"--net={netns_path}", *command],
            stdin=subprocess.DEVNULL,
            stdout=output,
            stderr=output,
            start_new_session=True,
        )
    wait_until(
        lambda: server.poll() is not None or _file(folder).exists(), what="lxcfs", timeout=60
    )
    if server.returncode is not None:
        raise OSError(f"lxcfs, which needs /dev/fuse, did not start. See {log}")


def _file(folder: Path) -> Path:
    return folder / "lxcfs/proc/meminfo"
