"""The mark of an editable setting, and the file with the owner's values: `settings.json`."""

import json
import logging
import os
from collections.abc import Callable, Mapping
from dataclasses import dataclass
from pathlib import Path
from typing import Any, Literal

from standalone.base.atomic_files import atomic_write
from standalone.base.errors import SetupFailed

logger = logging.getLogger(__name__)

Section = Literal["general", "notifications", "limits", "backup"]
Kind = Literal[
    "number", "flag", "choice", "time", "zone", "volumes", "url", "targets", "repository", "source"
]
SECRET_KINDS: tuple[Kind, ...] = ("url", "targets", "repository")


@dataclass(frozen=True)
class Editable:
    """Marks a field of `Settings` as editable. `kind` selects its control on the page."""

    section: Section
    kind: Kind = "number"
    choices: tuple[str, ...] = ()
    within: tuple[int, int] | None = None
    """Narrower bounds for new values. A value that is stored already must still load."""

    @property
    def is_secret(self) -> bool:
        return self.kind in SECRET_KINDS


def path_in(home: Path) -> Path:
    return home / "settings.json"


def read(home: Path) -> dict[str, Any]:
    """The stored values, as written. Raises SetupFailed if the file is damaged."""
    try:
        found = json.loads(path_in(home).read_bytes())
    except FileNotFoundError, NotADirectoryError:
        return {}
    except OSError as error:
        raise damaged(home, f"{error.strerror}.") from None
    except ValueError:  # its text may quote a secret
        found = None
    if not isinstance(found, dict):
        raise damaged(home, "it is not a JSON object.")
    return found


def write(home: Path, values: Mapping[str, Any]) -> None:
    """Replace the stored values. The caller holds the lock. Raises OSError."""
    atomic_write(path_in(home), json.dumps(values, indent=2, sort_keys=True) + "\n", 0o600)


def damaged(home: Path, reason: str) -> SetupFailed:
    return SetupFailed(
        f"{path_in(home)} cannot be read: {reason}",
        remedy="Correct it, or delete it and enter the settings again.",
    )


class Cache:
    """The parsed values of each home. A look costs one `stat` unless the file has changed."""

    def __init__(self, parse: Callable[[Path], Mapping[str, Any]]) -> None:
        self._parse = parse
        self._homes: dict[Path, tuple[object, Mapping[str, Any]]] = {}

    def values(self, home: Path, *, strict: bool = False) -> Mapping[str, Any]:
        """A damaged file leaves the last values in force, or with `strict` raises SetupFailed."""
        try:
            status = os.stat(path_in(home))
        except OSError:  # nothing is stored, or the home is another user's
            return {}
        version = (status.st_ino, status.st_mtime_ns, status.st_size)
        seen, values = self._homes.get(home, (None, {}))
        if strict or seen != version:
            try:
                values = self._parse(home)
            except SetupFailed as error:
                if strict:
                    raise
                logger.warning("%s The previous values stay in force.", error.detail)
            self._homes[home] = version, values
        return values
