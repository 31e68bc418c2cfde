"""Copy the few files that are changing, so that a pause does not last for a pass over all others.

restic then reads the volume with the copies mounted over their originals. If no other entry has
changed from before the pause until after that pass, it has read the instant of the pause.
"""

import os
import shutil
import stat
import subprocess
import time
from collections.abc import Collection
from itertools import islice
from pathlib import Path

from .files import Scan, Tree

# With fewer entries, restic's own pass is about as short as its start.
_FEWEST_ENTRIES = 5000
_MOST_ENTRIES, _MOST_BYTES = 1000, 256 * 2**20
_RESERVED_BYTES = 2**30
_RECENT_SECONDS = 3600
_MOUNT = """while [ "$1" != -- ]; do
    mount --no-mtab --no-canonicalize --bind -- "$1" "$2" || exit
    shift 2
done
shift
exec "$@"
"""


def choose(tree: Tree, scan: Scan, spool: Path) -> set[str]:
    """The recently changed files and small folders to copy; empty if copying would not help."""
    room = min(_MOST_BYTES, shutil.disk_usage(spool).free - _RESERVED_BYTES)
    if len(scan.versions) < _FEWEST_ENTRIES or scan.unsaved_bytes > room:
        return set()
    chosen, count = set[str](), _MOST_ENTRIES
    for changed_at, path in sorted(scan.newest, reverse=True):
        if time.time() - changed_at > _RECENT_SECONDS or _is_in(path, chosen):
            continue
        found = [facts for _, _, facts in islice(tree.only([path]).entries(), count + 1)]
        size = sum(each.st_size for each in found)
        if 0 < len(found) <= count and size <= room and _can_stand_in(tree, path, found):
            chosen = {path, *(each for each in chosen if not _is_in(each, [path]))}
            count, room = count - len(found), room - size
    has_mapped = all(_is_in(path, chosen) for path, _ in scan.mapped.values())
    return chosen if has_mapped else set()


def make(root: str, paths: Collection[str], folder: Path, seconds: float) -> bool:
    """Copy the paths with all their metadata; return whether that has worked in time."""
    command = ["cp", "--archive", "--preserve=xattr", "--parents", f"--target-directory={folder}"]
    command += ["--", *(os.path.relpath(each, root) for each in paths)]
    try:
        subprocess.run(command, cwd=root, capture_output=True, timeout=seconds, check=True)
    except subprocess.SubprocessError:
        return False
    return True


def mounting(root: str, paths: Collection[str], folder: Path) -> list[str]:
    """A command prefix that mounts the copies over their originals, for that command only."""
    pairs = [x for each in paths for x in (str(folder / os.path.relpath(each, root)), each)]
    return ["unshare", "--mount", "sh", "-c", _MOUNT, "sh", *pairs, "--"]


def _can_stand_in(tree: Tree, path: str, found: list[os.stat_result]) -> bool:
    """Whether a copy can replace the path: a file or folder with no hard links or exclusions."""
    is_mountable = stat.S_ISREG(found[0].st_mode) or stat.S_ISDIR(found[0].st_mode)
    has_links = any(each.st_nlink > 1 and not stat.S_ISDIR(each.st_mode) for each in found)
    has_gaps = any(_is_in(each, [path]) for each in (*tree.excluded, *tree.hollow))
    return is_mountable and not (has_links or has_gaps)


def _is_in(path: str, tops: Collection[str]) -> bool:
    return any(f"{path}/".startswith(f"{each}/") for each in tops)
