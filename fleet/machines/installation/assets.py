"""Boot assets: versioned boot files and Debian mirror snapshots; PCs use the live one.

<home>/assets/
    versions/<id>/manifest.json   what the version is made of (Manifest)
    versions/<id>/boot/           linux, initrd.gz, undionly.kpxe, ipxe.pxe, ipxe.efi, snponly.efi,
                                  modules.cpio.gz, archive-key.gpg, archive-key.asc; SHIM_FILES;
                                  for a stick shimx64.efi and gcdx64.efi
    versions/<id>/debian/         the frozen mirror: dists/ and pool/
    live -> versions/<id>         replaced by one rename

A version gets its name only when it is complete, and never changes afterwards. `check_version`
finds damage.
"""

import os
import re
from collections.abc import Iterator, Mapping
from datetime import datetime
from pathlib import Path, PurePosixPath
from typing import Annotated, Literal

from pydantic import AfterValidator, Field, StringConstraints, ValidationError

from fleet.base.checksums import Sha256, sha256_of
from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from standalone.base.errors import SetupFailed

MANIFEST = "manifest.json"
LIVE = "live"
BASE_SYSTEM = "debian/base-system.tar.gz"
"""The path of the base system within a boot asset version, if the version has one."""
ARCHIVE_KEY = "boot/archive-key.asc"
"""The path of the key that signs a version's mirror snapshot."""
BOOT_FILES = (
    "boot/linux",
    "boot/initrd.gz",
    "boot/undionly.kpxe",
    "boot/ipxe.efi",
    "boot/snponly.efi",
    "boot/modules.cpio.gz",
    "boot/archive-key.gpg",
    ARCHIVE_KEY,
)
GRUB_CONFIG = "boot/debian-installer/amd64/grub/grub.cfg"
"""Where Debian's signed GRUB looks for its configuration after a network boot."""
SHIM_FILES = ("boot/bootnetx64.efi", "boot/grubx64.efi", GRUB_CONFIG)
"""What a network boot with Secure Boot needs. Versions of earlier releases lack these files."""
RELEASE_FILES = ("debian/dists/trixie/InRelease", "debian/dists/trixie/Release")

VersionId = Annotated[str, StringConstraints(pattern=r"^[0-9a-z][0-9a-z.+-]{0,63}$")]
_VERSION_ID = re.compile(r"[0-9a-z][0-9a-z.+-]{0,63}")


def _plain_path(path: str) -> str:
    parts = PurePosixPath(path).parts
    hidden = any(part in {"..", "."} for part in path.split("/"))
    if not parts or path.startswith("/") or hidden or "\\" in path or "\0" in path:
        raise ValueError("a path below the version is needed, without '..'")
    return path


PlainPath = Annotated[str, StringConstraints(max_length=512), AfterValidator(_plain_path)]
# The Debian packages that turn these files into a stick.
STICK_PACKAGES = ("grub-common", "grub-pc-bin", "mtools", "xorriso")


class AssetsUnusable(SetupFailed):
    """Boot assets are missing or do not match their manifest."""

    slug = "assets-unusable"
    title = "The boot assets cannot be used"


class AssetFile(Frozen):
    """The SHA-256 and size in bytes of one boot asset file."""

    sha256: Sha256
    size: int = Field(ge=0)


class Pin(Frozen):
    """A package that Debian has not signed, whose content an operator accepted."""

    name: str
    version: str
    sha256: Sha256
    size: int = Field(ge=0)


class Manifest(Frozen):
    """The contents of one version of the boot assets.

    `files` lists every file except the manifest, by relative path. `packages` has the version of
    every .deb in the mirror snapshot (udebs are in `udebs`). `pins` are the packages that an
    operator accepted, and `notes` explain why this version is trusted.
    """

    format: Literal[1] = 1
    id: VersionId
    created_at: datetime
    suite: str
    debian_version: str
    kernel_version: str
    signing_key: str
    """Fingerprint of the Muster key that signed the mirror snapshot."""
    files: dict[PlainPath, AssetFile]
    packages: dict[str, str]
    udebs: dict[str, str]
    pins: tuple[Pin, ...] = ()
    notes: tuple[str, ...] = ()

    @property
    def size(self) -> int:
        """The total size of all files, in bytes."""
        return sum(file.size for file in self.files.values())


class AssetProblem(Frozen):
    """A difference between a version and its manifest. `path` is relative to the version."""

    path: str
    problem: Literal["missing", "size", "content", "extra", "unreadable"]
    detail: str

    def __str__(self) -> str:
        return f"{self.path}: {self.detail}"


