"""Decide what a restore moves where, by comparing an unpacked backup with this computer."""

import filecmp
import os
from collections.abc import Collection, Iterator
from pathlib import Path

from clients.restic import Snapshot
from fleet.backups import contents
from fleet.backups.contents import Manifest
from fleet.base.frozen import Frozen
from fleet.home import active, control_node
from fleet.home.settings import Settings
from fleet.machines.registry.database import newest_revision
from standalone.base.errors import BackupFailed
from standalone.base.product import OWN_SITE
from tasks.backups.databases import copy_path, databases_of
from tasks.backups.moves import Move

PREVIOUS = Path("previous")


class Plan(Frozen):
    """A restore, stored so that it can be finished after an interruption.

    `skipped` maps the paths outside of the home that are left as they are to the backup's copies.
    """

    backup: Snapshot
    manifest: Manifest
    site: Path
    moves: tuple[Move, ...]
    skipped: dict[Path, Path]


def check_fit(settings: Settings, manifest: Manifest) -> None:
    """Raise BackupFailed if this Muster could not use the backup's databases."""
    if manifest.registry_revision > newest_revision():
        raise BackupFailed(
            f"The backup is from a newer Muster ({manifest.muster}).",
            remedy="Update Muster, then restore again.",
        )
    for database in databases_of(settings):
        if (manifest.databases.get(database.name), database.engine) == ("postgresql", "sqlite"):
            raise BackupFailed(
                f"The backup's {database.name} database is PostgreSQL, but here it is SQLite. A "
                "restore converts only the other way.",
                remedy=f"Set {database.setting} to a PostgreSQL database, then restore again.",
            )


def make_plan(
    settings: Settings,
    backup: Snapshot,
    manifest: Manifest,
    folder: Path,
    *,
    is_trial: bool = False,
) -> Plan:
    """Plan the restore of the backup in `folder`. Raises BackupFailed if it would fail halfway."""
    # A control node's playbook owns all but the home, and a trial may share the rest.
    is_home_only = is_trial or bool(control_node.addresses())
    # A fresh clone restores another site folder to its own place.
    site = manifest.site if manifest.site and settings.site == OWN_SITE else settings.site
    site = settings.site if is_home_only else site
    hiding = [each.relative_to(folder) for each in contents.hiding_roles(folder / "site")]
    outside = dict(_site_entries(site, Path("site"), folder, hiding))
    outside |= {path: Path("files", name) for name, path in manifest.files.items()}
    moves = [*_home_moves(settings, manifest, folder), *_database_moves(settings, manifest, folder)]
    skipped = {site / each.relative_to("site"): each for each in hiding}
    for move in moves:
        if not _can_replace(move.target):
            raise BackupFailed(
                f"{move.target} cannot be replaced: it is a mount point, or not writable.",
                remedy="Unmount it, or run the restore as its owner. Nothing was changed.",
            )
    for target, source in outside.items():
        if _is_same(target, folder / source) or not os.path.lexists(folder / source):
            continue
        # Only the present site is overwritten: other paths may belong to another home.
        is_ours = source.parts[0] == "site" and site == settings.site and not target.is_dir()
        if not is_home_only and (is_ours or not os.path.lexists(target)) and _can_replace(target):
            moves.append(Move(source=source, target=target, aside=PREVIOUS / source))
        else:
            skipped[target] = source
    return Plan(backup=backup, manifest=manifest, site=site, moves=tuple(moves), skipped=skipped)


def _site_entries(
    target: Path, source: Path, folder: Path, without: Collection[Path]
) -> Iterator[tuple[Path, Path]]:
    """Yield (target, source) for the site's files, and for folders that are missing as a whole."""
    if source in without:
        return
    is_whole = not any(each.is_relative_to(source) for each in without)
    if is_whole and not (target.is_dir() and (folder / source).is_dir()):
        yield target, source
    elif target.name != ".git":  # the present history may be newer
        for entry in sorted((folder / source).iterdir()):
            yield from _site_entries(target / entry.name, source / entry.name, folder, without)


def _home_moves(settings: Settings, manifest: Manifest, folder: Path) -> Iterator[Move]:
    """Replace each saved entry of the home, and remove those that the backup does not have."""
    if manifest.is_partial:
        home = folder / "home"
        for entry in sorted({*home.iterdir(), *home.glob("agent/*")} - {home / "agent"}):
            source, target = entry.relative_to(folder), settings.home / entry.relative_to(home)
            yield Move(source=source, target=target, aside=PREVIOUS / source)
        return
    names = {
        Path(entry.name) for home in (settings.home, folder / "home") for entry in home.iterdir()
    }
    databases = {file for each in databases_of(settings) for file in each.files}
    needed = (settings.site, settings.cache_dir, *databases)  # these may lie inside the home
    also = map(Path, (*contents.SAVED_ANYWAY, active.FILE))
    for name in sorted({*filter(contents.is_saved, names), *also}):
        source, target = "home" / name, settings.home / name
        has_source = os.path.lexists(folder / source)
        is_needed = any(path.is_relative_to(target) for path in needed)
        if target not in databases and (has_source or not is_needed):
            yield Move(
                source=source if has_source else None, target=target, aside=PREVIOUS / source
            )


def _database_moves(settings: Settings, manifest: Manifest, folder: Path) -> Iterator[Move]:
    """Replace the SQLite databases, and remove their journals, which would damage the copies."""
    for database in databases_of(settings):
        copy = copy_path(Path(), database.name, "sqlite")
        if manifest.is_partial and database.name not in manifest.databases:
            continue
        for file in database.files:
            is_restored = file == database.files[-1] and (folder / copy).exists()
            is_inside = file.is_relative_to(settings.home)
            name = "home" / file.relative_to(settings.home) if is_inside else Path(file.name)
            yield Move(source=copy if is_restored else None, target=file, aside=PREVIOUS / name)


def _is_same(present: Path, saved: Path) -> bool:
    return present.is_file() and saved.is_file() and filecmp.cmp(present, saved, shallow=False)


def _can_replace(target: Path) -> bool:
    parent = next(each for each in target.parents if os.path.lexists(each))
    is_folder = target.is_dir() and not target.is_symlink()
    needed = [parent, target] if is_folder else [parent]
    is_writable = all(each.is_dir() and os.access(each, os.W_OK) for each in needed)
    return is_writable and not os.path.ismount(target)
