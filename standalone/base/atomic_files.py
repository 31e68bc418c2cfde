"""Atomic, durable file writes. Blocking."""

import os
import tempfile
from pathlib import Path


def atomic_write(path: Path, content: str | bytes, mode: int = 0o644) -> None:
    """Replace a file atomically. Its permissions are never wider than `mode`. Raises OSError."""
    descriptor, name = tempfile.mkstemp(prefix=f".{path.name}.", suffix=".tmp", dir=path.parent)
    try:
        with open(descriptor, "wb") as file:
            os.fchmod(descriptor, mode)
            file.write(content.encode() if isinstance(content, str) else content)
        atomic_replace(Path(name), path)
    except BaseException:
        Path(name).unlink(missing_ok=True)
        raise


def atomic_replace(written: Path, path: Path) -> None:
    """Rename a file within its folder, durably. Raises OSError."""
    sync_paths(written)
    os.replace(written, path)
    sync_paths(path.parent)


def sync_paths(*paths: Path) -> None:
    """Make files' contents, or folders' entries, durable."""
    for path in paths:
        descriptor = os.open(path, os.O_RDONLY)
        try:
            os.fsync(descriptor)
        finally:
            os.close(descriptor)


def remove_leftovers(folder: Path) -> None:
    """Delete temporary files left by a crash. Only the folder's sole writer may call this."""
    for left in folder.glob(".*.tmp"):
        left.unlink(missing_ok=True)
