"""What requests to models need to know about the agent's list of tools. Pure."""

import json
from collections.abc import Collection, Mapping
from typing import Any

Schema = Mapping[str, Any]

USE_TOOL = "use_tool"
ALL_SCHEMAS_CONTEXT, FULL_LIST_BILLIONS = 16_000, 7
"""With fewer tokens of context or fewer parameters, a model gets most tools only in outline."""
FULL_LIST_CONTEXT = 8_000
"""With fewer tokens of context, little room is left beside the tools."""

_REMINDER = "\n\n[Reply to the owner's message above, with a tool call if one helps.]"


def asked_for(schema: Schema) -> dict[str, Any]:
    """The schemas of a tool's arguments, without those that Muster fills in."""
    return {
        name: each | {"items": as_asked(each["items"])} if "items" in each else each
        for name, each in schema.get("properties", {}).items()
        if not each.get("description", "").startswith("Leave this out")
    }


def as_asked(schema: Any) -> Any:
    """A schema without what Muster fills in. A client that validates calls may still send that."""
    if isinstance(schema, Mapping) and (asked := asked_for(schema)) != schema.get("properties", {}):
        return {**schema, "properties": asked, "additionalProperties": True}
    return schema


def listed_names(body: Mapping[str, Any]) -> list[str]:
    """The tools that a request offers only through `use_tool`."""
    for tool in body.get("tools") or ():
        match tool:
            case {"function": {"parameters": {"properties": {"name": {"enum": [*names]}}}}}:
                if tool["function"].get("name") == USE_TOOL:
                    return names
    return []


def in_grammar_order(properties: Schema, required: Collection[str]) -> dict[str, Any]:
    """Arguments in the only order that llama.cpp's grammar admits: the required ones first.

    A model that writes a later optional argument first cannot add an earlier one.
    """
    return dict(sorted(properties.items(), key=lambda each: each[0] not in required))


def with_admitted_calls(body: Mapping[str, Any]) -> dict[str, Any]:
    """Write the earlier calls as the grammar admits them, since a model copies their form."""
    schemas = {each["function"]["name"]: each["function"] for each in body["tools"]}
    outlined = listed_names(body)

    def admitted(call: Mapping[str, Any]) -> Mapping[str, Any]:
        name, given = call["function"]["name"], json.loads(call["function"]["arguments"])
        if name in schemas:
            order = [*schemas[name]["parameters"]["properties"], *given]
            written = dict(sorted(given.items(), key=lambda each: order.index(each[0])))
        elif name in outlined:
            name, written = USE_TOOL, {"name": name, "arguments": given}
        else:
            return call
        function = {"name": name, "arguments": json.dumps(written, ensure_ascii=False)}
        return {**call, "function": function}

    messages = [
        {**each, "tool_calls": [*map(admitted, each["tool_calls"])]}
        if each.get("tool_calls")
        else each
        for each in body["messages"]
    ]
    return {**body, "messages": messages}


def with_reminder(body: Mapping[str, Any]) -> dict[str, Any]:
    """Repeat the task after the owner's message. A 3B then copies the notes less often."""
    messages = [*body["messages"]]
    said = [at for at, each in enumerate(messages) if each.get("role") == "user"]
    if said and listed_names(body):
        messages[said[-1]] = {"role": "user", "content": messages[said[-1]]["content"] + _REMINDER}
    return {**body, "messages": messages}
