"""Versions of the assets on disk: publish them, make one live, remove old ones.

Hold the lock of `changing` for every change below `settings.assets_dir`.
"""

import os
import shutil
import uuid
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from pathlib import Path

from fleet.base.checksums import sha256_of
from fleet.home.settings import Settings
from fleet.home.state.reading import warn_if_damaged
from fleet.machines.installation.assets import (
    LIVE,
    MANIFEST,
    AssetFile,
    AssetsUnusable,
    Manifest,
    check_version,
    list_versions,
    live_dir,
    live_id,
    stick_note,
    version_dir,
    versions_dir,
)
from standalone.base.atomic_files import sync_paths
from standalone.base.locks import exclusively
from tasks.base.cache import Progress, staging

_LOCK_TIMEOUT = 3600.0
_MOST_TOLD = 5


@contextmanager
def changing(settings: Settings, waiting: Callable[[], None] = lambda: None) -> Iterator[None]:
    """Lock the asset versions and the `live` link, and remove leftovers of killed processes.

    Raises DeadlineExceeded after an hour.
    """
    lock = settings.locks_dir / "assets.lock"
    with exclusively(lock, what="The assets", timeout=_LOCK_TIMEOUT, waiting=waiting):
        for left in settings.assets_dir.glob(".building-*"):
            shutil.rmtree(left, ignore_errors=True)
        yield


@contextmanager
def building(settings: Settings, progress: Progress = lambda *_: None) -> Iterator[Path]:
    """Like `changing`; yields an empty folder on the assets' file system, and removes it."""
    lock = changing(settings, lambda: progress("waiting for another build", None))
    with lock, staging(settings.assets_dir / f".building-{uuid.uuid4().hex}") as scratch:
        yield scratch


def describe_files(folder: Path) -> dict[str, AssetFile]:
    """Return manifest entries for all files below `folder`, excluding symbolic links."""
    found: dict[str, AssetFile] = {}
    for place, _, names in os.walk(folder):
        for name in names:
            path = Path(place) / name
            relative = path.relative_to(folder).as_posix()
            if relative != MANIFEST and not path.is_symlink():
                found[relative] = AssetFile(sha256=sha256_of(path), size=path.stat().st_size)
    return dict(sorted(found.items()))


def write_manifest(folder: Path, manifest: Manifest) -> None:
    """Write an asset version's manifest, after all its other files."""
    path = folder / MANIFEST
    path.write_text(manifest.model_dump_json(indent=1) + "\n", encoding="utf-8")


def publish(settings: Settings, staged: Path, manifest: Manifest) -> None:
    """Verify a staged asset version and move it into place, replacing any damaged copy.

    Raises AssetsUnusable, and publishes nothing, if a file is wrong.
    """
    require_intact(staged, manifest.id)
    _readable_by_servers(staged)
    _sync(staged)
    target = version_dir(settings, manifest.id)
    target.parent.mkdir(parents=True, exist_ok=True)
    for folder in (settings.assets_dir, target.parent):
        folder.chmod(0o755)  # the first build's umask may have been stricter
    if target.exists():
        # Moved out of the way first: a folder cannot be replaced by a rename.
        aside = settings.assets_dir / f".building-{uuid.uuid4().hex}"
        target.rename(aside)
        staged.rename(target)
        shutil.rmtree(aside, ignore_errors=True)
    else:
        staged.rename(target)


def require_intact(folder: Path, version_id: str) -> None:
    """Raise AssetsUnusable if a file of the version in `folder` is missing or damaged."""
    problems = check_version(folder)
    if problems:
        told = "; ".join(str(problem) for problem in problems[:_MOST_TOLD])
        more = f" and {len(problems) - _MOST_TOLD} more" if len(problems) > _MOST_TOLD else ""
        raise AssetsUnusable(
            f"The assets {version_id} are damaged: {told}{more}.",
            remedy="Build them again: ./muster assets build",
        )


def make_live(settings: Settings, version_id: str, *, checked: bool = False) -> bool:
    """Serve this asset version from now on; returns whether that is a change.

    `checked`: the caller just verified every file. The `live` symlink is replaced atomically, so
    readers see the old or new version. Raises AssetsUnusable if the version is missing or damaged.
    """
    folder = require_present(settings, version_id)
    if live_id(settings) == version_id:
        return False
    if not checked:
        require_intact(folder, version_id)
    new = settings.assets_dir / f".{LIVE}.{uuid.uuid4().hex}"
    new.symlink_to(Path("versions") / version_id)
    new.replace(live_dir(settings))
    return True


def require_present(settings: Settings, version_id: str) -> Path:
    """Return a version's folder. Raises AssetsUnusable, listing all versions, if missing."""
    folder = version_dir(settings, version_id)
    if not folder.is_dir():
        known = ", ".join(manifest.id for manifest in list_versions(settings)) or "none"
        raise AssetsUnusable(f"There are no assets {version_id}. Versions here: {known}.")
    return folder


def previous_version(settings: Settings) -> str:
    """The newest version older than the live one. Raises AssetsUnusable if there is none."""
    live = live_id(settings)
    ids = [manifest.id for manifest in list_versions(settings)]
    older = ids[ids.index(live) + 1 :] if live in ids else ids
    if not older:
        raise AssetsUnusable(
            "There are no older assets to roll back to.",
            remedy="See all versions: ./muster assets list",
        )
    return older[0]


def prune(settings: Settings, before: str | None = None) -> list[str]:
    """Remove old asset versions; returns their ids.

    Keeps the live version, the previously live one (`before`), because PCs may still be installing
    from it, that of the newest stick, and the newest `settings.assets_keep` others. Folders without
    a readable manifest are removed too.
    """
    live = live_id(settings)
    others = [m.id for m in list_versions(settings) if m.id != live]
    if warn_if_damaged(settings.home, note := stick_note(settings)):
        return []  # the stick may need any of them
    stick = note.read_text().strip() if note.exists() else None
    kept = {live, before, stick, *others[: settings.assets_keep]}
    removed: list[str] = []
    for folder in sorted(versions_dir(settings).glob("*")):
        if folder.name not in kept:
            shutil.rmtree(folder)
            removed.append(folder.name)
    return removed


def _readable_by_servers(folder: Path) -> None:
    """Let everybody read folders and files: the web server runs as another user."""
    for place, _, names in os.walk(folder):
        Path(place).chmod(0o755)
        for name in names:
            path = Path(place) / name
            if not path.is_symlink() and not path.stat().st_mode & 0o004:
                path.chmod(0o644)


def _sync(folder: Path) -> None:
    """Flush the staged files to disk before they are renamed into place."""
    for place, _, names in os.walk(folder):
        paths = [Path(place), *(Path(place) / name for name in names)]
        sync_paths(*(path for path in paths if not path.is_symlink()))
