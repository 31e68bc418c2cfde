"""The tool that speaks a message in a room. Its answer says whether the message was played."""

import asyncio
import re
from collections.abc import Awaitable, Callable
from contextlib import suppress
from dataclasses import dataclass

from agent_app.approvals.tool import Arguments, ToolSet, takes, tool
from agent_app.errors import ToolRefused
from agent_app.markdown_text import literal
from agent_app.records import Caller, ToolResult
from fleet.base.messages import fold, join_and, localized, translate, word_list
from fleet.home.settings import Settings
from fleet.rooms import records as rooms

Speakers = dict[str, Callable[[str], Awaitable[bool]]]
"""For each connected room, a function that speaks there and returns whether all was played."""
_PLAY_SECONDS = 45
_ROOM = {"type": "string", "minLength": 1, "maxLength": 100}
_TEXT = {"type": "string", "minLength": 1, "maxLength": 300, "description": "The owner's words."}


@dataclass(frozen=True)
class Intercom(ToolSet):
    settings: Settings
    speakers: Speakers

    @tool(takes({"room": _ROOM, "text": _TEXT}, "room", "text"), timeout=_PLAY_SECONDS + 5)
    async def tell_room(self, given: Arguments, caller: Caller) -> ToolResult:
        """Speak a message aloud in a room of the house."""
        if caller.tainted:
            raise localized(ToolRefused, "room-talk-tainted")
        known, language = await asyncio.to_thread(rooms.read, self.settings), caller.language
        room = next((name for name in known if _key(name) == _key(given["room"])), None)
        if room is None:
            names = join_and([*known], language)
            text = translate("room-talk-unknown", language, count=len(known), rooms=names)
            return ToolResult(ok=False, text=text)
        words = given["text"].strip().rstrip(".!?")
        is_clause = words.partition(" ")[0].casefold() in word_list("room-talk-conjunctions")
        key = "room-talk-relayed" if is_clause else "room-talk-message"
        message = translate(key, language, text=literal(words))
        if room == caller.room:  # it is busy with this very turn
            return ToolResult(ok=True, text=message)
        outcome = "unplayed" if room in self.speakers else "muted" if known[room].muted else "away"
        with suppress(TimeoutError):
            async with asyncio.timeout(_PLAY_SECONDS):
                if room in self.speakers and await self.speakers[room](message):
                    outcome = "played"
        text = translate(f"room-talk-{outcome}", language, room=room)
        return ToolResult(ok=outcome == "played", text=text, data={"outcome": outcome})


def _key(name: str) -> str:
    """The same however an umlaut is spelt, and for "living room" and "living-room"."""
    return re.sub(r"\W|(?<=[aou])e", "", fold(name.casefold()))
