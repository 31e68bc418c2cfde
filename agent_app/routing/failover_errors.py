"""The errors for when no expert answers, or none can finish an answer. Pure."""

from collections.abc import Sequence

from agent_app.llm.errors import Fault
from agent_app.routing.choose import NOBODY_SEES, Choice
from agent_app.routing.records import AllFailed, Attempt, BrokenOff, NobodySees
from fleet.models.local_expert import LocalExpertStatus

MOST_BREAKS = 6
"""The limit on mid-stream failures before an answer is abandoned."""


def broken_off(what: str, *, calling: bool, breaks: int, can_continue: bool) -> BrokenOff | None:
    """The error for an interrupted answer; None if another expert may continue it."""
    if calling:
        return BrokenOff(
            f"{what} It had begun to call a tool; nothing was run.",
            remedy="Tool calls are not retried automatically. Repeat your request to try again.",
            calling=True,
        )
    if breaks >= MOST_BREAKS:
        return BrokenOff(
            f"{what} The answer was interrupted {breaks} times.",
            remedy="/api/status shows the health of each model server.",
        )
    if not can_continue:
        return BrokenOff(f"{what} No other expert can continue it.", remedy="Ask again.")
    return None


def nobody_continues(attempts: Sequence[Attempt]) -> BrokenOff:
    """Build the error for an interrupted answer that no remaining expert can continue."""
    slow = " One that writes tool calls slowly needs a longer MUSTER_TOKEN_TIMEOUT."
    return BrokenOff(
        f"The answer broke off, and no expert could continue it ({_tried(attempts)}).",
        remedy=f"Ask again when an expert is back.{slow if _was_silent(attempts) else ''}",
    )


def nobody_answers(
    choice: Choice, attempts: Sequence[Attempt], local: LocalExpertStatus | None
) -> AllFailed:
    """Build the error for when no expert responds; `local` is the local expert's status."""
    if choice.why == NOBODY_SEES:
        return NobodySees(
            "No expert here understands pictures.",
            remedy="Add a server with a vision model to MUSTER_EXPERTS, or ask without the "
            "picture.",
        )
    if choice.experts:
        detail = f"No expert answered. Tried: {_tried(attempts) or 'none, they are gone'}."
        remedy = "Try again in a moment; /api/status says how each expert is doing."
        if _was_silent(attempts):
            remedy += " One that is merely slow needs a longer MUSTER_ANSWER_WAIT, or "
            remedy += "MUSTER_FIRST_TOKEN_TIMEOUT if it fails its health checks meanwhile."
    else:
        detail = f"No expert can answer this: {choice.why}."
        remedy = "Name one in MUSTER_EXPERTS, or see `./muster model list`."
    if local is not None and not local.is_served:
        detail = f"{detail} The expert of this host: {local}."
        remedy = local.remedy or remedy
    return AllFailed(detail, remedy=remedy, attempts=tuple(attempts), local=local)


def _tried(attempts: Sequence[Attempt]) -> str:
    return "; ".join(str(one) for one in attempts if one.fault)


def _was_silent(attempts: Sequence[Attempt]) -> bool:
    return any(one.fault is Fault.SILENT for one in attempts)
