"""Find out which files of a volume change, without reading them.

restic skips a file whose size, inode and times are as in the last snapshot. But a write through
mmap sets the times only when it makes a clean page dirty. So each file that is mapped, or changed
while restic read it, gets a new ctime: restic then reads it again.
"""

import os
import stat
import zlib
from collections.abc import Collection, Iterator
from contextlib import suppress
from dataclasses import dataclass, field

GONE = (FileNotFoundError, NotADirectoryError)


def identity(facts: os.stat_result) -> int:
    """Identifies a file in every mount namespace."""
    return facts.st_dev << 64 | facts.st_ino


@dataclass
class Scan:
    """`versions` has a hash of each entry's path, inode, size and times, by identity."""

    versions: dict[int, int] = field(default_factory=dict)
    files: int = 0
    size: int = 0
    unsaved_bytes: int = 0
    last_change: float = 0.0


@dataclass(frozen=True)
class Tree:
    """A folder without the paths in `excluded`."""

    root: str
    excluded: Collection[str]

    def scan(self, mapped: Collection[int], saved: Collection[int]) -> Scan:
        """Look at every entry. `saved` has the versions that restic will not read again."""
        found = Scan()
        for path, key, seen in self._entries():
            facts = _touch(path, seen) if key in mapped else seen
            found.versions[key] = version = _version(path, facts)
            found.last_change = max(found.last_change, facts.st_ctime)
            if stat.S_ISREG(facts.st_mode):
                found.files += 1
                found.size += facts.st_size
                found.unsaved_bytes += 0 if version in saved else facts.st_size
        return found

    def mark_changes(self, before: Scan, mapped: Collection[int]) -> str | None:
        """Touch the changed and the mapped files; return a path that has changed, if any."""
        changed, count = None, 0
        for path, key, facts in self._entries():
            count += 1
            has_changed = before.versions.get(key) != _version(path, facts)
            changed = path if has_changed else changed
            if has_changed or key in mapped:
                _touch(path, facts)
        return changed or (None if count == len(before.versions) else self.root)

    def _entries(self) -> Iterator[tuple[str, int, os.stat_result]]:
        """Each entry once, also if it has several hard links."""
        paths, seen = [self.root], set[int]()
        while paths:
            path = paths.pop()
            try:
                facts = os.lstat(path)
                if (key := identity(facts)) in seen or path in self.excluded:
                    continue
                if stat.S_ISDIR(facts.st_mode):
                    paths += [f"{path}/{name}" for name in os.listdir(path)]
            except GONE:
                continue
            seen.add(key)
            yield path, key, facts


def _version(path: str, facts: os.stat_result) -> int:
    name = zlib.crc32(path.encode(errors="surrogateescape"))  # unlike hash(), alike in each run
    return hash((name, facts.st_ino, facts.st_size, facts.st_mtime_ns, facts.st_ctime_ns))


def _touch(path: str, facts: os.stat_result) -> os.stat_result:
    """Change only a file's ctime. It may have become a link meanwhile, which is not followed."""
    with suppress(OSError):
        descriptor = os.open(path, os.O_PATH | os.O_NOFOLLOW)
        try:
            now = os.fstat(descriptor)
            if stat.S_ISREG(now.st_mode) and identity(now) == identity(facts):
                os.chmod(f"/proc/self/fd/{descriptor}", stat.S_IMODE(now.st_mode))
                return os.fstat(descriptor)
        finally:
            os.close(descriptor)
    return facts
