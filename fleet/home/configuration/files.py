"""Find and read muster.toml, and check its setting names."""

import difflib
import os
import re
import tomllib
from collections.abc import Collection, Mapping
from pathlib import Path
from typing import Any

from fleet.base.loose_names import as_saved
from fleet.base.written import decoded, reading, toml_value
from standalone.base.errors import SetupFailed

_PLACE = re.compile(r" \(at (?:line (\d+), column \d+|end of document)\)$")


def config_file(usual: Path) -> Path:
    """The settings file: the one in MUSTER_CONFIG, else `usual`, which may not exist."""
    named = os.environ.get("MUSTER_CONFIG")
    if not named:  # programs that start containers pass on empty variables
        return as_saved(usual)
    if not Path(named).exists():
        raise SetupFailed(
            f"MUSTER_CONFIG names {named}, which does not exist.",
            remedy="Correct it, or unset it to use muster.toml in your site folder.",
        )
    return Path(named)


def read_config(path: Path) -> dict[str, Any]:
    """The settings in a file; empty if it does not exist. Raises SetupFailed with the line."""
    try:
        data = path.read_bytes()
    except FileNotFoundError:
        return {}
    except OSError as error:
        raise SetupFailed(
            f"{path} cannot be read: {error.strerror}.",
            remedy="Correct its permissions, or set MUSTER_CONFIG to another file.",
        ) from error
    return parse(data, str(path))


def parse(data: bytes, name: str) -> dict[str, Any]:
    """The settings in a file's bytes. Accepts the usual encodings and typographic quotes. Pure.

    Raises SetupFailed with the file's name and the line.
    """
    with reading(Path(name)):
        text = decoded(data)
    try:
        return toml_value(text)
    except tomllib.TOMLDecodeError as error:
        raise _unreadable(text, name, str(error)) from None


def refuse_unknown(found: Mapping[str, Any], known: Collection[str], config: Path) -> None:
    """Raise SetupFailed for a misspelt setting: its default would apply, which may be less safe."""
    for name, value in found.items():
        if name not in known and isinstance(value, dict):
            raise SetupFailed(
                f"{config} has a section [{name}], but settings must be at the top level.",
                remedy=f"Delete the line [{name}].",
            )
        if name not in known:
            plain = name.lower().replace("-", "_").removeprefix("muster_")
            near = difflib.get_close_matches(plain, known, n=1)
            raise SetupFailed(
                f"{config} has an unknown setting {name!r}.",
                remedy=f"Did you mean {near[0]!r}?"
                if near
                else "docs/reference/settings.md lists all.",
            )


def _unreadable(text: str, name: str, reason: str) -> SetupFailed:
    """The error for invalid TOML. It quotes only the setting's name: the value may be a secret."""
    place = _PLACE.search(reason)
    number = int(place[1]) if place and place[1] else text.rstrip().count("\n") + 1
    line = text.splitlines()[number - 1] if text.strip() else ""
    word = re.match(r"\s*([\w-]+)\s*([=:]?)", line)
    about = f" ({word[1]})" if word else ""
    remedy = 'Write each setting as `name = value`, with text in quotes: ssh_user = "root"'
    if "overwrite" in reason:
        remedy = "This setting is there twice. Delete one of the two lines."
    return SetupFailed(f"{name} cannot be read: line {number}{about} is not TOML.", remedy=remedy)
