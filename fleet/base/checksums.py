"""Compute and verify the SHA-256 of files."""

import hashlib
from collections.abc import Iterable
from pathlib import Path
from typing import Annotated

from pydantic import StringConstraints

Sha256 = Annotated[str, StringConstraints(pattern=r"^[0-9a-f]{64}$")]


def sha256_of(path: Path) -> str:
    """The SHA-256 of a file, in hexadecimal."""
    with path.open("rb") as file:
        return hashlib.file_digest(file, "sha256").hexdigest()


def receive(chunks: Iterable[bytes], target: Path, limit: int) -> tuple[int, str]:
    """Write untrusted content to `target`; return its size and SHA-256 for the caller to verify.

    Stops after the first chunk that exceeds `limit` bytes, so a sender cannot fill the disk.
    """
    digest, size = hashlib.sha256(), 0
    with target.open("wb") as file:
        for chunk in chunks:
            size += len(chunk)
            digest.update(chunk)
            if size > limit:
                break
            file.write(chunk)
    return size, digest.hexdigest()
