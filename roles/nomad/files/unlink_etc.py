"""Replace the hard links to /etc in the chroots of Nomad's tasks with copies.

The machine's own files are only read, because its programs may have them open for writing. Tasks
can rename anything in their chroots, so this works through file descriptors and follows no symlink.
"""

import argparse
import os
import shutil
import stat
import uuid
from collections.abc import Iterator
from contextlib import suppress
from pathlib import Path

Inode = tuple[int, int]


def inode(status: os.stat_result) -> Inode:
    return status.st_dev, status.st_ino


def linked_files(etc: Path, keep: list[Path]) -> set[Inode]:
    """The regular files that have more than one link."""
    found = set[Inode]()
    for folder, _, names in os.walk(etc):
        for path in {Path(folder, name) for name in names}.difference(keep):
            with suppress(FileNotFoundError):
                status = path.lstat()
                if stat.S_ISREG(status.st_mode) and status.st_nlink > 1:
                    found.add(inode(status))
    return found


def mount_points(chroot: Path) -> set[str]:
    """Where the task of this chroot has volumes. Replacing such a file would unmount the volume."""
    root, found = inode(chroot.stat()), set[str]()
    for process in Path("/proc").glob("[0-9]*"):
        with suppress(OSError):
            if inode((process / "root").stat()) == root:
                mounts = (process / "mountinfo").read_bytes().splitlines()
                paths = (line.split()[4].decode("unicode_escape") for line in mounts)
                found |= {os.fsdecode(path.encode("latin-1")) for path in paths}
    return found


def links_in(chroot: Path, etc: Path, linked: set[Inode]) -> Iterator[tuple[int, str]]:
    """Each link to one of these files, as its open folder and its name."""
    mounted = mount_points(chroot)
    for folder, _, names, descriptor in os.fwalk(chroot / "etc"):
        inner = Path(folder).relative_to(chroot / "etc")
        with suppress(OSError):
            if os.path.samestat(os.fstat(descriptor), (etc / inner).stat()):
                continue  # the machine's own folder, mounted here
        for name in names:
            with suppress(FileNotFoundError):
                status = os.lstat(name, dir_fd=descriptor)
                if inode(status) in linked and str(Path("/etc", inner, name)) not in mounted:
                    yield descriptor, name


def replace_with_copy(folder: int, name: str, linked: set[Inode]) -> None:
    """Swap a link for a copy with the same owner, mode and times, in one rename."""

    def opener(path: str, flags: int) -> int:
        return os.open(path, flags | os.O_NOFOLLOW | os.O_NONBLOCK, 0o600, dir_fd=folder)

    with open(name, "rb", opener=opener) as link:
        status = os.fstat(link.fileno())
        if inode(status) not in linked:
            return
        fresh = f".{uuid.uuid4().hex}"
        try:
            with open(fresh, "xb", opener=opener) as copy:
                shutil.copyfileobj(link, copy)
                copy.flush()
                os.fchown(copy.fileno(), status.st_uid, status.st_gid)
                shutil.copystat(f"/proc/self/fd/{link.fileno()}", f"/proc/self/fd/{copy.fileno()}")
            os.rename(fresh, name, src_dir_fd=folder, dst_dir_fd=folder)
        finally:
            with suppress(FileNotFoundError):
                os.unlink(fresh, dir_fd=folder)


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("etc", type=Path)
    parser.add_argument("allocations", type=Path)
    parser.add_argument("--keep", type=Path, nargs="*", default=[], help="files that stay linked")
    parser.add_argument("--check", action="store_true", help="count the links, change nothing")
    given = parser.parse_args()
    linked, count = linked_files(given.etc, given.keep), 0
    for task_etc in given.allocations.glob("*/*/etc") if linked else ():
        # Nomad may delete an ended allocation meanwhile.
        with suppress(FileNotFoundError):
            for folder, name in links_in(task_etc.parent, given.etc, linked):
                count += 1
                if not given.check:
                    replace_with_copy(folder, name, linked)
    if count:
        print(f"{'Found' if given.check else 'Replaced'} {count} hard links.")  # noqa: T201


if __name__ == "__main__":
    main()
