"""Machine launcher: `python -m lab.launch` reads a LaunchSpec from stdin.

The launcher mounts the machine's disk in a private mount namespace, writes files into it, and
starts systemd-nspawn in the background. The kernel removes the mount with the machine's last
process, so no crash can leave one behind.

Returns 0 once systemd-nspawn is started; otherwise prints the reason to stderr and returns 1.
"""

import ctypes
import os
import subprocess
import sys
import uuid
from pathlib import Path, PurePosixPath
from typing import Annotated

from pydantic import AfterValidator, Base64Bytes, Field

from fleet.base.frozen import Frozen
from lab import meminfo
from lab.cgroups import CgroupKind, enter_group, limit_memory, plan_for
from lab.image import INIT
from lab.processes import mark_process
from standalone.base.atomic_files import atomic_write
from standalone.base.errors import DeadlineExceeded
from standalone.base.programs import captured

_CLONE_NEWNS = 0x00020000
_MS_REC_SLAVE = 0x4000 | 0x80000

# nspawn exits with 133 if the machine wants to reboot; its parent must start it again.
_BOOT_LOOP = 'while :; do "$@"; [ $? -eq 133 ] || exit; done'


def check_inner_path(path: str) -> str:
    """Return `path` if it is a plain absolute path. Raises ValueError."""
    plain = path.isprintable() and str(PurePosixPath(path)) == path
    if not plain or not path.startswith("/") or path == "/" or ".." in PurePosixPath(path).parts:
        raise ValueError(f"{path!r} is not a plain absolute path")
    return path


class FileSpec(Frozen):
    """A root-owned file to write to the machine's disk."""

    path: Annotated[str, AfterValidator(check_inner_path)]
    content: Base64Bytes
    mode: int = Field(ge=0, le=0o7777)


class LaunchSpec(Frozen):
    """Everything needed to start a machine. Paths are host paths unless noted otherwise."""

    name: str
    machine: str
    base: Path
    folder: Path
    netns_path: Path
    cgroup_kind: CgroupKind
    cgroup: str
    first_files: tuple[FileSpec, ...]
    files: tuple[FileSpec, ...]
    enable: tuple[str, ...]
    memory: int | None = None

    @property
    def root(self) -> Path:
        return self.folder / "root"

    @property
    def prepared(self) -> Path:
        return self.folder / "prepared"


def main() -> int:
    spec = LaunchSpec.model_validate_json(sys.stdin.read())
    os.umask(0o022)
    try:
        _mount_clone(spec)
        _prepare(spec)
        if spec.memory:
            meminfo.serve(spec.folder, spec.netns_path)
        _start(spec)
    except (OSError, subprocess.CalledProcessError, DeadlineExceeded) as error:
        words = getattr(error, "stderr", None) or str(error)
        print(f"{spec.name}: {words.strip()}", file=sys.stderr)  # noqa: T201 - our parent reads it
        return 1
    return 0


def nspawn_command(spec: LaunchSpec) -> list[str]:
    """systemd-nspawn's command line for this machine."""
    plan = plan_for(spec.cgroup_kind, spec.memory)
    return [
        "systemd-nspawn",
        f"--directory={spec.root}",
        f"--machine={spec.machine}",
        f"--hostname={spec.name}",
        f"--network-namespace-path={spec.netns_path}",
        *plan.nspawn_flags,
        "--quiet",
        "--register=no",
        "--console=pipe",
        "--resolv-conf=off",
        "--timezone=off",
        "--link-journal=no",
        "--settings=no",
        "--kill-signal=SIGRTMIN+3",
        "--capability=CAP_NET_ADMIN",
        # What confines programs in the machine, such as Nomad, gives each a keyring of its own.
        # With cgroup version 2, Docker and Nomad restrict devices through bpf.
        "--system-call-filter=add_key keyctl request_key bpf",
        *((meminfo.bind_flag(spec.folder), *meminfo.INIT_WRAPPER) if spec.memory else ()),
        INIT,
        *plan.init_arguments,
    ]


