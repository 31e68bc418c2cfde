"""Find out which files of a volume change.

restic skips a file whose size, inode and times are as in the last snapshot. But a write through
mmap sets the times only when it makes a clean page dirty. So each file that is mapped, or changed
while restic read it, gets a new ctime: restic then reads it again. Only its content tells
whether a mapped file has changed.
"""

import hashlib
import heapq
import os
import stat
import zlib
from collections.abc import Collection, Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field, replace

GONE = (FileNotFoundError, NotADirectoryError)
_MOST_HASHED_BYTES = 256 * 2**20  # they are read in the pause
_MOST_NEWEST = 100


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
    mapped: dict[int, tuple[str, os.stat_result]] = field(default_factory=dict)
    newest: list[tuple[float, str]] = field(default_factory=list)
    """The ctime and path of the unsaved entries that have changed last."""

    def fingerprint(self, rest: int = 0) -> int | None:
        """The version of the whole tree, with the mapped files' content. None if it is unknown.

        `rest` is the sum of the other versions, if this is the scan of a part.
        """
        if sum(facts.st_size for _, facts in self.mapped.values()) > _MOST_HASHED_BYTES:
            return None
        others = sum(version for key, version in self.versions.items() if key not in self.mapped)
        digest = hashlib.blake2b(str(others + rest).encode(), digest_size=16)
        try:
            for path, facts in sorted(self.mapped.values()):
                digest.update(
                    ascii((path, facts.st_ino, facts.st_size, facts.st_mtime_ns)).encode()
                )
                with _pinned(path, facts) as same, open(same, "rb") as file:
                    for _ in range(0, facts.st_size, 2**20):
                        digest.update(file.read(2**20))
        except OSError:
            return None
        return int(digest.hexdigest(), 16)


@dataclass(frozen=True)
class Tree:
    """A folder without the paths in `excluded`, and without the files in the `hollow` folders."""

    root: str
    excluded: Collection[str]
    hollow: Collection[str] = ()
    tops: Collection[str] = ()

    def only(self, paths: Collection[str]) -> "Tree":
        return replace(self, tops=paths)

    def without(self, paths: Collection[str]) -> "Tree":
        return replace(self, excluded={*self.excluded, *paths})

    def scan(
        self, mapped: Collection[int], saved: Collection[int], *, only_looks: bool = False
    ) -> Scan:
        """Look at every entry. `saved` has the versions that restic will not read again."""
        found = Scan()
        for path, key, seen in self.entries():
            facts = _touch(path, seen) if key in mapped and not only_looks else seen
            found.versions[key] = version = _version(path, facts)
            found.last_change = max(found.last_change, facts.st_ctime)
            if version not in saved:
                push = heapq.heappush if len(found.newest) < _MOST_NEWEST else heapq.heappushpop
                push(found.newest, (facts.st_ctime, path))
            if stat.S_ISREG(facts.st_mode):
                if key in mapped:
                    found.mapped[key] = path, facts
                found.files += 1
                found.size += facts.st_size
                found.unsaved_bytes += 0 if version in saved else facts.st_size
        return found

    def mark_changes(self, before: Scan, mapped: Collection[int]) -> str | None:
        """Touch the changed and the mapped files; return a path that has changed, if any."""
        changed, count = None, 0
        for path, key, facts in self.entries():
            count += 1
            has_changed = before.versions.get(key) != _version(path, facts)
            changed = path if has_changed else changed
            if has_changed or key in mapped:
                _touch(path, facts)
        return changed or (None if count == len(before.versions) else self.root)

    def entries(self) -> Iterator[tuple[str, int, os.stat_result]]:
        """Each entry once, also if it has several hard links."""
        paths, seen = [*(self.tops or [self.root])], set[int]()
        while paths:
            path = paths.pop()
            try:
                facts = os.lstat(path)
                if (key := identity(facts)) in seen or path in self.excluded:
                    continue
                if stat.S_ISDIR(facts.st_mode):
                    if path in self.hollow:  # its times change with its files
                        continue
                    paths += [f"{path}/{name}" for name in os.listdir(path)]
            except GONE:
                continue
            seen.add(key)
            yield path, key, facts


def _version(path: str, facts: os.stat_result) -> int:
    name = zlib.crc32(path.encode(errors="surrogateescape"))  # unlike hash(), alike in each run
    return hash((name, facts.st_ino, facts.st_size, facts.st_mtime_ns, facts.st_ctime_ns))


def _touch(path: str, facts: os.stat_result) -> os.stat_result:
    """Change only a file's ctime."""
    with suppress(OSError), _pinned(path, facts) as same:
        os.chmod(same, stat.S_IMODE(os.stat(same).st_mode))
        return os.stat(same)
    return facts


@contextmanager
def _pinned(path: str, facts: os.stat_result) -> Iterator[str]:
    """A path to just this regular file. Raises OSError if it has become a link or another file."""
    descriptor = os.open(path, os.O_PATH | os.O_NOFOLLOW)
    try:
        now = os.fstat(descriptor)
        if not stat.S_ISREG(now.st_mode) or identity(now) != identity(facts):
            raise FileNotFoundError(path)
        yield f"/proc/self/fd/{descriptor}"
    finally:
        os.close(descriptor)
