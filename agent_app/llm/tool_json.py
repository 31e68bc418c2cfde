"""Repair the malformed JSON that small models write as tool arguments. Pure."""

import ast
import itertools
import json
import re
from collections.abc import Mapping
from typing import Any

from json_repair import repair_json

_FENCE = re.compile(r"\A\s*```(?:json)?\s*(.*?)\s*(?:```)?\s*\Z", re.DOTALL)
# A string in either kind of quotes, or a bare word such as a number.
_SCALAR = re.compile(r""""(?:[^"\\]|\\.)*"|'(?:[^'\\]|\\.)*'|[^\s{}\[\](),:]+""", re.DOTALL)
_LONGEST = 100_000
# json-repair takes seconds for the brackets of a model that is stuck in a loop.
_MOST_UNCLOSED = 20
# What some models write where a tool takes no arguments.
_NOTHING = frozenset({"", "null", "None", "[]", '""'})
_KINDS = {
    "integer": (int,),
    "number": (int, float),
    "boolean": (bool,),
    "array": (list,),
    "object": (dict,),
}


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
    try:
        value = _repaired(fence[1] if fence else text, cut=cut)
        value = _repaired(value, cut=True) if isinstance(value, str) else value
    except ValueError, SyntaxError, TypeError, MemoryError, RecursionError:
        return None
    return value if isinstance(value, dict) else None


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
    except ValueError, RecursionError:
        read = value
    if any(type(read) in _KINDS.get(kind, ()) for kind in kinds):
        return read
    return [value] if "array" in kinds else value


def _repaired(text: str, *, cut: bool) -> Any:
    """Parse JSON after repairing its punctuation. Raises ValueError or SyntaxError.

    json-repair also completes, trims and drops values, and a guess must not reach a machine. So it
    sees only numbered placeholders, and has to keep them all.
    """
    scalars = [_as_json(scalar) for scalar in _SCALAR.findall(text)]
    numbers = itertools.count()
    skeleton = _SCALAR.sub(lambda _: f'"{next(numbers)}"', text)
    unclosed = sum(map(skeleton.count, "{[(")) - sum(map(skeleton.count, "}])"))
    if unclosed > (0 if cut else _MOST_UNCLOSED):
        raise ValueError("the text is cut off")
    repaired = repair_json(skeleton)
    if _SCALAR.findall(repaired) != _SCALAR.findall(skeleton):
        raise ValueError("a value is missing or has no place")
    return json.loads(_SCALAR.sub(lambda found: scalars[int(found[0][1:-1])], repaired))


def _as_json(scalar: str) -> str:
    """A JSON or Python literal as strict JSON."""
    try:
        value = json.loads(scalar, strict=False)
    except ValueError:
        value = ast.literal_eval(scalar)
    return json.dumps(value, allow_nan=False)
