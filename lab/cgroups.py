"""Give each machine's systemd its own cgroups, whatever the host's cgroup setup.

- Version 2 under systemd: nspawn asks the host's systemd for a scope.
- Version 2 without systemd, as in a container: we make a group and hand it over.
- Version 1 or hybrid: we make a group in every hierarchy. Debian 13's systemd needs two arguments
  to accept version 1. It would boot with version 2 alone, but the memory controller belongs to
  version 1 on such hosts, so limits would be silently ignored.
"""

import os
from collections.abc import Sequence
from contextlib import suppress
from dataclasses import dataclass
from enum import StrEnum
from pathlib import Path

from standalone.base.polling import wait_until
from standalone.base.programs import captured

CGROUP_ROOT = Path("/sys/fs/cgroup")
_SYSTEMD_RUNS = Path("/run/systemd/system")
_V1_ARGUMENTS = (
    "SYSTEMD_CGROUP_ENABLE_LEGACY_FORCE=1",
    "systemd.unified_cgroup_hierarchy=0",
    "systemd.legacy_systemd_cgroup_controller=1",
)


class CgroupKind(StrEnum):
    SCOPE = "version 2 under systemd"
    UNIFIED = "version 2"
    LEGACY = "version 1"


@dataclass(frozen=True)
class CgroupPlan:
    """Flags and variables for nspawn, and arguments for the machine's init."""

    nspawn_flags: tuple[str, ...]
    nspawn_environment: tuple[tuple[str, str], ...]
    init_arguments: tuple[str, ...]


def detect_kind(root: Path = CGROUP_ROOT, systemd_runs: Path = _SYSTEMD_RUNS) -> CgroupKind:
    """Detect this host's cgroup setup."""
    if not (root / "cgroup.controllers").exists():
        return CgroupKind.LEGACY
    return CgroupKind.SCOPE if systemd_runs.is_dir() else CgroupKind.UNIFIED


def plan_for(kind: CgroupKind, memory: int | None = None) -> CgroupPlan:
    """Return the nspawn and init options for a host's cgroup setup. Pure.

    They limit a scope to `memory` bytes; `limit_memory` does that for the other kinds.
    """
    if kind is CgroupKind.SCOPE:
        limit = (f"--property=MemoryMax={memory}", "--property=MemorySwapMax=0") if memory else ()
        return CgroupPlan(limit, (("SYSTEMD_NSPAWN_UNIFIED_HIERARCHY", "1"),), ())
    if kind is CgroupKind.UNIFIED:
        environment = (("SYSTEMD_NSPAWN_UNIFIED_HIERARCHY", "1"),)
        return CgroupPlan(("--keep-unit",), environment, ())
    environment = (("SYSTEMD_NSPAWN_UNIFIED_HIERARCHY", "0"),)
    return CgroupPlan(("--keep-unit",), environment, _V1_ARGUMENTS)


def ensure_bus(kind: CgroupKind) -> None:
    """Start the host's D-Bus if nspawn needs it to request a systemd scope.

    If missing, D-Bus is installed along with nspawn, but Debian does not start it.
    """
    if kind is CgroupKind.SCOPE:
        # If this fails, nspawn reports the reason.
        captured(["systemctl", "start", "dbus.socket"])


def enter_group(kind: CgroupKind, group: str, root: Path = CGROUP_ROOT) -> None:
    """Create the cgroup `group` (a relative path) in every hierarchy, and join it."""
    for hierarchy in _hierarchies(kind, root):
        parent = hierarchy
        for part in Path(group).parts:
            child = parent / part
            child.mkdir(exist_ok=True)
            _inherit_cpuset(parent, child)
            parent = child
        (parent / "cgroup.procs").write_text(str(os.getpid()))


def limit_memory(kind: CgroupKind, group: str, memory: int, root: Path = CGROUP_ROOT) -> None:
    """Limit the existing cgroup `group` to `memory` bytes, without swap. Raises OSError."""
    if kind is CgroupKind.SCOPE:
        return
    try:
        if kind is CgroupKind.UNIFIED:
            for parent in reversed(Path(group).parents):
                (root / parent / "cgroup.subtree_control").write_text("+memory")
            limit, swap, with_swap = root / group / "memory.max", "memory.swap.max", 0
        else:
            limit = root / "memory" / group / "memory.limit_in_bytes"
            swap, with_swap = "memory.memsw.limit_in_bytes", memory
        limit.write_text(str(memory))
        if limit.with_name(swap).exists():  # only if the kernel accounts for swap
            limit.with_name(swap).write_text(str(with_swap))
    except OSError as error:
        raise OSError(f"this host's cgroups ({kind}) cannot limit memory: {error}") from error


def remove_group(kind: CgroupKind, group: str, root: Path = CGROUP_ROOT) -> None:
    """Remove `group` and everything below it from every hierarchy. No process may be left in it.

    Waits for the kernel, which releases a group a moment after its last process.
    """
    for hierarchy in _hierarchies(kind, root):
        top = hierarchy / group
        wait_until(lambda top=top: _removed(top), what=f"the control group {top}", timeout=10)


def _hierarchies(kind: CgroupKind, root: Path) -> Sequence[Path]:
    if kind is CgroupKind.SCOPE:
        return ()
    if kind is CgroupKind.UNIFIED:
        return (root,)
    return tuple(sorted(path.parent for path in root.glob("*/cgroup.procs")))


def _inherit_cpuset(parent: Path, child: Path) -> None:
    """Copy CPUs and memory nodes to a version 1 cpuset, which accepts no process without them."""
    for name in ("cpuset.cpus", "cpuset.mems"):
        if (child / name).exists() and not (child / name).read_text().strip():
            value = (parent / name).read_text().strip()
            if value:
                (child / name).write_text(value)


def _removed(top: Path) -> bool:
    if not top.is_dir():
        return True
    for folder, _, _ in os.walk(top, topdown=False):
        with suppress(OSError):  # absent, or not empty yet
            os.rmdir(folder)
    return not top.is_dir()
