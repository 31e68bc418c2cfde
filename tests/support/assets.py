"""Small versions of the assets, whole by their manifest, for tests that boot nothing."""

import hashlib
from datetime import UTC, datetime
from pathlib import Path

from fleet.machines.installation.assets import (
    BOOT_FILES,
    MANIFEST,
    RELEASE_FILES,
    AssetFile,
    Manifest,
)


def make_version(folder: Path, version_id: str, *, content: bytes = b"x", day: int = 1) -> Manifest:
    """Write a version whose every file has this content, built on this day of January 2026."""
    file = AssetFile(sha256=hashlib.sha256(content).hexdigest(), size=len(content))
    files: dict[str, AssetFile] = dict.fromkeys(sorted((*BOOT_FILES, *RELEASE_FILES)), file)
    for path in files:
        (folder / path).parent.mkdir(parents=True, exist_ok=True)
        (folder / path).write_bytes(content)
    manifest = Manifest(
        id=version_id,
        created_at=datetime(2026, 1, day, tzinfo=UTC),
        suite="trixie",
        debian_version="13.8",
        kernel_version="6.12.0",
        signing_key="A" * 40,
        files=files,
        packages={},
        udebs={},
    )
    (folder / MANIFEST).write_text(manifest.model_dump_json())
    return manifest
