"""Answers a bare "stop" without a model. `Conversations` has already ended the running answer."""

from collections.abc import Sequence

from agent_app.conversation.approval_answers import asked_in
from agent_app.conversation.lookahead import LookAhead
from agent_app.conversation.turns import Turn
from agent_app.records import Message, Role


async def answer_stop(lookahead: LookAhead, turn: Turn) -> str | None:
    """Return the reply; None if the word answers an approval or another question of Muster's."""
    sentence = (await lookahead.results(turn)).sentence
    sources = sentence.sources
    told = await sources.told(turn.conversation)
    is_waiting = bool(asked_in(turn.conversation, sentence.waiting))
    if sentence.is_command and _is_reply(told, approval_waits=is_waiting):
        return None
    if turn.by_operator:
        await sources.approval_queue.deny_unprepared(turn.conversation, by=turn.requester)
    return turn.translate("unanswered-stopped")


def _is_reply(told: Sequence[Message], *, approval_waits: bool) -> bool:
    """`told` are the last answer and the notices since. Pure."""
    last = next((each.meta for each in told if each.role is Role.ASSISTANT), None)
    if any("approval" in each.meta for each in told):
        return True
    if last is None or last.get("intent") == "stop":
        return approval_waits
    is_ours = "expert" not in last or "tool" in last  # a tool's result, whoever chose the tool
    return not last.get("interrupted") and (approval_waits or is_ours)
