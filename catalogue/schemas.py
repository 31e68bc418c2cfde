"""The JSON schema of an operation's arguments, for tools and the API. Pure."""

from typing import Any

from catalogue.operation import Operation
from catalogue.parameters import FILLED_IN

SELECTION = {
    "machine": {
        "type": "string",
        "minLength": 1,
        "description": "Names or groups, with commas, or `all`.",
    },
    "exclude": {"type": "string", "description": "Names or groups to leave out."},
    "machine_id": {"type": "string", "description": FILLED_IN},
}
WHEN = {
    "type": "string",
    "maxLength": 200,
    "description": "Only to schedule it for later: the time in the user's words.",
}
ACCEPTANCE = {
    "force": {"type": "boolean", "description": FILLED_IN},
    "accept": {"type": "string", "description": FILLED_IN},
}


def tool_schema(operation: Operation) -> dict[str, Any]:
    parameters = (*operation.public, *operation.filled)
    own = {each.tool_name: each.schema(for_tool=True) for each in parameters}
    required = [each.tool_name for each in operation.public if each.is_required]
    if operation.erases:
        own["seen"] = {"type": "string", "description": FILLED_IN}
    if operation.selects:
        own, required = SELECTION | own, ["machine", *required]
    own |= ({"when": WHEN} if operation.can_wait else {}) | ACCEPTANCE
    schema = {"type": "object", "properties": own, "additionalProperties": False}
    return schema | ({"required": required} if required else {})
