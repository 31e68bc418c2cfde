"""Masks the secrets in a request that leaves the house. Pure."""

import json
import re
from collections.abc import Callable, Mapping
from contextlib import suppress
from typing import Any

Mask = Callable[[Any], Any]
"""Returns a text or a JSON value without its secrets."""

# They describe a format, which a mask would break.
_FORMATS = frozenset({"tools", "functions", "tool_choice", "response_format", "grammar", "model"})
_ENCODED_FILE = re.compile(r"data:[\w/+.-]+;base64,[\w+/=]*")


def masked_request(body: Mapping[str, Any], mask: Mask) -> dict[str, Any]:
    """The request with every text masked, whichever field holds it."""
    return {key: each if key in _FORMATS else _masked(each, mask) for key, each in body.items()}


def _masked(value: Any, mask: Mask) -> Any:
    if isinstance(value, Mapping):
        return {key: _masked(each, mask) for key, each in value.items()}
    if isinstance(value, list | tuple):
        return [_masked(each, mask) for each in value]
    if not isinstance(value, str) or _ENCODED_FILE.fullmatch(value):
        return value
    # A call's arguments and its result are JSON in a text. Servers refuse them if they are broken.
    with suppress(ValueError, RecursionError):
        if isinstance(inner := json.loads(value), dict | list):
            hidden = mask(inner)
            return value if hidden == inner else json.dumps(hidden, ensure_ascii=False)
    return mask(value)
