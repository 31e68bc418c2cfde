"""Text from other machines, made safe to store and to show."""

import re

LONGEST_MESSAGE = 500
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]+")


def sanitize(text: str, longest: int = LONGEST_MESSAGE) -> str:
    """The text on one line, without control characters, cut to `longest` characters."""
    return _CONTROL.sub(" ", text).strip()[:longest].strip()
