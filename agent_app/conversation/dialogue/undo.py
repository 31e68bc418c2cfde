"""The steps that undo a conversation's last change."""

from collections.abc import Awaitable, Callable, Mapping
from typing import Any

from agent_app.conversation.thread import Exchange
from catalogue.inverses import Step, inverse_steps
from clients.errors import ServiceUnreachable

Undoer = Callable[..., Awaitable[list[Step]]]
"""`agent_app.tools.undo.undo_steps`, with its Prefect client."""


async def undoing(
    tool: str, arguments: Mapping[str, Any], exchange: Exchange, undoer: Undoer
) -> list[Step]:
    """The steps that undo a call that was approved or allowed; empty if there are none."""
    where = {key: arguments[key] for key in ("machine",) if key in arguments}
    if "when" in arguments:
        return [{"tool": "cancel_schedule", "arguments": where}]
    if step := _setting(tool, arguments):
        return [step]
    try:
        return await undoer(tool, arguments, **exchange.data)
    except ServiceUnreachable:
        # The preview then shows what each step would change.
        return inverse_steps(tool, arguments)


def _setting(tool: str, given: Mapping[str, Any]) -> Step | None:
    """The inverse of the agent's own tools, which are not in the catalogue."""
    match tool:
        case "mute":
            kept = {key: given[key] for key in ("machine", "condition") if key in given}
            return {"tool": "unmute", "arguments": kept}
        case "set_debug":
            return {"tool": tool, "arguments": {"enabled": not given["enabled"]}}
        case "rename_machine":
            return {"tool": tool, "arguments": {"machine": given["name"], "name": given["machine"]}}
    return None