def versions_dir(settings: Settings) -> Path:
    return settings.assets_dir / "versions"


def version_dir(settings: Settings, version_id: str) -> Path:
    """The folder of a boot asset version. Raises AssetsUnusable for an invalid id."""
    if not _VERSION_ID.fullmatch(version_id):
        raise AssetsUnusable(f"{version_id!r} is not a version of the boot assets.")
    return versions_dir(settings) / version_id


def live_dir(settings: Settings) -> Path:
    """The symbolic link to the boot asset version that is served."""
    return settings.assets_dir / LIVE


def stick_note(settings: Settings) -> Path:
    """The file that names the version from which the newest stick was made."""
    return settings.home / "stick.version"


def live_id(settings: Settings) -> str | None:
    """Return the id of the live version, or None if no version is live."""
    try:
        target = os.readlink(live_dir(settings))
    except OSError:
        return None
    name = PurePosixPath(target).name
    return name if _VERSION_ID.fullmatch(name) else None


def live_manifest(settings: Settings) -> Manifest | None:
    """Return the live version's manifest, or None if no version is live.

    Raises AssetsUnusable if the manifest is unreadable.
    """
    version_id = live_id(settings)
    return None if version_id is None else read_manifest(version_dir(settings, version_id))


def read_manifest(folder: Path) -> Manifest:
    """The manifest of the version in `folder`. Raises AssetsUnusable."""
    try:
        return Manifest.model_validate_json((folder / MANIFEST).read_bytes())
    except (OSError, ValidationError) as error:
        raise AssetsUnusable(
            f"The manifest of the assets in {folder} cannot be read: {error}.",
            remedy="Build the assets: ./muster assets build",
        ) from error


def list_versions(settings: Settings) -> list[Manifest]:
    """List the readable boot asset versions on disk, newest first."""
    found: list[Manifest] = []
    for folder in versions_dir(settings).glob("*"):
        if _VERSION_ID.fullmatch(folder.name) and folder.is_dir():
            try:
                found.append(read_manifest(folder))
            except AssetsUnusable:
                continue
    return sorted(found, key=lambda manifest: (manifest.created_at, manifest.id), reverse=True)


def check_live(settings: Settings) -> list[AssetProblem]:
    """Verify the sizes and hashes of the live version's files; return the problems found.

    If no version is live, the only problem is that the `live` link is missing.
    """
    version_id = live_id(settings)
    if version_id is None:
        return [AssetProblem(path=LIVE, problem="missing", detail="no assets are live")]
    return check_version(version_dir(settings, version_id))


def check_version(folder: Path) -> list[AssetProblem]:
    """Return the problems of the version in `folder`.

    A manifest that is unreadable or belongs to another version also counts as a problem.
    """
    try:
        manifest = read_manifest(folder)
    except AssetsUnusable as error:
        return [AssetProblem(path=MANIFEST, problem="unreadable", detail=error.detail)]
    return [*_wrong_files(folder, manifest.files), *_extra_files(folder, manifest)]


def _wrong_files(folder: Path, files: Mapping[str, AssetFile]) -> Iterator[AssetProblem]:
    for needed in (*BOOT_FILES, *RELEASE_FILES):
        if needed not in files:
            yield AssetProblem(path=needed, problem="missing", detail="not in the manifest")
    for path, wanted in sorted(files.items()):
        problem = _wrong(folder / path, wanted)
        if problem:
            yield AssetProblem(path=path, problem=problem[0], detail=problem[1])


def _wrong(
    file: Path, wanted: AssetFile
) -> tuple[Literal["missing", "size", "content", "unreadable"], str] | None:
    try:
        if file.is_symlink() or not file.is_file():
            return "missing", "the file is missing"
        size = file.stat().st_size
        if size != wanted.size:
            return "size", f"{size} bytes instead of {wanted.size}"
        found = sha256_of(file)
    except OSError as error:
        return "unreadable", f"cannot be read: {error.strerror}"
    return None if found == wanted.sha256 else ("content", "its SHA-256 is another")


def _extra_files(folder: Path, manifest: Manifest) -> Iterator[AssetProblem]:
    for place, _, names in os.walk(folder):
        for name in names:
            path = (Path(place) / name).relative_to(folder).as_posix()
            if path != MANIFEST and path not in manifest.files:
                yield AssetProblem(path=path, problem="extra", detail="not in the manifest")
