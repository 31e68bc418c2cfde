"""Compare a home with the declaration of its files. Nothing here writes."""

import os
from pathlib import Path

from fleet.base.written import read_written
from fleet.home.state.files import FILES, Kind, StoredFile, declaration_of
from fleet.home.state.formats import YAML_END, YAML_START
from standalone.base.errors import MusterError


def is_damaged(home: Path, name: Path) -> bool:
    """Whether the file exists, and cannot be read as its declared type."""
    declared, path = declaration_of(name), home / name
    return declared is not None and _cannot_read(declared, path)


def is_intact(declared: StoredFile, path: Path) -> bool:
    """Whether the file exists, and can be read as this type."""
    return path.is_file() and not _cannot_read(declared, path)


def _cannot_read(declared: StoredFile, path: Path) -> bool:
    try:
        if declared.format.check:
            declared.format.check(path)
    except FileNotFoundError:
        return False
    except OSError, ValueError, MusterError:
        return os.path.exists(path)
    return False


def damaged_files(home: Path) -> list[Path]:
    """The damaged files, relative to the home. Caches do not count, since they are rebuilt."""
    checked = (each for each in FILES if each.format.check and each.kind is not Kind.CACHE)
    found = {x.relative_to(home) for each in checked for p in each.patterns for x in home.glob(p)}
    return sorted(name for name in found if is_damaged(home, name))


def is_empty(path: Path) -> bool:
    try:
        return not path.stat().st_size
    except OSError:
        return False


def lacks_end(path: Path) -> bool:
    """Whether a YAML file announces a last line that it does not have."""
    try:
        text = read_written(path) if path.match("*.y*ml*") else ""
    except OSError, MusterError:
        return False
    return bool(text) and YAML_START.startswith(text[: len(YAML_START)]) and YAML_END not in text


def empty_files(home: Path) -> list[Path]:
    """The files that are empty or lack their end, on purpose or by damage, relative to the home."""
    found = (x for each in FILES if each.may_be_empty for p in each.patterns for x in home.glob(p))
    return sorted(x.relative_to(home) for x in found if is_empty(x) or lacks_end(x))


def undeclared_files(home: Path) -> list[Path]:
    """The files that no declaration covers, relative to the home, except those being written."""
    found = list[Path]()
    for folder, folders, files in os.walk(home):
        inner = Path(folder).relative_to(home)
        folders[:] = [name for name in folders if not declaration_of(inner / name)]
        found += [inner / name for name in files if not declaration_of(inner / name)]
    return sorted(name for name in found if not name.match(".*.tmp"))
