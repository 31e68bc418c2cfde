"""The names that people give to files, keys and snapshots. Pure."""

import unicodedata

from fleet.base.messages import localized
from fleet.base.plain_text import one_line
from standalone.base.errors import InvalidRequest, MusterError

# A name is one part of a path or a URL, and is quoted in Markdown and between a model's tags.
_RESERVED = "/\\<>`"
_JOINERS = "\u200c\u200d"  # Persian and emoji need them
_MOST_BYTES = 250  # a file system takes 255, with a suffix


def given_name(
    typed: str,
    of: str,
    longest: int,
    *,
    reserved: str = "",
    error: type[MusterError] = InvalidRequest,
) -> str:
    """The name in NFC, without outer spaces. `of` is "file", "key" or "snapshot"."""
    name, reserved = unicodedata.normalize("NFC", typed).strip(), _RESERVED + reserved
    if not name:
        fault = "empty"
    elif not all(map(_is_visible, name)):
        fault = "hidden"
    elif any(each in reserved for each in name):
        fault = "reserved"
    elif name[0] in ".-":  # a hidden file, or an option
        fault = "start"
    elif len(name) > longest or len(name.encode()) > _MOST_BYTES:
        fault = "long"
    else:
        return name
    shown = one_line("".join(filter(_is_visible, name)), 80)
    raise localized(
        error, "given-name-invalid", name=shown, of=of, fault=fault, signs=" ".join(reserved)
    )


def _is_visible(character: str) -> bool:
    is_space = unicodedata.category(character) == "Zs"  # screenshots have a narrow one
    return character.isprintable() or is_space or character in _JOINERS
