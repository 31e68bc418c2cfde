"""A content-addressed (SHA-256) store shared by all Muster homes, so each file is fetched once.

Files are verified, read-only, and renamed into place. Asset versions hard-link to them, or copy
them if they are on another file system.
"""

import errno
import os
import shutil
import uuid
from collections.abc import Iterable, Iterator
from contextlib import contextmanager
from pathlib import Path

from fleet.base.checksums import sha256_of
from standalone.base.atomic_files import atomic_replace
from standalone.base.errors import SetupFailed
from tasks.base.cache import writing


class ContentStore:
    """A folder of files named by their SHA-256."""

    def __init__(self, folder: Path) -> None:
        self.folder = folder

    def path(self, sha256: str) -> Path:
        """The path of a file with this hash, whether it exists or not."""
        return self.folder / sha256[:2] / sha256

    def has(self, sha256: str) -> bool:
        """Whether the file is stored and intact; a damaged file is removed."""
        path = self.path(sha256)
        if not path.is_file():
            return False
        if sha256_of(path) == sha256:
            return True
        path.unlink(missing_ok=True)
        return False

    def missing(self, digests: Iterable[str]) -> set[str]:
        """The hashes whose files are missing or damaged."""
        return {digest for digest in digests if not self.has(digest)}

    @contextmanager
    def incoming(self) -> Iterator[Path]:
        """Yield a temporary path for a new file, deleted on exit unless `keep` has moved it."""
        with writing(self.folder):
            folder = self.folder / ".incoming"
            folder.mkdir(parents=True, exist_ok=True)
        part = folder / uuid.uuid4().hex
        try:
            yield part
        finally:
            part.unlink(missing_ok=True)

    def keep(self, part: Path, sha256: str) -> Path:
        """Move a file into the store. Raises SetupFailed on a hash mismatch."""
        found = sha256_of(part)
        if found != sha256:
            raise SetupFailed(f"A file has the SHA-256 {found} instead of {sha256}.")
        path = self.path(sha256)
        with writing(self.folder):
            path.parent.mkdir(parents=True, exist_ok=True)
            part.chmod(0o444)
            atomic_replace(part, path)
        return path

    def link(self, sha256: str, target: Path) -> None:
        """Make a hard link to a stored file, or a copy if a link is not possible."""
        target.parent.mkdir(parents=True, exist_ok=True)
        try:
            os.link(self.path(sha256), target)
        except OSError as error:
            if error.errno not in {errno.EXDEV, errno.EPERM, errno.EMLINK}:
                raise
            shutil.copyfile(self.path(sha256), target)
            target.chmod(0o444)
