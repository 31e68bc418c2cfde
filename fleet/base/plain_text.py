"""Sanitise untrusted text for display."""

import re
import unicodedata

# CSI, OSC/DCS/PM/APC/SOS strings up to their end (or the text's), and two-letter escapes.
_ESCAPES = re.compile(
    r"(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]?"
    r"|(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f]).*?(?:\x07|\x1b\\|\x9c|\Z)"
    r"|\x1b[ -/]*[0-~]?",
    re.DOTALL,
)
_KEPT = frozenset("\n\t")
# Cc: controls; Cf: invisible and direction-changing; Co, Cs: no letters; Zl, Zp: line breaks.
_DROPPED = frozenset({"Cc", "Cf", "Co", "Cs", "Zl", "Zp"})


def plain(text: bytes | str) -> str:
    """Strip escape sequences, control characters and invisible characters. Pure.

    Invalid UTF-8 becomes U+FFFD; line ends are normalised.
    """
    if isinstance(text, bytes):
        text = text.decode("utf-8", "replace")
    text = _ESCAPES.sub("", text).replace("\r\n", "\n").replace("\r", "\n")
    return "".join(
        letter for letter in text if letter in _KEPT or unicodedata.category(letter) not in _DROPPED
    )


def written_out(text: str) -> str:
    """The text with every letter that `plain` would drop as its number: \\u{202e}. Pure.

    Used for approvals, where no character may be hidden or reordered.
    """
    return "".join(
        letter
        if letter in _KEPT or unicodedata.category(letter) not in _DROPPED
        else f"\\u{{{ord(letter):x}}}"
        for letter in text
    )


def one_line(text: str, limit: int = 300) -> str:
    """Sanitise a text to a single line of at most `limit` characters. Pure."""
    line = " ".join(plain(text).split())
    return line if len(line) <= limit else line[: limit - 1] + "…"


def storable(text: str) -> str:
    """Sanitise NULs and lone surrogates, which SQLite cannot store or search."""
    return text.replace("\0", "").encode("utf-8", "replace").decode("utf-8")
