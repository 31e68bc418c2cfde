"""Turns: committed before they are answered, and nobody waits for what follows them."""

import asyncio
import sqlite3
from collections.abc import Awaitable, Callable
from pathlib import Path

import pytest

from agent_app.conversation.conversations import RESTARTED, Conversations
from agent_app.conversation.turns import Turn
from agent_app.events import Hub
from agent_app.memory.conversation import ConversationLog
from agent_app.records import Role, Signal
from agent_app.storage.store import Store


class Session:
    """Answers at once, and notes what it answered."""

    def __init__(self) -> None:
        self.answered: list[Turn] = []

    async def answer(self, turn: Turn) -> None:
        self.answered.append(turn)
        turn.parts.append("yes")

    async def interrupt(self) -> None: ...

    async def close(self) -> None: ...


def play(
    folder: Path,
    scene: Callable[[Conversations, Session, Store], Awaitable[None]],
    opened: list[str] | None = None,
    **hooks: Callable[[Turn], object],
) -> None:
    """Run a scene with conversations in a folder; `opened` gets the names of their sessions."""

    async def run() -> None:
        store, session = Store(folder / "agent.db"), Session()

        async def open_session(name: str) -> Session:
            if opened is not None:
                opened.append(name)
            return session

        conversations = Conversations(Hub(), ConversationLog(store), open_session, **hooks)  # type: ignore[arg-type]
        try:
            await scene(conversations, session, store)
            await conversations.close()
        finally:
            store.close()

    asyncio.run(run())


async def until(condition: Callable[[], bool]) -> None:
    async with asyncio.timeout(10):
        while not condition():
            await asyncio.sleep(0.005)


def test_it_looks_ahead_while_it_commits(tmp_path: Path) -> None:
    """What needs no commit is begun before that has ended, and once for a turn."""
    seen: list[int | None] = []

    async def scene(conversations: Conversations, session: Session, _: Store) -> None:
        await conversations.say("main", "hello", requester="test")
        await until(lambda: len(session.answered) == 1)
        assert [None] == seen
        assert session.answered[0].message_id is not None

    play(tmp_path, scene, prefetch=lambda turn: seen.append(turn.message_id))


def test_words_that_cannot_be_kept_are_not_answered(tmp_path: Path) -> None:
    """Whoever said them is told, and no turn begins."""

    async def scene(conversations: Conversations, session: Session, store: Store) -> None:
        await store.run(lambda c: c.execute("DROP TABLE messages"))
        with pytest.raises(sqlite3.OperationalError):
            await conversations.say("main", "hello", requester="test")
        await asyncio.sleep(0)
        assert [] == session.answered

    play(tmp_path, scene, prefetch=lambda _: None)


def test_an_answer_that_cannot_be_kept_fails_its_turn_alone(tmp_path: Path) -> None:
    """The turn ends, saying why; the next is answered when the disk has room again."""
    full = (
        "CREATE TRIGGER full BEFORE INSERT ON messages WHEN NEW.role = 'assistant'"
        " BEGIN SELECT RAISE(FAIL, 'database or disk is full'); END"
    )

    async def scene(conversations: Conversations, session: Session, store: Store) -> None:
        with conversations.hub.watching() as watcher:

            async def ended() -> Signal:
                async with asyncio.timeout(10):
                    while (signal := await watcher.next()).kind != "turn-end":
                        pass
                return signal

            await store.run(lambda c: c.execute(full))
            await conversations.say("main", "one", requester="test")
            assert "could not be stored" in (await ended()).data["error"]
            await store.run(lambda c: c.execute("DROP TRIGGER full"))
            await conversations.say("main", "two", requester="test")
            assert None is (await ended()).data["error"]

    play(tmp_path, scene)


def test_the_next_turn_does_not_wait_for_what_follows_one(tmp_path: Path) -> None:
    """It cuts that short; and what fails there fails no turn."""
    begun: list[str] = []
    ended: list[str] = []

    async def follows(turn: Turn) -> None:
        begun.append(turn.text)
        try:
            if turn.text == "third":
                raise ValueError("on purpose")
            await asyncio.Event().wait()
        finally:
            ended.append(turn.text)

    async def scene(conversations: Conversations, session: Session, _: Store) -> None:
        for number, text in enumerate(("first", "second", "third", "fourth")):
            await conversations.say("main", text, requester="test")
            await until(lambda n=number: len(session.answered) == n + 1)
            await until(lambda t=text: t in begun)
        assert ["first", "second", "third"] == ended

    play(tmp_path, scene, after_turn=follows)


def test_only_commands_overtake_and_only_a_model(tmp_path: Path) -> None:
    """They keep their own order, and a call speaks their answers."""
    begun: list[str] = []
    spoken: list[str] = []

    async def is_command(turn: Turn) -> bool:
        return turn.text.startswith("command")

    class HungCall(Session):
        async def answer(self, turn: Turn) -> None:
            begun.append(turn.text)
            await turn.answered.wait()

        async def speak(self, text: str) -> None:
            spoken.append(text)

    async def call(conversations: Conversations, session: Session) -> None:
        async with conversations.attach("main", HungCall()):
            for text in ("question 1", "command 1", "question 2", "command 2"):
                await conversations.say("main", text, requester="test")
            assert (["question 1"], []) == (begun, session.answered)
            conversations.model_asked("main/attachment")
            await until(lambda: len(spoken) == 2)
            assert ["command 1", "command 2"] == [each.text for each in session.answered]
            assert ["question 1"] == begun
            await conversations.interrupt("main")
            await until(lambda: begun == ["question 1", "question 2"])
            await conversations.interrupt("main")

    async def scene(conversations: Conversations, session: Session, _: Store) -> None:
        await asyncio.wait_for(asyncio.create_task(call(conversations, session)), 30)

    play(tmp_path, scene, is_command=is_command)


def test_pipeline_is_started_before_first_message(tmp_path: Path) -> None:
    """The agent starts the main conversation's before anyone speaks, and no second one."""
    opened: list[str] = []

    async def scene(conversations: Conversations, session: Session, _: Store) -> None:
        await conversations.warm_up()
        assert ["main"] == opened
        await conversations.say("main", "hello", requester="test")
        await until(lambda: len(session.answered) == 1)
        assert ["main"] == opened

    play(tmp_path, scene, opened=opened)


def test_a_restart_owns_up_to_what_it_left_unanswered(tmp_path: Path) -> None:
    """Once for each turn, in its conversation; what was answered stays as it is."""

    async def scene(conversations: Conversations, session: Session, store: Store) -> None:
        log = ConversationLog(store)
        await log.append("main", "t1", Role.USER, "one")
        await log.append("main", "t1", Role.ASSISTANT, "yes")
        await log.append("main", "t2", Role.USER, "two")
        await log.append("cellar", "t3", Role.USER, "three")
        for _ in range(2):
            await conversations.report_interrupted_turns()
        told = {name: [m.text for m in await log.messages(name)] for name in ("main", "cellar")}
        assert {
            "main": ["one", "yes", "two", RESTARTED.format(said="two")],
            "cellar": ["three", RESTARTED.format(said="three")],
        } == told
        assert [] == session.answered

    play(tmp_path, scene)
