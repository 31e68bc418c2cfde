"""A content-addressed cache of files that can be fetched or built again.

A file or folder is renamed into place once it is complete.
"""

import shutil
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from standalone.base.errors import SetupFailed

Progress = Callable[[str, int | None], None]
"""Called with the present step and its progress in per cent, if that is known."""

SPARE_ROOM = 200 << 20
"""Bytes that a download leaves free for the rest of the system."""


def require_room(folder: Path, what: str, needed: int) -> None:
    """Raise SetupFailed unless `needed` bytes are free in a folder of the cache."""
    if (free := shutil.disk_usage(folder).free) < needed:
        raise SetupFailed(
            f"The disk is full: {what} needs {needed >> 20} MiB more in {folder}, and "
            f"{free >> 20} MiB are free.",
            remedy="Free some space, or set MUSTER_CACHE_DIR to a folder on a larger disk. A "
            "partial download is kept.",
        )


@contextmanager
def staging(folder: Path) -> Iterator[Path]:
    """Yield `folder` empty, even if a killed process left files there, and remove it on exit."""
    shutil.rmtree(folder, ignore_errors=True)
    folder.mkdir(parents=True, exist_ok=True)  # its child may still have been writing
    try:
        yield folder
    finally:
        shutil.rmtree(folder, ignore_errors=True)


@contextmanager
def writing(folder: Path) -> Iterator[None]:
    """Turn errors of the cache's disk (full, read-only, no permission) into SetupFailed."""
    try:
        yield
    except OSError as error:
        raise SetupFailed(
            f"The cache {folder} cannot be used: {error}.",
            remedy="Free some space, or set MUSTER_CACHE_DIR to a folder that you may write to.",
        ) from error
