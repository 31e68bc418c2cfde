"""Tells a file's format from its first bytes."""

import re

_STARTS = {
    "pdf": rb"\s*%PDF-",
    "word": rb"PK\x03\x04",
    "picture": rb"\x89PNG|\xff\xd8\xff|GIF8[79]a|RIFF....WEBP|II\*\x00|MM\x00\*|BM....\x00{4}",
}


def format_of(data: bytes) -> str | None:
    """The parser that a file needs, if any. Every ZIP archive goes to that for Word."""
    return next((kind for kind, start in _STARTS.items() if re.match(start, data, re.DOTALL)), None)
