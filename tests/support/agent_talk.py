"""A conversation with the templates of an agent, over a real gate and queue."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from datetime import UTC, datetime
from pathlib import Path
from typing import Any
from unittest.mock import AsyncMock

from agent_app.conversation.calls import Calls as TurnCalls
from agent_app.conversation.calls import repeated
from agent_app.conversation.commit import Effects, Threads
from agent_app.conversation.decision import Candidate, Source
from agent_app.conversation.dialogue.planner import Dialogue
from agent_app.conversation.dialogue.undo import Undoer
from agent_app.conversation.meaning_model import MeaningModel
from agent_app.conversation.parsing import parse
from agent_app.conversation.sentence import Sources
from agent_app.conversation.turns import Turn
from agent_app.household.reader import Household
from agent_app.intents.selections import Site
from agent_app.lists.store import Lists
from agent_app.memory.embedder import LazyEmbedder
from agent_app.memory.facts import Memory
from agent_app.records import ApprovalState, Message, Origin, Role
from agent_app.reminders.book import Reminders
from agent_app.tools.drawer.store import Drawer
from agent_app.tools.recollection import Recollection
from catalogue.operation import Risk
from fleet.home.keys import KeyRole
from tests.support.agent_gate import Calls, Room, open_room, tool
from tests.support.agent_matcher import MATCHER


async def machines() -> tuple[str, ...]:
    return ("lab-1", "lab-2", "db-node-7", "web-node-7")


def sources_in(
    room: Room,
    names: Callable[[], Awaitable[tuple[str, ...]]] = machines,
    told: Callable[[str], Awaitable[Sequence[Message]]] | None = None,
) -> Sources:
    """The real sources of a room, without an embedding model and without an API."""

    async def site() -> Site:
        return Site(await names(), (), ())

    gate, queue, home = room.gate, room.approval_queue, room.settings.home
    embedder = LazyEmbedder("off", home, home)
    memory = Memory(room.store, embedder, home / "memory")
    model = MeaningModel(MATCHER, embedder, home, home / "examples.json")
    lists = Lists(room.store, room.hub)
    reminders = Reminders(room.store, room.hub, lambda: datetime.now(UTC))
    undoer = Undoer(AsyncMock(return_value=[]), AsyncMock(return_value=None))
    return Sources(
        matcher=MATCHER,
        model=model,
        household=Household(embedder, home, lists, reminders),
        memory=memory,
        recollection=Recollection(memory, reminders, lists),
        drawer=Drawer(room.store, embedder, room.settings),
        gate=gate,
        approval_queue=queue,
        dialogue=Dialogue(MATCHER, model, gate, queue, memory, tuple, undoer),
        site=site,
        told=told or AsyncMock(return_value=()),
        status=AsyncMock(),
        model_answers=lambda: False,
    )


class Talk:
    """Says things in the conversation `main`, or another."""

    def __init__(
        self, room: Room, names: Callable[[], Awaitable[tuple[str, ...]]] = machines
    ) -> None:
        self.room = room
        self.told: list[Message] = []
        self.sources, self.threads = sources_in(room, names, self._told), Threads()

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
        answer = await self.answer(turn)
        if answer is not None and conversation == "main":
            self.tell(answer, turn.meta, Role.ASSISTANT)
        return answer

    async def answer(self, turn: Turn) -> str | None:
        """The reply to what the templates match; None for anything else."""
        sentence = await parse(turn, self.threads[turn.conversation], self.sources)
        again, approvals = repeated(sentence, sentence.command)
        command, effects = again if approvals else sentence.command, Effects()
        try:
            return await TurnCalls(sentence, effects).act(Candidate(Source.LITERAL, command))
        finally:
            self.threads.commit(turn, effects, sentence.thread)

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
