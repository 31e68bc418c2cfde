"""Text from other machines, made safe to store and to show."""

import re
import shlex
from collections.abc import Sequence

LONGEST_MESSAGE = 500
_CONTROL = re.compile(r"[\x00-\x1f\x7f-\x9f\u2028\u2029\ud800-\udfff]+")


def sanitize(text: str, longest: int = LONGEST_MESSAGE) -> str:
    """The text on one line, without control characters, cut to `longest` characters."""
    return _CONTROL.sub(" ", text).strip()[:longest].strip()


def show_command(argv: Sequence[str]) -> str:
    """Format a command on one line, with invisible characters escaped."""
    return " ".join(shlex.quote(word) if word.isprintable() else "$" + ascii(word) for word in argv)
