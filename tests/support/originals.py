"""Set-ups that tests clone. The cache keeps each one until the code changes."""

import hashlib
import shutil
import subprocess
import time
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from filelock import FileLock

from fleet.home.settings import load_settings
from standalone.base.product import PRODUCT
from tests.support.updates import git

# An older household would begin with overdue backups.
_KEPT_SECONDS = 12 * 3600
_PRODUCT = (":!docs", ":!*.md", ":!cli/dev", ":!tests")


@contextmanager
def original(name: str, build: Callable[[Path], None]) -> Iterator[Path]:
    """The folder that `build` has filled. Nobody replaces it during the block."""
    folder = load_settings().cache_dir / "test-originals" / name
    stamp = folder / f"made-by-{_digest_of_code()}"
    with FileLock(folder.with_suffix(".lock")):
        if not stamp.exists() or time.time() - stamp.stat().st_mtime > _KEPT_SECONDS:
            if folder.exists():
                shutil.rmtree(folder)
            folder.mkdir(mode=0o700)
            build(folder)
            stamp.touch()
        yield folder


def copy(source: Path, target: Path) -> None:
    """Keeps owners, and overlayfs's whiteouts and attributes."""
    target.parent.mkdir(parents=True, exist_ok=True)
    subprocess.run(["cp", "--archive", "--reflink=auto", source, target], check=True)


def _digest_of_code() -> str:
    """Of the product and the tests' support, committed or not."""
    digest = hashlib.sha256()
    for paths in (_PRODUCT, ("tests/support",)):
        listed = git(PRODUCT, "ls-files", "-coz", "--exclude-standard", *paths)
        for name in sorted(listed.split("\0")):
            if (file := PRODUCT / name).is_file():
                digest.update(name.encode() + file.read_bytes())
    return digest.hexdigest()[:16]
