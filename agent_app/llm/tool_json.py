"""Arguments of a tool call as small models write them: nearly JSON. Pure."""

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
    """The arguments that a model meant; None when that cannot be told.

    Mended are: a code fence, single quotes and Python's words, line ends within a text, a comma or
    closing brackets too many, a wrapping string, and brackets left open after a whole value. With
    `cut` the model was stopped by its limit: brackets are not closed then, for what is missing may
    have been more than a bracket.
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
    """The arguments in the types of a tool's schema where a model wrote texts instead, such as "5".

    What does not fit either way stays as it is, for the tool to refuse.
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
        raise ValueError("there is more behind the value")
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
    """The text with the brackets closed that it leaves open. A string left open stays open: what
    it would have said is not known.
    """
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
