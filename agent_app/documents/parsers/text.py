"""Turns bytes into text."""

import chardet

# Given all of its code pages, chardet mistakes a short Western text for a rare one.
_UNICODE = ("ascii", "utf-8", "utf-8-sig", "utf-16", "utf-16-le", "utf-16-be", "utf-32")
_WINDOWS = (*(f"cp{number}" for number in (*range(1250, 1259), 874, 932, 949)), "gb18030", "big5")
_WESTERN = ("iso8859-15", "cp858", "mac-roman")


def decoded(data: bytes) -> str | None:
    """The text in its most likely encoding; None for a binary file."""
    encoding = chardet.detect(
        data,
        include_encodings=(*_UNICODE, *_WINDOWS, *_WESTERN),
        prefer_superset=True,
        max_bytes=len(data) + 1,
    )["encoding"]
    return data.decode(encoding, "replace") if encoding else None
