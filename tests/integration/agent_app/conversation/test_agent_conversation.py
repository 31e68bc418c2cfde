"""Conversations on a real database."""

import asyncio
from collections.abc import Awaitable, Callable
from pathlib import Path

import pytest

from agent_app.errors import NoExpert
from agent_app.memory import windows
from agent_app.memory.conversation import ConversationLog
from agent_app.records import Role
from agent_app.storage.store import Store

BUDGET = 300


def count(text: str) -> int:
    return len(text.split())


def on_log[T](folder: Path, work: Callable[[ConversationLog], Awaitable[T]]) -> T:
    async def scenario() -> T:
        store = Store(folder / "agent.db")
        try:
            return await work(ConversationLog(store))
        finally:
            store.close()

    return asyncio.run(scenario())


async def talk(log: ConversationLog, turns: int, start: int = 0) -> None:
    for turn in range(start, start + turns):
        await log.append("c", f"t{turn}", Role.USER, f"question {turn} " + "word " * 8)
        await log.append("c", f"t{turn}", Role.ASSISTANT, f"answer {turn} " + "word " * 8)


def test_a_conversation_outlives_the_agent(tmp_path: Path) -> None:
    """What was appended is there after a restart, in order, with its meta."""

    async def write(log: ConversationLog) -> None:
        message = await log.append("c", "t1", Role.USER, "hello", {"link": "/x", "tags": [1]})
        assert {"link": "/x", "tags": [1]} == message.meta
        await log.append("other", "t9", Role.USER, "else")
        await log.append("c", "t1", Role.ASSISTANT, "hi")

    async def read(log: ConversationLog) -> None:
        messages = await log.messages("c")
        assert [("hello", Role.USER), ("hi", Role.ASSISTANT)] == [
            (message.text, message.role) for message in messages
        ]
        assert {"link": "/x", "tags": [1]} == messages[0].meta

    on_log(tmp_path, write)
    on_log(tmp_path, read)


def test_messages_come_in_pages(tmp_path: Path) -> None:
    """The newest come first as a page, older ones before a given id."""

    async def scenario(log: ConversationLog) -> None:
        await talk(log, 5)
        newest = await log.messages("c", limit=3)
        assert [8, 9, 10] == [message.id for message in newest]
        assert [5, 6, 7] == [m.id for m in await log.messages("c", limit=3, before=8)]

    on_log(tmp_path, scenario)


def test_text_of_any_kind_is_kept(tmp_path: Path) -> None:
    """NUL and lone surrogates, which SQLite cannot keep, do no harm."""

    async def scenario(log: ConversationLog) -> None:
        message = await log.append("c", "t", Role.USER, "a\0b\ud800c 🐧")
        assert "ab?c 🐧" == message.text
        assert [message] == await log.messages("c")

    on_log(tmp_path, scenario)


def test_a_window_begins_with_the_summary(tmp_path: Path) -> None:
    """A model sees the summary of what fell out, then what came after it, within the budget."""

    async def ask(question: str) -> str:
        assert "question 0" in question
        return "They spoke of words."

    async def scenario(log: ConversationLog) -> None:
        await talk(log, 12)
        assert await log.summarise("c", BUDGET, count, ask)
        summary = (await log.past("c", None)).summary
        assert summary is not None
        window = windows.window(await log.past("c", BUDGET), BUDGET, count)
        assert window[0] == {
            "role": "system",
            "content": "Summary of the conversation so far: They spoke of words.",
        }
        assert f"question {summary.upto // 2}" in window[1]["content"]
        assert window[-1]["content"].startswith("answer 11")
        assert sum(count(message["content"]) for message in window) <= BUDGET
        assert not await log.summarise("c", BUDGET, count, ask)

    on_log(tmp_path, scenario)


async def no_expert(question: str) -> str:
    raise NoExpert("none is alive")


async def broken(question: str) -> str:
    raise ZeroDivisionError


async def silent(question: str) -> str:
    return "  "


@pytest.mark.parametrize("ask", [None, no_expert, broken, silent])
def test_without_a_model_lines_are_the_summary(
    tmp_path: Path, ask: Callable[[str], Awaitable[str]] | None
) -> None:
    """When no model can summarise, the beginnings of the lines stand for what fell out."""

    async def scenario(log: ConversationLog) -> None:
        await talk(log, 12)
        assert await log.summarise("c", BUDGET, count, ask)
        summary = (await log.past("c", None)).summary
        assert summary is not None
        assert "user: question" in summary.text
        assert count(summary.text) <= BUDGET / 4

    on_log(tmp_path, scenario)


def test_a_long_talk_stays_within_bounds(tmp_path: Path) -> None:
    """Over hundreds of turns window and summary keep within the budget, and nothing is lost."""

    async def scenario(log: ConversationLog) -> None:
        summarised = 0
        for turn in range(150):
            await talk(log, 1, start=turn)
            summarised += await log.summarise("c", BUDGET, count)
            window = windows.window(await log.past("c", BUDGET), BUDGET, count)
            assert sum(count(message["content"]) for message in window) <= BUDGET
        assert 15 <= summarised <= 60
        assert 300 == len(await log.messages("c", limit=1_000))

    on_log(tmp_path, scenario)


def test_an_older_summary_changes_nothing(tmp_path: Path) -> None:
    """Of two summaries made at once the one that covers more stays."""

    async def scenario(log: ConversationLog) -> None:
        await talk(log, 3)
        await log.save_summary("c", 4, "newer")
        await log.save_summary("c", 2, "older")
        summary = (await log.past("c", None)).summary
        assert summary is not None
        assert (4, "newer") == (summary.upto, summary.text)

    on_log(tmp_path, scenario)