def _mount_clone(spec: LaunchSpec) -> None:
    libc = ctypes.CDLL(None, use_errno=True)
    if libc.unshare(_CLONE_NEWNS) != 0 or libc.mount(None, b"/", None, _MS_REC_SLAVE, None) != 0:
        raise OSError(ctypes.get_errno(), "cannot create a private mount namespace")
    for name in ("root", "upper", "work"):
        (spec.folder / name).mkdir(parents=True, exist_ok=True)
    # Relative paths, because a comma or colon in the home's path would split the options.
    options = "lowerdir=lower,upperdir=upper,workdir=work"
    lower = spec.folder / "lower"
    lower.unlink(missing_ok=True)
    lower.symlink_to(spec.base)
    mount = ["mount", "-t", "overlay", "overlay", spec.root.name, "-o"]
    # Without metacopy, a hard link copies its file, and Nomad links all of /usr for a task.
    # User namespaces do not allow the option.
    if captured([*mount, f"{options},metacopy=on"], cwd=spec.folder, check=False).returncode:
        captured([*mount, options], cwd=spec.folder, check=True)


def _prepare(spec: LaunchSpec) -> None:
    """Write `spec.files` to the machine's disk, plus `spec.first_files` on the first start."""
    first = not spec.prepared.exists()
    files = (*spec.first_files, *spec.files) if first else spec.files
    child = os.fork()
    if child == 0:
        _write_inside(spec.root, files, first)
    if os.waitstatus_to_exitcode(os.waitpid(child, 0)[1]) != 0:
        raise OSError("the files could not be written into the machine")
    if first:
        _inside(spec, "ssh-keygen", "-A")
    if spec.enable:
        _inside(spec, "systemctl", "enable", *spec.enable)
    if first:
        # Otherwise a power cut of this host could leave the machine with empty files for ever.
        captured(["sync", "--file-system", spec.folder], check=True)
        spec.prepared.touch()


def _write_inside(root: Path, files: tuple[FileSpec, ...], first: bool) -> None:
    """Write files from a child confined to the machine's disk, so symlinks cannot escape."""
    status = 1
    try:
        os.chroot(root)
        os.chdir("/")
        if first:
            Path("/etc/machine-id").write_text(f"{uuid.uuid4().hex}\n")
        for file in files:
            Path(file.path).parent.mkdir(parents=True, exist_ok=True)
            atomic_write(Path(file.path), file.content, file.mode)
        status = 0
    finally:
        os._exit(status)


def _inside(spec: LaunchSpec, *command: str) -> None:
    environment = {"PATH": "/usr/sbin:/usr/bin:/sbin:/bin", "SYSTEMD_OFFLINE": "1"}
    captured(["chroot", str(spec.root), *command], check=True, env=environment)


def _start(spec: LaunchSpec) -> None:
    """Fork the machine's first process and wait until it has become systemd-nspawn's parent."""
    log = os.open(spec.folder / "console.log", os.O_WRONLY | os.O_CREAT | os.O_APPEND, 0o600)
    reader, writer = os.pipe()  # closed in the child by exec
    if os.fork() == 0:
        _become_machine(spec, log, writer)
    os.close(writer)
    with os.fdopen(reader, "rb") as stream:
        failure = stream.read()
    if failure:
        raise OSError(failure.decode())


def _become_machine(spec: LaunchSpec, log: int, writer: int) -> None:
    try:
        os.setsid()
        os.dup2(os.open(os.devnull, os.O_RDONLY), 0)
        os.dup2(log, 1)
        os.dup2(log, 2)
        _record_self(spec)
        enter_group(spec.cgroup_kind, spec.cgroup)
        if spec.memory:
            limit_memory(spec.cgroup_kind, spec.cgroup, spec.memory)
        environment = {
            "PATH": os.environ["PATH"],
            "SYSTEMD_NSPAWN_API_VFS_WRITABLE": "network",
            **dict(plan_for(spec.cgroup_kind).nspawn_environment),
        }
        loop = ["sh", "-c", _BOOT_LOOP, spec.machine, *nspawn_command(spec)]
        os.execvpe("sh", loop, environment)  # noqa: S606 - the loop is a constant
    except BaseException as error:
        os.write(writer, str(error).encode() or b"unknown")
    finally:
        os._exit(1)


def _record_self(spec: LaunchSpec) -> None:
    """Record this process before it starts the machine, so it can be found after a crash."""
    mark = mark_process(os.getpid())
    assert mark is not None  # noqa: S101 - this process is alive
    atomic_write(spec.folder / "process.json", mark.model_dump_json())


if __name__ == "__main__":
    sys.exit(main())
