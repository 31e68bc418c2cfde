"""Read the home's files so that a damaged one never passes for a missing one."""

import logging
import os
from functools import cache, lru_cache
from pathlib import Path
from typing import Any

from pydantic import TypeAdapter

from fleet.base.messages import localized, translations
from fleet.home.state.files import declaration_of
from fleet.home.state.survey import is_damaged, is_empty, lacks_end
from standalone.base.errors import MusterError, SetupFailed

logger = logging.getLogger(__name__)


class DamagedFile(SetupFailed):
    """A file of the home exists, but cannot be read as its declared type."""


def damage(home: Path, path: Path) -> MusterError:
    """The error for a damaged file, with its declared remedy. It never quotes the file."""
    declared = declaration_of(name := path.relative_to(home))
    details = translations("stored-damaged", path=str(path))
    remedy = f"stored-remedy-{declared.remedy if declared else 'restore'}"
    remedies = translations(remedy, name=str(name))
    error = DamagedFile(details["en"], remedy=remedies["en"])
    error.translations = {code: (text, remedies[code]) for code, text in details.items()}
    return error


def intact(home: Path, path: Path) -> Path:
    """Return the path, which may be missing. Raises DamagedFile."""
    if is_damaged(home, path.relative_to(home)):
        raise damage(home, path)
    return path


def read_json[T](home: Path, path: Path, kind: type[T]) -> T | None:
    """The file's value; None if it is missing. Raises DamagedFile."""
    try:
        return _adapter(kind).validate_json(path.read_bytes())
    except FileNotFoundError:
        return None
    except OSError, ValueError:
        if not os.path.exists(path):  # the home is another user's, or no folder
            return None
        raise damage(home, path) from None


def read_or_warn[T](home: Path, path: Path, kind: type[T]) -> T | None:
    """Like `read_json`, for work that must go on without the file: damage is only logged."""
    try:
        return read_json(home, path, kind)
    except DamagedFile as error:
        warn_once(str(error))
        return None


def warn_if_damaged(home: Path, path: Path) -> bool:
    """Like `intact`, for work that must go on. Returns whether the file is damaged."""
    if found := is_damaged(home, path.relative_to(home)):
        warn_once(str(damage(home, path)))
    else:
        warn_if_empty(path)
    return found


def empty_warning(path: Path) -> MusterError:
    if lacks_end(path):
        return localized(DamagedFile, "stored-cut", path=str(path))
    return localized(DamagedFile, "stored-empty", path=str(path))


def warn_if_empty(path: Path) -> None:
    if is_empty(path) or lacks_end(path):
        warn_once(str(empty_warning(path)))


def warn_of_loss(path: Path) -> None:
    """For a damaged file that is about to be replaced."""
    logger.warning("%s cannot be read, so Muster makes a new one. What it held is lost.", path)


def read_existing[T](home: Path, path: Path, kind: type[T]) -> T:
    """Like `read_json`, but raises FileNotFoundError."""
    if (found := read_json(home, path, kind)) is None:
        raise FileNotFoundError(path)
    return found


def refuse_if_needed(home: Path, path: Path) -> None:
    """Raise DamagedFile for this emptied file if the home has machines, which depend on it."""
    if any(home.glob("known_hosts/*")):
        raise damage(home, path)


@cache
def _adapter(kind: Any) -> TypeAdapter[Any]:
    return TypeAdapter(kind)


@lru_cache
def warn_once(text: str) -> None:
    logger.warning("%s", text)
