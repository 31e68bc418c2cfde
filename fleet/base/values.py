"""Parse the values of settings leniently, and describe invalid ones. Pure."""

import hashlib
import json
import os
import re
from collections.abc import Mapping
from typing import Any

_QUOTES = {'"': '"', "'": "'", "“": "”“", "„": "“”", "‘": "’‘", "‚": "‘’", "«": "»", "»": "«"}
# A comma only starts a new entry if a network follows: `ssh -J a,b` is one command.
_NEXT_PROXY = re.compile(r",(?=\s*[0-9a-fA-F.:]+(?:/\d+)?\s*=)|\n")
# A URL may contain commas, as between the recipients of a mail.
_NEXT_URL = re.compile(r"[,\s]+(?=\w+://)|\n")
_WORDS = re.compile(r"[\s,;]+")
_LINES = re.compile(r"[,\n]")
_DIGEST = re.compile(r"[0-9a-f]{64}")
# The format of keys from `./muster key create`.
_KEY = re.compile(r"[A-Za-z0-9_-]{43}")
_WANTED = {
    "int_parsing": "must be a whole number",
    "int_type": "must be a whole number",
    "int_from_float": "must be a whole number",
    "int_parsing_size": "must be a smaller number",
    "float_parsing": "must be a number",
    "float_type": "must be a number",
    "finite_number": "must be a number",
    "bool_parsing": "must be true or false",
    "bool_type": "must be true or false",
    "string_type": "must be text",
    "path_type": "must be a path",
    "tuple_type": "must be a list",
    "greater_than": "must be more than {gt}",
    "greater_than_equal": "must be at least {ge}",
    "less_than_equal": "must be at most {le}",
    "less_than": "must be less than {lt}",
    "literal_error": "must be {expected}",
}


def unquoted(text: str) -> str:
    """Strip surrounding whitespace, and any quotes left by an `.env` file."""
    text = text.strip().strip("\ufeff\u200b").strip()
    inner = text[1:-1]
    if len(text) > 1 and text[-1] in _QUOTES.get(text[0], "") and text[-1] not in inner:
        return inner.strip()
    return text


def as_words(value: object) -> object:
    """Parse a list, or text separated by whitespace or commas, into words."""
    return _items(value, _WORDS, nested=True)


def as_entries(value: object) -> object:
    """Parse a list separated by commas or newlines; entries may contain spaces."""
    return _items(value, _LINES, nested=False)


def as_proxies(value: object) -> object:
    """Parse a list of `<cidr>=<command>` entries."""
    return _items(value, _NEXT_PROXY, nested=False)


def as_url_lines(value: object) -> object:
    """Normalise a list of URLs to one URL per line. Raises ValueError."""
    return _lines(value, _NEXT_URL, r"\w+://.*", "URLs, such as ntfys://HOST/TOPIC")


def as_command_lines(value: object) -> object:
    """Normalise `<machine>=<command>` entries to one per line. Raises ValueError."""
    return _lines(value, re.compile(r"\n"), r"[\w-]+ *= *\S.*", "MACHINE=COMMAND")


def _lines(value: object, between: re.Pattern[str], form: str, wanted: str) -> object:
    items = _items(value, between, nested=True)
    if not isinstance(items, tuple | list | dict):
        return items
    if not all(re.fullmatch(form, str(item)) for item in items):
        raise ValueError(f"must be a list of {wanted}")
    return "\n".join(items) or None


def as_text(items: tuple[str, ...]) -> str:
    """Serialise a list so that this module's list parsers read it back unchanged."""
    if any("," in item or "\n" in item for item in items):
        return json.dumps(items)
    return ",".join(items)


def restic_address(text: str) -> str:
    """The address of a restic repository. A folder is made absolute."""
    address = unquoted(text).removeprefix("local:")
    is_remote = re.match(r"[a-z0-9]+:", address)
    return address if is_remote else os.path.abspath(os.path.expanduser(address))


def digests(values: tuple[str, ...]) -> tuple[str, ...]:
    """Validate SHA-256 digests and convert them to lower case.

    Raises ValueError, omitting the value: it may be a secret key pasted instead of its digest.
    """
    found = tuple(value.lower().removeprefix("sha256:") for value in values)
    for value, each in zip(values, found, strict=True):
        if _KEY.fullmatch(value):
            # The digest may be shown: nobody can find a key of 256 random bits with it.
            digest = hashlib.sha256(value.encode()).hexdigest()
            raise ValueError(f"has a key instead of its SHA-256; use {digest}")
        if not _DIGEST.fullmatch(each):
            raise ValueError(
                "must be the SHA-256 of each key, 64 hexadecimal digits; "
                "`./muster key create` creates a key and prints its digest"
            )
    return found


def problem(error: Mapping[str, Any]) -> str:
    """Format a pydantic error as a phrase to follow the setting's name.

    The phrase never contains the value, which may be a secret.
    """
    context = error.get("ctx") or {}
    if error["type"] == "value_error":
        said = str(context.get("error"))
    else:
        said = _WANTED.get(error["type"], "has an invalid value").format(**context)
    return said if said.endswith((".", "?")) else f"{said}."


def _items(value: object, between: re.Pattern[str], *, nested: bool) -> object:
    if isinstance(value, str):
        return tuple(_divided(value, between))
    if nested and isinstance(value, list | tuple) and all(isinstance(v, str) for v in value):
        return tuple(item for text in value for item in _divided(text, between))
    return value


def _divided(text: str, between: re.Pattern[str]) -> list[str]:
    """The items of a list written as JSON, as YAML, or with separators."""
    text = unquoted(text)
    if text.startswith("[") and text.endswith("]"):
        try:
            found = json.loads(text)
        except ValueError:
            text = text[1:-1]
        else:
            return [str(item) for item in found]
    text = re.sub(r"^\s*-\s+", "", text, flags=re.MULTILINE)
    return [item for part in between.split(text) if (item := unquoted(part))]
