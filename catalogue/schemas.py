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
# Arguments that released tools took, beyond their declarations.
_RELEASED = {
    "flow_deploy_expert": {
        "accept": {
            "type": ["string", "array"],
            "items": {"type": "string"},
            "description": FILLED_IN,
        }
    },
    "flow_restart_job": {"requested_by": {"type": "string", "description": FILLED_IN}},
    "flow_scale_expert": {"group": {"type": ["string", "null"], "description": "The task group."}},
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
    own |= _RELEASED.get(operation.tool, {})
    schema = {"type": "object", "properties": own, "additionalProperties": False}
    return schema | ({"required": required} if required else {})
