"""A machine's disks, through the script with which the role `common` mounts its data disk."""

import json
from typing import Any

from clients.ssh.shell import Shell
from fleet.base.frozen import Frozen
from fleet.machines.data_disk import MOUNT
from standalone.base.errors import ConfigurationFailed
from standalone.base.product import PRODUCT
from standalone.base.remote_text import sanitize

_SCRIPT = PRODUCT / "roles" / "common" / "files" / "muster_data_disk.py"
_LOOK_SECONDS = 120.0


class Filesystem(Frozen):
    type: str
    label: str = ""
    uuid: str | None = None


class BlockDisk(Frozen):
    """`mounts` includes those that are only in /etc/fstab. `contents` is a fingerprint."""

    path: str
    serial: str
    size: int
    contents: str
    model: str = ""
    ids: tuple[str, ...] = ()
    filesystems: tuple[Filesystem, ...] = ()
    mounts: tuple[str, ...] = ()
    is_busy: bool = False
    is_read_only: bool = False

    @property
    def is_data_disk(self) -> bool:
        return MOUNT in self.mounts

    @property
    def is_free(self) -> bool:
        return not (self.mounts or self.is_busy or self.is_read_only)

    @property
    def holds(self) -> str:
        return sanitize(", ".join(f"{x.label} {x.type}".strip() for x in self.filesystems), 200)


class Disks(Frozen):
    """The flags are about the data disk's mount point. `lacks` are Debian packages."""

    disks: tuple[BlockDisk, ...]
    is_mounted: bool = False
    is_configured: bool = False
    has_files: bool = False
    backup_bytes: int = 0
    lacks: tuple[str, ...] = ()


def look(shell: Shell) -> Disks:
    return Disks.model_validate(_call(shell, _LOOK_SECONDS, "look"))


def change(shell: Shell, *arguments: str) -> Any:
    """Run one of the script's actions. Raises ConfigurationFailed with its reason."""
    return _call(shell, shell.settings.run_timeout, *arguments)


def _call(shell: Shell, seconds: float, *arguments: str) -> Any:
    # Through stdin, because sudo logs its arguments.
    feed = ["sh", "-c", 'printf %s "$0" | "$@"', _SCRIPT.read_text("utf-8")]
    sudo = [] if shell.user == "root" else ["sudo", "--non-interactive"]
    argv = [*feed, *sudo, "python3", "-I", "-", *arguments]
    done = shell.run(argv, seconds=seconds, as_root=False)
    if done.exit_code:
        raise ConfigurationFailed(sanitize(done.stderr[-400:], 400) or done.failure)
    return json.loads(done.stdout)
