"""Export and import an assets version as one file, for offline sites.

The file is a tar: the manifest, then every file it lists. An import accepts nothing else, checks
each file against the manifest, and has apt verify the mirror with the version's own key. That
proves integrity but not origin: for that, compare `fingerprint_of` on both sides.
"""

import hashlib
import os
import tarfile
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from typing import IO

from pydantic import ValidationError

from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from fleet.machines.installation.assets import (
    MANIFEST,
    AssetFile,
    AssetsUnusable,
    Manifest,
    live_id,
    read_manifest,
    version_dir,
)
from standalone.base.errors import SetupFailed
from tasks.base.cache import Progress
from tasks.machines.assets import asset_versions, frozen_mirror
from tasks.machines.assets.apt_index import SUITE

_LARGEST_MANIFEST = 16 << 20
_CHUNK = 1 << 20
STABLE_LINK = "debian/dists/stable"


class ImportRefused(SetupFailed):
    """The file to import is not a complete assets export."""

    slug = "import-refused"
    title = "These assets were not imported"


def export_version(settings: Settings, version_id: str, target: Path, progress: Progress) -> int:
    """Write an asset version to the file `target` atomically; returns its size in bytes.

    Raises AssetsUnusable if the version is missing or damaged, SetupFailed if `target` cannot be
    written.
    """
    folder = version_dir(settings, version_id)
    asset_versions.require_intact(folder, version_id)
    manifest = read_manifest(folder)
    part = target.with_name(f".{target.name}.{os.getpid()}")
    try:
        with tarfile.open(part, "w", format=tarfile.PAX_FORMAT) as archive:
            done = 0
            for name in (MANIFEST, *manifest.files):
                _add(archive, folder / name, name)
                done += (folder / name).stat().st_size
                progress(f"writing {target.name}", done * 100 // max(1, manifest.size))
        part.replace(target)
    except OSError as error:
        raise SetupFailed(f"{target} cannot be written: {error}.") from error
    finally:
        part.unlink(missing_ok=True)
    return target.stat().st_size


def import_version(settings: Settings, source: Path, progress: Progress) -> Manifest:
    """Import an exported asset version and make it live; returns its manifest.

    Raises ImportRefused, with the reason, for anything that is not a complete export, and then
    keeps no imported files.
    """
    with asset_versions.building(settings, progress) as scratch, _opened(source) as archive:
        staged = scratch / "staged"
        staged.mkdir()
        manifest = _take_in(archive, staged, progress)
        (staged / STABLE_LINK).symlink_to(SUITE)
        asset_versions.write_manifest(staged, manifest)
        progress("verifying the frozen mirror with apt", None)
        frozen_mirror.verify_with_apt(staged, scratch / "apt", ())
        if not _is_here(settings, manifest):
            asset_versions.publish(settings, staged, manifest)
        before = live_id(settings)
        asset_versions.make_live(settings, manifest.id, checked=True)
        asset_versions.prune(settings, before)
    return manifest


def _is_here(settings: Settings, manifest: Manifest) -> bool:
    """Whether this asset version is on disk and intact. Raises ImportRefused on an id clash."""
    folder = version_dir(settings, manifest.id)
    try:
        asset_versions.require_intact(folder, manifest.id)
    except AssetsUnusable:
        return False
    if read_manifest(folder).files != manifest.files:
        raise ImportRefused(
            f"Different boot assets named {manifest.id} already exist on this host."
        )
    return True


def _take_in(archive: tarfile.TarFile, staged: Path, progress: Progress) -> Manifest:
    """Write the manifest's files below `staged`, and verify each."""
    manifest: Manifest | None = None
    written: set[str] = set()
    done = 0
    for member in archive:
        if manifest is None:
            manifest = _read_manifest(archive, member)
            continue
        wanted = manifest.files.get(member.name)
        if wanted is None or not member.isreg() or member.name in written:
            raise ImportRefused(f"It contains {member.name!r}, which is not in its manifest.")
        _write(_content(archive, member), staged / member.name, member.name, wanted)
        written.add(member.name)
        done += wanted.size
        progress(f"reading assets {manifest.id}", done * 100 // max(1, manifest.size))
    if manifest is None or written != manifest.files.keys():
        lacking = sorted(manifest.files.keys() - written) if manifest else [MANIFEST]
        raise ImportRefused(f"It is incomplete: {lacking[0]} is missing.")
    return manifest


def _read_manifest(archive: tarfile.TarFile, member: tarfile.TarInfo) -> Manifest:
    if member.name != MANIFEST or not member.isreg() or member.size > _LARGEST_MANIFEST:
        raise ImportRefused("It does not begin with a manifest, so it is not an export of assets.")
    try:
        return Manifest.model_validate_json(_content(archive, member).read())
    except ValidationError as error:
        raise ImportRefused(f"Its manifest is invalid: {error}") from error


def _content(archive: tarfile.TarFile, member: tarfile.TarInfo) -> IO[bytes]:
    opened = archive.extractfile(member)
    if opened is None:
        raise ImportRefused(f"It contains {member.name!r}, which is not a file.")
    return opened


def _write(source: IO[bytes], target: Path, name: str, wanted: AssetFile) -> None:
    target.parent.mkdir(parents=True, exist_ok=True)
    with target.open("wb") as file:
        while file.tell() <= wanted.size and (chunk := source.read(_CHUNK)):
            file.write(chunk)
    if (target.stat().st_size, sha256_of(target)) != (wanted.size, wanted.sha256):
        raise ImportRefused(f"Its file {name} does not match its manifest.")


def _add(archive: tarfile.TarFile, path: Path, name: str) -> None:
    """Add a file to the tar without owner or timestamp, so that exports are reproducible."""
    info = tarfile.TarInfo(name)
    info.size, info.mode = path.stat().st_size, 0o644
    with path.open("rb") as content:
        archive.addfile(info, content)


@contextmanager
def _opened(source: Path) -> Iterator[tarfile.TarFile]:
    """Open the tar as a stream, converting read errors to ImportRefused."""
    try:
        with source.open("rb") as file, tarfile.open(fileobj=file, mode="r|") as archive:
            yield archive
    except (tarfile.TarError, EOFError) as error:
        raise ImportRefused(f"{source} is not a complete export of assets: {error}") from error
    except FileNotFoundError as error:
        raise ImportRefused(f"{source} cannot be read: {error.strerror}.") from error


def fingerprint_of(manifest: Manifest) -> str:
    """Fingerprint an asset version's files, kernel and keys included, for manual comparison."""
    lines = (f"{file.sha256} {path}\n" for path, file in sorted(manifest.files.items()))
    text = hashlib.sha256("".join(lines).encode()).hexdigest()[:40].upper()
    return " ".join(text[start : start + 4] for start in range(0, len(text), 4))
