"""What a guest gets: a model server outside the house that the owner has not chosen.

It gets the sentence that it is to answer, and the earlier turns that it has answered. Nothing is
added unasked: no other turn, summary, notice, memory or briefing. Its tools do not reach what
people have stored.
"""

import asyncio
import hashlib
from collections.abc import Collection, Mapping, Sequence
from typing import Any

from agent_app.approvals.tool import Tool
from agent_app.conversation.turns import Turn
from agent_app.llm.experts import Expert
from agent_app.memory.conversation import ConversationLog
from agent_app.records import Message, Role
from agent_app.sandbox.workspaces import Workspace
from fleet.home.settings import Settings

SENT_TO = "sent_to"
"""In the meta of an answer from outside the house: the `identity` of its server."""
_RECENT_MESSAGES = 400
# The tools that read a conversation's files, with the argument that names one.
_FILE_ARGUMENTS = {"read_attachment": "name", "vision": "picture", "code_runner": ""}


def identity(expert: Expert) -> str:
    """Not its name, which may since have been given to another server or model."""
    return hashlib.sha256(f"{expert.base_url} {expert.model}".encode()).hexdigest()[:12]


async def own_turns(log: ConversationLog, turn: Turn, guest: Expert) -> list[Message]:
    """The messages of the turns that the guest has answered, and of this one."""
    recent, own = await log.messages(turn.conversation, limit=_RECENT_MESSAGES), identity(guest)
    answered = {each.turn for each in recent if each.meta.get(SENT_TO) == own}
    return [each for each in recent if each.turn in answered or each.id == turn.message_id]


async def may_call(
    settings: Settings, log: ConversationLog, turn: Turn, tool: Tool, given: Mapping[str, Any]
) -> bool:
    """Whether a guest may call this tool in its turn."""
    if (argument := _FILE_ARGUMENTS.get(tool.name)) is None:
        return not tool.personal
    written = await asyncio.to_thread(Workspace(settings, turn.conversation).written)
    shown = _shown_files(written, turn.text, await log.messages(turn.conversation))
    return given.get(argument) in shown or len(shown) == len(written)


def _shown_files(
    written: Mapping[str, float], text: str, recent: Sequence[Message]
) -> Collection[str]:
    """The files that the sentence names, or that were attached since the last answer. Pure."""
    answered = max((m.at.timestamp() for m in recent if m.role is Role.ASSISTANT), default=0)
    return [x for x, at in written.items() if at > answered or x.casefold() in text.casefold()]
