"""Checks of stored files that a type or a pattern cannot express. Each raises for damage."""

import base64
import re
from pathlib import Path

from fleet.home.configuration import editable_store
from fleet.home.configuration.files import parse
from fleet.home.settings import EDITABLE, validated

_SMALLEST_PAGE = 512


def whole_pages(database: Path) -> None:
    """Only the size is read: closing the file would release this process's SQLite locks."""
    size = database.stat().st_size
    if not size or size % _SMALLEST_PAGE:
        raise ValueError("it is cut short")


def settings(path: Path) -> None:
    validated(
        {
            name: value
            for name, value in editable_store.read(path.parent).items()
            if name in EDITABLE
        }
    )


def settings_file(path: Path) -> None:
    parse(path.read_bytes(), path.name)


def public_keys(path: Path) -> int:
    """The number of OpenSSH keys. Each consists of fields that begin with their length."""
    keys = re.findall(r"(?m)^\S+ (AAAA\S*)", path.read_text(encoding="utf-8"))
    for key in map(base64.b64decode, keys):
        end, fields = 0, 0
        while end < len(key):
            end += 4 + int.from_bytes(key[end : end + 4])
            fields += 1
        if end != len(key) or fields == 1:  # the first is only its type
            raise ValueError("a key is cut short")
    return len(keys)


def public_key(path: Path) -> None:
    if not public_keys(path):
        raise ValueError("there is no key")
