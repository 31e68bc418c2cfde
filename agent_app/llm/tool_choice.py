"""Reads a request's `tool_choice`, and rewrites it for llama.cpp. Pure."""

from collections.abc import Mapping
from typing import Any

Request = Mapping[str, Any]


def demands_tool_call(request: Request) -> bool:
    """Whether plain text would be a wrong answer to this request."""
    return bool(request.get("tools")) and _choice(request)[0] == "required"


def unknown_choices(request: Request) -> list[str]:
    """The names in `tool_choice` that are not among the request's tools."""
    offered = [_name(tool) for tool in _listed(request.get("tools"))]
    return [name for name in _choice(request)[1] if name not in offered]


def with_plain_choice(request: Request) -> dict[str, Any]:
    """Express a choice of named tools by offering only those: llama.cpp accepts just a string as
    `tool_choice`, and treats anything else as `auto`.
    """
    mode, names = _choice(request)
    tools = [tool for tool in _listed(request.get("tools")) if _name(tool) in names]
    return {**request, "tools": tools, "tool_choice": mode} if tools else {**request}


def _choice(request: Request) -> tuple[Any, list[str]]:
    """The mode (`auto`, `required` or `none`) and the named tools, if any."""
    choice = request.get("tool_choice")
    if not isinstance(choice, Mapping):
        return choice, []
    if isinstance(allowed := choice.get("allowed_tools"), Mapping):
        return allowed.get("mode", "auto"), [_name(tool) for tool in _listed(allowed.get("tools"))]
    return ("required", [name]) if (name := _name(choice)) else (None, [])


def _name(tool: Any) -> str:
    function = tool.get("function") if isinstance(tool, Mapping) else None
    return str(function.get("name", "")) if isinstance(function, Mapping) else ""


def _listed(value: Any) -> list[Any]:
    return value if isinstance(value, list) else []
