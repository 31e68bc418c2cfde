"""File names that are not UTF-8, as text that JSON and URLs can carry. Pure.

Python holds such a byte as a lone surrogate. Here it becomes one of 128 private-use characters.
"""

import re

_SURROGATES, _PRIVATE = 0xDC00, 0xEF00
_STRAY, _ESCAPE = re.compile("[\udc80-\udcff]"), re.compile("[\uef80-\uefff]")


def escaped(name: str) -> str:
    """`unescaped` gives the same bytes again, also for a name with those private characters."""
    return without_surrogates(
        _ESCAPE.sub(lambda own: own[0].encode().decode("ascii", "surrogateescape"), name)
    )


def without_surrogates(name: str) -> str:
    """Like `escaped`, for a name that may be escaped already."""
    return _STRAY.sub(lambda byte: chr(ord(byte[0]) - _SURROGATES + _PRIVATE), name)


def unescaped(name: str) -> str:
    stray = _ESCAPE.sub(lambda byte: chr(ord(byte[0]) - _PRIVATE + _SURROGATES), name)
    return stray.encode("utf-8", "surrogateescape").decode("utf-8", "surrogateescape")


def readable(name: str) -> str:
    """A name, escaped or not, with its stray bytes read as Latin-1."""
    return _ESCAPE.sub(lambda byte: chr(ord(byte[0]) - _PRIVATE), without_surrogates(name))
