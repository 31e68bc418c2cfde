"""Choices that appear while a model thinks are spoken at most once, and never after its answer."""

import asyncio
from collections.abc import AsyncIterator
from typing import Any
from unittest.mock import AsyncMock, Mock

import pytest
from pipecat.frames.frames import LLMTextFrame
from pipecat.processors.frame_processor import FrameDirection

from agent_app.voice import announcer
from agent_app.voice.call_state import CallState

MENU = "Did you mean this?"


@pytest.mark.parametrize(
    ("begun", "answer", "expected"),
    [([], MENU, [MENU]), ([], "Oslo.", [MENU, "Oslo."]), (["Oslo."], "Oslo.", ["Oslo."])],
)
def test_what_is_spoken(
    monkeypatch: pytest.MonkeyPatch, begun: list[str], answer: str, expected: list[str]
) -> None:
    monkeypatch.setattr(announcer, "CHOICES_SECONDS", 0)
    monkeypatch.setattr(announcer.Announcer, "push_frame", pushed := AsyncMock())

    async def signals() -> AsyncIterator[Mock]:
        yield Mock(conversation="main", kind="choices", data={"turn": "t", "text": MENU})

    async def scenario(watcher: Any) -> None:
        session = Mock(turn=Mock(id="t", parts=begun, meta={}))
        speaker = announcer.Announcer(CallState(Mock(), "main", "anna", "en"), session, Mock())
        await speaker.follow(watcher)
        await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()})
        await speaker.process_frame(LLMTextFrame(answer), FrameDirection.DOWNSTREAM)

    asyncio.run(scenario(signals()))
    texts = (getattr(call.args[0], "text", "") for call in pushed.call_args_list)
    assert expected == [*filter(None, texts)]
