"""What a backup holds: everything, except what `fleet.home.state.files` excludes.

In the repository, a backup of a home has these parts:

    manifest.json   see `Manifest`
    home/           Muster's home, without the live databases
    databases/      a consistent copy of each database
    site/           the site folder, with the owner's settings in muster.toml
    files/          files that settings name outside of those two folders
    identity/       a control node's SSH host keys and its ids in the cluster
"""

import os
from collections.abc import Callable, Collection, Iterator
from pathlib import Path
from typing import Literal

from pydantic import Field

from fleet.base.frozen import Frozen
from fleet.home.settings import Settings
from fleet.home.state.files import FILES, declaration_of
from standalone.base import locks
from standalone.base.errors import BackupFailed
from standalone.base.product import PRODUCT

MANIFEST = "manifest.json"
FORGOTTEN = ("journal",)
"""The agent's tables that no copy has: what it was told to forget stays there for a day."""
# A backup leaves these out of the home, and a restore leaves them in place.
NOT_SAVED = {
    pattern: each.holds
    for each in FILES
    for pattern in each.patterns
    if not each.kind.is_saved and not declaration_of(Path(pattern).parent)
}
# The owner's decisions inside folders that are not saved.
SAVED_ANYWAY = tuple(
    pattern
    for each in FILES
    for pattern in each.patterns
    if each.kind.is_saved and str(Path(pattern).parent) in NOT_SAVED
)
# Generated code writes here, so a link may point at any file of this computer.
_UNTRUSTED = Path("agent/workspaces")
_NOT_OF_THE_SITE = frozenset({".venv", "__pycache__", "muster.iso"})

Engine = Literal["sqlite", "postgresql"]


class Manifest(Frozen):
    """Describes a backup. `site` is None for a clone's own, which until 0.7.0 was the clone.

    `files` has the original path of each file in `files/`. `count` is the number of files and links
    in all parts, by which a restore recognises an incomplete backup. `places` has the path in the
    backup of each file in `key_files`. `control_node` is the id of the machine in `identity/`. What
    a partial backup lacks stays in place. `term` is the home's, unless its Muster knew no terms.
    """

    format: Literal[1] = 1
    muster: str
    registry_revision: str
    databases: dict[str, Engine]
    site: Path | None
    files: dict[str, Path]
    cluster_snapshot: str | None
    count: int
    places: dict[str, Path] = Field(default_factory=dict)
    control_node: str | None = None
    is_partial: bool = False
    term: int | None = None


def work_folder(settings: Settings) -> Path:
    """The private folder in which backups are assembled and unpacked."""
    return settings.home / "backup-work"


def lock_path(settings: Settings) -> Path:
    """The lock that a backup, a check or a restore holds."""
    return settings.locks_dir / "backup.lock"


def frequent_lock_path(settings: Settings) -> Path:
    """A round of frequent backups holds this lock too, inside the other."""
    return settings.locks_dir / "frequent-backup.lock"


def keeps_awake(settings: Settings) -> bool:
    """Whether a backup, a check or a restore is under way for which computers must stay on."""
    return locks.is_held(lock_path(settings)) and not locks.is_held(frequent_lock_path(settings))


def unfinished_restore(settings: Settings) -> Path:
    """The folder of a restore that has begun to replace the home; it exists until that is done."""
    return work_folder(settings) / "restoring"


def refuse_unfinished_restore(settings: Settings) -> None:
    """Raise BackupFailed if the home may be a mixture of two states."""
    if os.path.exists(unfinished_restore(settings)):
        raise BackupFailed(
            f"A restore of {settings.home} is unfinished.",
            remedy="Finish it: muster backup restore",
        )


def is_saved(name: Path) -> bool:
    """Whether a backup includes this path, which is relative to the home. Pure."""
    declared = declaration_of(name)
    return declared is None or declared.kind.is_saved


def home_entries(
    settings: Settings, skip: Collection[Path], is_wanted: Callable[[Path], bool] = is_saved
) -> Iterator[tuple[Path, Path]]:
    """Yield (name, source) for all that is saved of the home, except the real paths in `skip`."""
    home = settings.home.resolve()
    yield from _walk(home, Path(), is_wanted, {*skip, settings.cache_dir.resolve()}, _UNTRUSTED)
    yield from _existing(home, SAVED_ANYWAY)


def site_entries(settings: Settings, skip: Collection[Path]) -> Iterator[tuple[Path, Path]]:
    """Yield (name, source) for the site folder."""
    skip = {*skip, settings.home.resolve(), settings.cache_dir.resolve()}
    if settings.site.is_dir() and settings.site.resolve() not in skip:
        site = settings.site.resolve()
        yield Path(), site
        yield from _walk(site, Path(), lambda name: name.name not in _NOT_OF_THE_SITE, skip)


def key_files(settings: Settings) -> dict[str, Path]:
    """The files of the home that settings can move elsewhere."""
    return {
        "ssh_key": settings.ssh_key_file,
        "ssh_key.pub": Path(f"{settings.ssh_key_file}.pub"),
        "secrets": settings.secrets_file,
        "todo": settings.todo_file,
    }


def places(settings: Settings) -> dict[str, Path]:
    """Where a backup has each of the `key_files`."""
    named, found = named_files(settings), dict[str, Path]()
    for name, path in key_files(settings).items():
        for part, folder in (("site", settings.site), ("home", settings.home)):
            if path.is_relative_to(folder):
                found[name] = part / path.relative_to(folder)
        if name in named:
            found[name] = Path("files", name)
    return found


def named_files(settings: Settings) -> dict[str, Path]:
    """The existing files that settings name and that the home and the site do not cover."""
    named = key_files(settings) | {"policy": settings.agent_policy, "playbook": settings.playbook}
    covered = (settings.home, settings.site)
    return {
        name: path
        for name, path in named.items()
        if path and path.is_file() and not any(map(path.is_relative_to, covered))
        if path != PRODUCT / "playbook.yaml"
    }


def files_below(folder: Path) -> list[Path]:
    """All files and links below a folder, relative to it."""
    found = (path for path in folder.rglob("*") if path.is_symlink() or not path.is_dir())
    return sorted(path.relative_to(folder) for path in found)


def hiding_roles(site: Path) -> list[Path]:
    """In the backup of a clone that was its own site: the owner's additions to Muster's roles.

    In a site, they would hide those roles.
    """
    same = (role for role in site.glob("roles/*") if (PRODUCT / "roles" / role.name).is_dir())
    return [role for role in same if not any(role.glob("tasks/main.*"))]


def _walk(
    folder: Path,
    name: Path,
    is_wanted: Callable[[Path], bool],
    skip: Collection[Path],
    untrusted: Path | None = None,
) -> Iterator[tuple[Path, Path]]:
    """Yield folders before their files. Links are followed, since their targets hold the data."""
    try:
        entries = sorted(folder.iterdir())
    except FileNotFoundError:  # deleted meanwhile
        return
    for source in entries:
        inner = name / source.name
        if not is_wanted(inner):
            continue
        is_trusted = untrusted is None or not name.is_relative_to(untrusted)
        follows = is_trusted and source.is_symlink() and source.exists()
        real = source.resolve() if follows else source
        if real in skip or folder.is_relative_to(real):
            continue
        if real.is_symlink() or real.is_file():
            yield inner, real
        elif real.is_dir():
            yield inner, real
            yield from _walk(real, inner, is_wanted, {*skip, folder}, untrusted)


def _existing(folder: Path, names: Collection[str]) -> Iterator[tuple[Path, Path]]:
    return ((Path(n), (folder / n).resolve()) for n in names if (folder / n).is_file())
