"""What /proc shows about the users of a volume's files."""

import os
import re
import stat
import subprocess
from collections.abc import Collection, Iterable, Iterator
from contextlib import suppress
from pathlib import Path

from .files import identity

_CGROUPS = Path("/sys/fs/cgroup")
# The cgroup of a Nomad task has a UUID in its name, and that of a container 64 hex digits.
_TASK = re.compile(r".*(nomad|docker|libpod).*([0-9a-f]{64}|[0-9a-f]{8}-[0-9a-f-]{27})[^/]*")
_SHARED_WRITABLE = re.compile(r"^0*(\w+)-0*(\w+) .w.s ", re.MULTILINE)


def mapped_files() -> set[int]:
    """The identities of the files that any process can write through mmap."""
    return {each for process in _processes() for each in _identities(_mappings(process))}


def cgroups_to_pause(
    entries: Collection[int], allocations: Collection[str], spared: Collection[str]
) -> set[Path]:
    """The cgroups of these allocations, and of other tasks and containers that use the entries."""
    found, own = set[Path](), _cgroup(Path("/proc/self"))
    allocations, spared = _with_containers(allocations), _with_containers(spared)
    # joined.sh may have given this process a namespace of its own.
    machines = set(_identities(f"/proc/{each}/ns/mnt" for each in ("self", os.getppid())))
    for process in _processes():
        if (cgroup := _cgroup(process)) is None or cgroup == own or cgroup in found:
            continue
        with suppress(OSError):
            is_isolated = identity((process / "ns/mnt").stat()) not in machines
            mounts = _mounts(process) if is_isolated else []
            # Docker's cgroups lack the allocation's id, but Nomad mounts its folder in each task.
            names = " ".join([str(cgroup), *(root for root, at, _ in mounts if at == "/alloc")])
            if any(each in names for each in spared):
                continue
            used = [f"{process}/root{at}" for _, at, is_writable in mounts if is_writable]
            used += [*_written(process), *_mappings(process)]
            if any(each in names for each in allocations) or any(
                each in entries for each in _identities(used)
            ):
                found.add(cgroup)
    return found


def _with_containers(allocations: Collection[str]) -> list[str]:
    """Add the ids of these allocations' Compose containers, of which some use no volume."""
    command = ["docker", "ps", "--no-trunc", '--format={{.Label "muster.allocation"}} {{.ID}}']
    listed = ""
    if allocations and Path("/run/muster-compose").exists():
        with suppress(OSError, subprocess.SubprocessError):  # the writers are found without it
            listed = subprocess.check_output(command, text=True, timeout=60)
    rows = (line.partition(" ") for line in listed.splitlines())
    # Containers outlive allocations, so the label is an application's name, or under 0.5.0 the id.
    running = Path("/run/muster-compose").glob("*.allocation")
    labels = {*allocations, *(each.stem for each in running if _read(each) in allocations)}
    return [*allocations, *(container for label, _, container in rows if label in labels)]


def mount_points() -> set[str]:
    """The folders on which something is mounted."""
    return {at for _, at, _ in _mounts(Path("/proc/self"))}


def _processes() -> Iterator[Path]:
    return (Path("/proc", name) for name in os.listdir("/proc") if name.isdigit())


def _cgroup(process: Path) -> Path | None:
    """The cgroup that freezes the process's task or container; None if it belongs to neither."""
    lines = (line.split(":", 2) for line in _read(process / "cgroup").split("\n") if line)
    paths = {controllers: path for _, controllers, path in lines}
    hierarchy = "" if (_CGROUPS / "cgroup.controllers").exists() else "freezer"
    task = _TASK.match(paths.get(hierarchy, ""))
    return _CGROUPS / hierarchy / task[0].lstrip("/") if task else None


def _mounts(process: Path) -> list[tuple[str, str, bool]]:
    """Each mount's source folder, its mount point, and whether it is writable."""
    lines = _read(process / "mountinfo").split("\n")
    rows = (line.split(" ") for line in lines if line and " - autofs " not in line)
    return [(row[3], _unescaped(row[4]), row[5].startswith("rw")) for row in rows]


def _unescaped(path: str) -> str:
    return re.sub(r"\\([0-7]{3})", lambda found: chr(int(found[1], 8)), path)


def _mappings(process: Path) -> list[str]:
    ranges = _SHARED_WRITABLE.findall(_read(process / "maps"))
    return [f"{process}/map_files/{start}-{end}" for start, end in ranges]


def _written(process: Path) -> Iterator[str]:
    for link in (process / "fd").iterdir():
        with suppress(OSError):
            if link.lstat().st_mode & stat.S_IWUSR:
                yield str(link)


def _identities(paths: Iterable[str]) -> Iterator[int]:
    for path in paths:
        with suppress(OSError):
            yield identity(os.stat(path))


def _read(file: Path) -> str:
    try:
        return os.fsdecode(file.read_bytes())
    except OSError:  # the process has ended
        return ""
