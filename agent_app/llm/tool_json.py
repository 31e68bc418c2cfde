"""Repair the malformed JSON that small models write as tool arguments. Pure."""

import ast
import json
import re
from collections.abc import Mapping
from typing import Any

_FENCE = re.compile(r"\A\s*```(?:json)?\s*(.*?)\s*(?:```)?\s*\Z", re.DOTALL)
_TRAILING_COMMA = re.compile(r",(\s*[}\]])")
_CLOSERS = {"{": "}", "[": "]"}
_LONGEST = 100_000
# What some models write where a tool takes no arguments.
_NOTHING = frozenset({"", "null", "None", "[]", '""'})
_KINDS = {
    "integer": (int,),
    "number": (int, float),
    "boolean": (bool,),
    "array": (list,),
    "object": (dict,),
}
_BEHIND = re.compile(r"[\s}\]]*")


def read_arguments(text: str, *, cut: bool = False) -> dict[str, Any] | None:
    """Parse tool arguments leniently; None if they cannot be recovered.

    Repairs code fences, single quotes, Python literals, newlines in strings, extra commas or
    brackets, a wrapping string, and unclosed brackets after a complete value. With `cut` (the token
    limit was hit) brackets are not closed, because more may be missing.
    """
    if text.strip() in _NOTHING:
        return {}
    if len(text) > _LONGEST:
        return None
    fence = _FENCE.match(text)
    bare = (fence[1] if fence else text).strip()
    candidates = [bare, _TRAILING_COMMA.sub(r"\1", bare), *([] if cut else [_closed(bare)])]
    for candidate in candidates:
        for read in (_json, ast.literal_eval):
            value = _object(read, candidate)
            if value is not None:
                return value
    return None


def as_typed(arguments: Mapping[str, Any], schema: Mapping[str, Any]) -> dict[str, Any]:
    """Convert strings such as "5" to the types in the tool's schema.

    Other invalid values are left for the tool to reject.
    """
    properties = schema.get("properties") or {}
    return {name: _typed(value, properties.get(name) or {}) for name, value in arguments.items()}


def _typed(value: Any, schema: Mapping[str, Any]) -> Any:
    kinds = {str(part.get("type")) for part in (schema, *schema.get("anyOf", ()))}
    if not isinstance(value, str) or "string" in kinds or kinds.isdisjoint(_KINDS):
        return value
    try:
        read = json.loads(value.lower() if "boolean" in kinds else value)
    except (ValueError, RecursionError):
        read = value
    if any(type(read) in _KINDS.get(kind, ()) for kind in kinds):
        return read
    return [value] if "array" in kinds else value


def _json(text: str) -> Any:
    value, end = json.JSONDecoder(strict=False).raw_decode(text)
    if not _BEHIND.fullmatch(text, end):
        raise ValueError("extra data after the JSON value")
    return value


def _object(read: Any, text: str) -> dict[str, Any] | None:
    try:
        value = read(text)
        if isinstance(value, str):
            value = json.loads(value)
        json.dumps(value, allow_nan=False)
    except (ValueError, SyntaxError, TypeError, MemoryError, RecursionError):
        return None
    is_arguments = isinstance(value, dict) and all(isinstance(key, str) for key in value)
    return value if is_arguments else None


def _closed(text: str) -> str:
    """Close unclosed brackets. An unterminated string stays open, because its rest is unknown."""
    open_ones: list[str] = []
    quoted = escaped = False
    for sign in text:
        if quoted:
            quoted = escaped or sign != '"'
            escaped = sign == "\\" and not escaped
        elif sign == '"':
            quoted = True
        elif sign in _CLOSERS:
            open_ones.append(_CLOSERS[sign])
        elif sign in "}]" and open_ones:
            open_ones.pop()
    if quoted:
        return text
    return _TRAILING_COMMA.sub(r"\1", text + "".join(reversed(open_ones)))
