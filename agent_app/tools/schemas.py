"""Simplify JSON schemas, because one unsupported tool schema can fail a whole request. Pure.

llama.cpp rejects `true` and untyped schemas, and tool schemas are sent to the server without their
`$defs`.
"""

from collections.abc import Mapping
from typing import Any

ANYTHING = ["string", "number", "boolean", "array", "object", "null"]
_LISTS = frozenset({"anyOf", "allOf", "oneOf", "prefixItems"})
_MAPS = frozenset({"properties", "patternProperties"})
_SINGLE = frozenset({"items", "additionalProperties", "contains", "not", "propertyNames"})
# Said to models by the parameter's name, meant for forms, or not understood by some MCP clients.
_DROPPED = frozenset({"title", "position", "definitions", "$defs", "discriminator", "uniqueItems"})
_SAYS_WHAT = frozenset({"type", "enum", "const", "not", *_LISTS, *_MAPS})


def inlined(schema: Any, root: Mapping[str, Any], inside: tuple[str, ...] = ()) -> dict[str, Any]:
    """Inline a schema's references, resolving them against `root`.

    Recursive and external references accept any value.
    """
    if not isinstance(schema, Mapping):  # true and false are schemas, too
        return {"not": {}} if schema is False else {"type": ANYTHING}
    reference = schema.get("$ref")
    rest = {key: value for key, value in schema.items() if key not in {"$ref", *_DROPPED}}
    if isinstance(reference, str):
        found = None if reference in inside else _found(root, reference)
        target = {} if found is None else inlined(found, root, (*inside, reference))
        return _typed({**target, **_parts(rest, root, inside)})
    only = schema.get("allOf")
    if (
        isinstance(only, list) and len(only) == 1
    ):  # how older pydantic adds a default to a reference
        del rest["allOf"]
        return _typed({**inlined(only[0], root, inside), **_parts(rest, root, inside)})
    return _typed(_parts(rest, root, inside))


def portable(schema: Mapping[str, Any]) -> dict[str, Any]:
    """Adapt an inlined schema to Home Assistant's converter, voluptuous-openapi.

    It needs a type everywhere and `items` in arrays, and takes objects for closed. Calls are still
    checked against the tool's own schema.
    """
    made = {key: value for key, value in schema.items() if key not in {"allOf", "multipleOf"}}
    for key, value in made.items():
        if key in _LISTS:
            made[key] = [portable(each) for each in value]
        elif key in _MAPS:
            made[key] = {name: portable(each) for name, each in value.items()}
        elif key in _SINGLE and isinstance(value, Mapping):
            made[key] = portable(value)
    if "const" in made:
        made["enum"] = [made.pop("const")]
    if not made.keys() & {"enum", "anyOf", "oneOf"}:
        made.setdefault("type", ANYTHING)
    if "array" in made.get("type", ()):
        flat = [kind for kind in ANYTHING if kind != "array"]
        made.setdefault("items", {"type": flat, "additionalProperties": True})
    if "object" in made.get("type", ()) and "properties" not in made:
        made.setdefault("additionalProperties", True)
    return made


def _parts(
    schema: Mapping[str, Any], root: Mapping[str, Any], inside: tuple[str, ...]
) -> dict[str, Any]:
    made: dict[str, Any] = {}
    for key, value in schema.items():
        if key in _LISTS and isinstance(value, list):
            made[key] = [inlined(each, root, inside) for each in value]
        elif key in _MAPS and isinstance(value, Mapping):
            made[key] = {name: inlined(each, root, inside) for name, each in value.items()}
        elif key in _SINGLE and (isinstance(value, Mapping) or key == "items"):
            made[key] = inlined(value, root, inside)
        else:
            made[key] = value
    return made


def _typed(schema: dict[str, Any]) -> dict[str, Any]:
    return schema if _SAYS_WHAT & schema.keys() else {"type": ANYTHING, **schema}


def _found(root: Mapping[str, Any], reference: str) -> Any:
    """Resolve a reference such as `#/$defs/Colour`; None if its target is missing."""
    if not reference.startswith("#/"):
        return None
    found: Any = root
    for part in reference[2:].split("/"):
        name = part.replace("~1", "/").replace("~0", "~")
        found = found.get(name) if isinstance(found, Mapping) else None
    return found
