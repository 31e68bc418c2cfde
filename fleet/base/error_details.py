"""Keep a program's raw output apart from the cause that an error states. Pure.

An error travels as text: through other errors, Prefect, status files and the API. So the output is
a marked part of that text, `[Details: …]`, and whatever shows an error moves it below the rest.
The page does the same in `splitDetails`.
"""

import re

from standalone.base.errors import MusterError
from standalone.base.remote_text import sanitize

_LONGEST_OUTPUT = 400
# The closing bracket is missing if the text was cut. A full stop after it would be a second one.
_MARKED = re.compile(r" ?\[Details: ((?:[^\[\]\n]|\[[^\[\]\n]*\]?)*)\]?\.?")
_BRACKETS = re.compile(r"(\[[^\[\]]*\])|[\[\]]")


def with_details(cause: str, output: str) -> str:
    """`cause`, a whole sentence, followed by the end of `output`, which must be redacted."""
    end = sanitize(output[-_LONGEST_OUTPUT:])
    paired = _BRACKETS.sub(lambda found: found[1] or "", end)
    return f"{cause} [Details: {paired}]" if paired else cause


def quoting(error: MusterError, output: str) -> MusterError:
    """Add `output` to the error in each of its languages, and return the error."""
    error.detail = with_details(error.detail, output)
    error.args = (error.detail,)
    for language, (detail, remedy) in error.translations.items():
        error.translations[language] = with_details(detail, output), remedy
    return error


def split_details(text: str) -> tuple[str, str]:
    """The text without raw output, and each distinct output on a line of its own."""
    return _MARKED.sub("", text), "\n".join(dict.fromkeys(_MARKED.findall(text)))


def without_details(text: str) -> str:
    return _MARKED.sub("", text)


def details_last(text: str, indent: str = "") -> str:
    """The text as a terminal or a notification shows it: its raw output on the last lines."""
    plain, details = split_details(text)
    return "\n".join([plain, *(f"{indent}Details: {line}" for line in details.splitlines())])
