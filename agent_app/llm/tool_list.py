"""The agent's tools as one line each, for the system prompt. Pure.

Their full schemas would fill a small model's context, and a choice per sentence would keep the
server from reusing the prompt that it has read.
"""

import re
from collections.abc import Iterable, Mapping
from typing import Any

Schema = Mapping[str, Any]

USE_TOOL = "use_tool"
FULL_LIST_CONTEXT = 8_000
"""The context, in tokens, below which a model gets only the tools' names."""

_HEADING = f"""

Call these with {USE_TOOL}, or as steps of run_plan. A wrong call returns the tool's schema.
`machine` takes names or groups with commas, or "all"; then `exclude` leaves some out.
"""
_REMINDER = "\n\n[Reply to the owner's message above, with a tool call if one helps.]"
_EXPLAINED = frozenset({"exclude", "when"})
_SENTENCE_END = re.compile(r"(?<=\.)\s|\n")
_LONGEST_DESCRIPTION = 120


def asked_for(schema: Schema) -> dict[str, Any]:
    """The schemas of a tool's arguments, without those that Muster fills in."""
    return {
        name: each
        for name, each in schema.get("properties", {}).items()
        if not each.get("description", "").startswith("Leave this out")
    }


def tool_list(tools: Iterable[tuple[str, str, Schema]]) -> str:
    """The end of the system prompt, from each tool's name, description and schema."""
    return _HEADING + "\n".join(sorted(_line(*each) for each in tools))


def listed_names(body: Mapping[str, Any]) -> list[str]:
    """The tools that a request's system prompt lists in full."""
    first = next(iter(body["messages"]), {})
    prompt = first.get("content") if first.get("role") == "system" else None
    lines = prompt.partition(_HEADING)[2] if isinstance(prompt, str) else ""
    return re.findall(r"^([\w.-]+)\(", lines, re.MULTILINE)


def with_names_only(body: Mapping[str, Any]) -> dict[str, Any]:
    """Shorten a request's tool list to the names. Other requests stay as they are."""
    if not (names := listed_names(body)):
        return {**body}
    first, *rest = body["messages"]
    prompt = first["content"].partition(_HEADING)[0] + _HEADING + " ".join(names)
    return {**body, "messages": [{**first, "content": prompt}, *rest]}


def with_reminder(body: Mapping[str, Any]) -> dict[str, Any]:
    """Repeat the task after the owner's message. A 3B then copies the notes less often."""
    messages = [*body["messages"]]
    said = [at for at, each in enumerate(messages) if each.get("role") == "user"]
    if said and listed_names(body):
        messages[said[-1]] = {"role": "user", "content": messages[said[-1]]["content"] + _REMINDER}
    return {**body, "messages": messages}


def _line(name: str, description: str, schema: Schema) -> str:
    arguments = [
        key + "?" * (key not in schema.get("required", ())) + _kind(each)
        for key, each in asked_for(schema).items()
        if key not in _EXPLAINED
    ]
    summary = _SENTENCE_END.split(description)[0][:_LONGEST_DESCRIPTION]
    return f"{name}({', '.join(arguments)}) {summary}"


def _kind(schema: Schema) -> str:
    if "enum" in schema:
        return f": {'|'.join(map(str, schema['enum']))}"
    return {"array": ": list", "boolean": ": bool"}.get(str(schema.get("type")), "")
