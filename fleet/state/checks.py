"""Checks of stored files that a model or a pattern cannot express. Each raises for damage."""

import base64
import re
from pathlib import Path

from fleet.editable import store
from fleet.settings import EDITABLE, validated


def settings(path: Path) -> None:
    validated({name: value for name, value in store.read(path.parent).items() if name in EDITABLE})


def public_keys(path: Path) -> int:
    """The number of OpenSSH keys. Each consists of fields that begin with their length."""
    keys = re.findall(r"(?m)^\S+ (AAAA\S*)", path.read_text(encoding="utf-8"))
    for key in map(base64.b64decode, keys):
        end = 0
        while end < len(key):
            end += 4 + int.from_bytes(key[end : end + 4])
        if end != len(key):
            raise ValueError("a key is cut short")
    return len(keys)


def public_key(path: Path) -> None:
    if not public_keys(path):
        raise ValueError("there is no key")
