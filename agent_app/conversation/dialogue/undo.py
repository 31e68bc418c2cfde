"""The steps that undo a conversation's last change."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from typing import Any

from agent_app.conversation.dialogue.thread import Exchange
from agent_app.records import Caller
from agent_app.undo.entries import Recorded
from agent_app.undo.journal import IsMeant
from catalogue.inverses import inverse_steps
from catalogue.plans import Step
from clients.errors import ServiceUnreachable

UNDO = "undo_household"


@dataclass(frozen=True)
class Undoer:
    """`steps` is `agent_app.tools.undo.undo_steps`, with its Prefect client. `last_at_home` is
    `Journal.latest`.
    """

    steps: Callable[..., Awaitable[list[Step]]]
    last_at_home: Callable[[Caller, IsMeant], Awaitable[Recorded | None]]

    async def is_at_home(self, caller: Caller, in_the_fleet: Exchange | None = None) -> bool:
        """Whether an undo concerns the household. Only the caller's own later change there takes
        the place of one to the fleet.
        """

        def is_meant(found: Recorded) -> bool:
            is_own = found.step.asker == caller.requester
            return in_the_fleet is None or (is_own and found.at > in_the_fleet.at)

        return await self.last_at_home(caller, is_meant) is not None


async def undoing(
    tool: str, arguments: Mapping[str, Any], exchange: Exchange, undoer: Undoer
) -> list[Step]:
    """The steps that undo a call that was approved or allowed; empty if there are none."""
    where = {key: arguments[key] for key in ("machine",) if key in arguments}
    if "when" in arguments:
        return [{"tool": "cancel_schedule", "arguments": where}]
    match tool:  # the agent's own tools are not in the catalogue
        case "mute":
            kept = {key: arguments[key] for key in ("machine", "condition") if key in arguments}
            return [{"tool": "unmute", "arguments": kept}]
        case "set_debug":
            return [{"tool": tool, "arguments": {"enabled": not arguments["enabled"]}}]
        case "rename_machine":
            swapped = {"machine": arguments["name"], "name": arguments["machine"]}
            return [{"tool": tool, "arguments": swapped}]
    try:
        return await undoer.steps(tool, arguments, **exchange.data)
    except ServiceUnreachable:
        # The preview then shows what each step would change.
        return inverse_steps(tool, arguments)
