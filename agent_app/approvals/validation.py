"""Validate a call's arguments, and redact and truncate its result. Pure."""

import json
from collections.abc import Callable, Mapping
from functools import lru_cache
from typing import Any

from agent_app.approvals.canonical import canonical
from agent_app.approvals.tool import Tool
from agent_app.errors import ToolRefused
from agent_app.records import ToolResult
from agent_app.storage.secrets import masked

_SHOWN_PROBLEMS = 3


def validate_arguments(tool: Tool, arguments: Any) -> dict[str, Any]:
    """Validate the arguments and fill in the schema's defaults.

    Raises ToolRefused, listing each invalid field and what is expected.
    """
    if not isinstance(arguments, Mapping):
        raise ToolRefused("Invalid call: the arguments must be an object with named fields.")
    given = with_defaults(tool.parameters, arguments)
    canonical(given)
    problems = sorted(_validator(tool).iter_errors(given), key=lambda each: list(each.path))
    if problems:
        told = "; ".join(_told(each) for each in problems[:_SHOWN_PROBLEMS])
        raise ToolRefused(f"Invalid call: {told}.", remedy=_remedy(tool))
    return given


def with_defaults(schema: Mapping[str, Any], arguments: Mapping[str, Any]) -> dict[str, Any]:
    """Fill in the schema's defaults for missing or null arguments."""
    properties: Mapping[str, Any] = schema.get("properties", {})
    given = {
        name: value
        for name, value in arguments.items()
        # Models send null for "nothing"; it is the same as leaving the field out.
        if value is not None or name not in properties
    }
    defaults = {
        name: part["default"]
        for name, part in properties.items()
        if name not in given and part.get("default") is not None
    }
    return defaults | given


def shown(result: ToolResult, redact: Callable[[str], str], limit: int) -> ToolResult:
    """Redact a tool's result, then truncate its text to `limit` bytes."""
    data = masked(result.data, redact)
    if len(repr(data)) > limit * 4:
        data = {"cut": True}
    link = redact(result.link) if result.link else None
    text = truncated(redact(result.text), limit)
    details = truncated(redact(result.details), limit) if result.details else None
    changed = {"text": text, "details": details, "data": data, "link": link}
    return result.model_copy(update=changed)


def truncated(text: str, limit: int) -> str:
    """Shorten text to at most `limit` bytes by replacing its middle with a marker."""
    raw = text.encode("utf-8", "replace")
    if len(raw) <= limit:
        return raw.decode()
    mark = f"\n[… cut: {len(raw)} bytes, {limit} are shown …]\n"
    room = max(0, limit - len(mark.encode()))
    head, tail = room * 2 // 3, room - room * 2 // 3
    ending = raw[len(raw) - tail :] if tail else b""
    return raw[:head].decode("utf-8", "ignore") + mark + ending.decode("utf-8", "ignore")


def _told(problem: Any) -> str:
    """Format a validation error, starting with the field name."""
    where = ".".join(str(part) for part in problem.path)
    match problem.validator:
        case "required":
            missing = [n for n in problem.validator_value if n not in problem.instance]
            return f"{_inside(where)}{', '.join(missing)} is missing"
        case "additionalProperties":
            known = problem.schema.get("properties", {})
            unknown = [str(name) for name in problem.instance if name not in known]
            return f"{_inside(where)}{', '.join(unknown)}: there is no such field"
        case "enum":
            return f"{where} must be one of {', '.join(map(str, problem.validator_value))}"
        case "type":
            kinds = problem.validator_value
            kinds = kinds if isinstance(kinds, str) else " or ".join(kinds)
            return f"{where or 'the arguments'} must be {_KINDS.get(kinds, kinds)}"
        case "pattern":
            return f"{where} must look like {problem.validator_value}"
        case _:
            return f"{where}: {problem.message}"


_KINDS = {
    "string": "a text",
    "boolean": "true or false",
    "integer": "a whole number",
    "number": "a number",
    "array": "a list",
    "object": "an object",
}


def _inside(where: str) -> str:
    return f"{where}." if where else ""


def _remedy(tool: Tool) -> str:
    properties: Mapping[str, Any] = tool.parameters.get("properties", {})
    required = tool.parameters.get("required", [])
    fields = [name if name in required else f"{name} (optional)" for name in properties]
    return f"Its fields: {', '.join(fields)}." if fields else "It takes no arguments."


def _validator(tool: Tool) -> Any:
    return _compiled(canonical(tool.parameters))


@lru_cache(maxsize=256)
def _compiled(schema: str) -> Any:
    from jsonschema import Draft202012Validator  # noqa: PLC0415 - its import is slow

    return Draft202012Validator(json.loads(schema))
