"""A conversation with the commands of an agent, over a real gate and queue."""

import asyncio
from collections.abc import Awaitable, Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

from agent_app.conversation.commands import Commands
from agent_app.conversation.turns import Turn
from agent_app.records import ApprovalState, Message, Origin, Role
from catalogue.operation import Risk
from fleet.home.keys import KeyRole
from tests.support.agent_gate import Calls, Room, open_room, tool
from tests.support.agent_matcher import MATCHER


async def machines() -> tuple[str, ...]:
    return ("lab-1", "lab-2", "db-node-7", "web-node-7")


class Talk:
    """Says things in the conversation `main`, or another."""

    def __init__(self, room: Room) -> None:
        self.room = room
        self.told: list[Message] = []
        self.commands = Commands(MATCHER, room.gate, room.approval_queue, machines, self._told)

    async def _told(self, conversation: str) -> list[Message]:
        return self.told if conversation == "main" else []

    def tell(self, text: str, meta: dict[str, Any], role: Role = Role.NOTICE) -> None:
        """The newest message in `main` is this."""
        before = [] if role is Role.ASSISTANT else self.told
        at = datetime.now(UTC)
        message = Message(
            id=1, conversation="main", turn="t", role=role, text=text, meta=meta, at=at
        )
        self.told = [message, *before]

    def model_says(self, text: str = "Shall I go on?", **meta: str | None) -> None:
        """An answer of a model is the last there is in `main`."""
        self.tell(text, {"expert": "general", **meta}, Role.ASSISTANT)

    async def say(
        self, text: str, conversation: str = "main", origin: Origin = Origin.CHAT
    ) -> str | None:
        turn = Turn(
            conversation=conversation,
            text=text,
            requester="local",
            role=KeyRole.OPERATOR,
            origin=origin,
        )
        answer = await self.commands.answer(turn)
        if answer is not None and conversation == "main":
            self.tell(answer, turn.meta, Role.ASSISTANT)
        return answer

    async def states(self) -> list[ApprovalState]:
        found = [await self.room.approval_queue.in_state(state) for state in ApprovalState]
        every = sorted((a for some in found for a in some), key=lambda a: a.created_at)
        return [approval.state for approval in every]


def within(home: Path, work: Callable[[Talk, Calls], Awaitable[None]]) -> None:
    async def go() -> None:
        calls = Calls()
        tools = [
            tool("machine", calls),
            tool("provision", calls, Risk.WRITE),
            tool("wipe", calls, Risk.DESTRUCTIVE),
        ]
        async with open_room(home, tools, running=False) as room:
            await work(Talk(room), calls)

    asyncio.run(go())
