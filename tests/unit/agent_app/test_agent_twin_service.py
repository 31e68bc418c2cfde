"""TwinService in pipecat's own test pipeline: commands before models, memories for one request."""

import asyncio
import sqlite3
from collections.abc import Sequence
from datetime import UTC, datetime
from typing import cast
from unittest.mock import AsyncMock

from pipecat.frames.frames import (
    Frame,
    LLMContextFrame,
    LLMFullResponseEndFrame,
    LLMFullResponseStartFrame,
    LLMTextFrame,
    TextFrame,
)
from pipecat.processors.aggregators.llm_context import LLMContext
from pipecat.tests.utils import SleepFrame, run_test

from agent_app.conversation.briefing import Briefing
from agent_app.conversation.turns import UNEXPECTED_ERROR, Turn, TurnFrame
from agent_app.errors import ToolFailed
from agent_app.models import Recalled
from agent_app.twin_service import TwinService
from fleet.keys import KeyRole

MEMORY = Recalled(
    id=1,
    kind="fact",
    text="node-3 has a loud fan",
    source="you",
    machine="node-3",
    at=datetime(2026, 11, 24, tzinfo=UTC),
    score=1.0,
)
ANSWERED = [LLMFullResponseStartFrame, LLMTextFrame, LLMFullResponseEndFrame]


def twin(*, says: str | Exception | None = None, memories: Sequence[Recalled] = ()) -> TwinService:
    """A TwinService whose command replies with `says`, or raises it."""
    fake_understanding, fake_lookahead = AsyncMock(), AsyncMock()
    fake_understanding.answer.side_effect = [says or Briefing()]
    fake_lookahead.memories.return_value = memories
    return TwinService(fake_understanding, fake_lookahead)


def put_through(processor: TwinService, frame: Frame, expected: list[type]) -> Sequence[Frame]:
    down, _ = asyncio.run(
        run_test(
            processor,
            frames_to_send=[frame, SleepFrame(0.1)],
            expected_down_frames=expected,
            start_timeout=60.0,
        )
    )
    return down


def turn_frame(text: str = "hello") -> TurnFrame:
    turn = Turn(conversation="main", text=text, requester="local", role=KeyRole.OPERATOR)
    return TurnFrame(LLMContext([{"role": "user", "content": text}]), turn=turn)


def test_a_command_is_answered_without_a_model():
    """Where a command fits, the model never sees the turn."""
    down = put_through(twin(says="lab-1 is ready"), turn_frame(), ANSWERED)
    assert "lab-1 is ready" == next(f.text for f in down if isinstance(f, LLMTextFrame))


def test_everything_else_goes_to_the_model():
    """Where no command fits, the context passes on as it is."""
    down = put_through(twin(), turn_frame("why?"), [LLMContextFrame])
    passed = next(f for f in down if isinstance(f, LLMContextFrame))
    assert [{"role": "user", "content": "why?"}] == passed.context.messages


def test_memories_are_injected_for_one_request_only():
    """The model sees them before what was said; the shared context does not grow."""
    frame = turn_frame()
    down = put_through(twin(memories=[MEMORY]), frame, [LLMContextFrame])
    passed = next(f for f in down if isinstance(f, LLMContextFrame))
    [message] = cast("list[dict[str, str]]", passed.context.messages)
    assert "loud fan" in str(message)
    assert message["content"].endswith("\n\nhello")
    assert [{"role": "user", "content": "hello"}] == frame.context.messages
    assert ["node-3 has a loud fan"] == [m["text"] for m in frame.turn.meta["recalled"]]


def test_a_command_that_fails_is_answered_with_words():
    """The owner reads what happened and what to do next, and no model is asked."""
    processor = twin(says=ToolFailed("lab-1 did not answer.", remedy="See that it is on."))
    down = put_through(processor, turn_frame(), ANSWERED)
    assert "lab-1 did not answer. See that it is on." == next(
        f.text for f in down if isinstance(f, LLMTextFrame)
    )


def test_an_unexpected_error_ends_the_turn(caplog):
    """A full disk, say: there is an answer, or whoever waits would do so for a quarter hour."""
    frame = turn_frame()
    processor = twin(says=sqlite3.OperationalError("database or disk is full"))
    down = put_through(processor, frame, ANSWERED)
    assert UNEXPECTED_ERROR == next(f.text for f in down if isinstance(f, LLMTextFrame))
    assert frame.turn.failed
    assert "disk is full" in caplog.text


def test_other_frames_pass_untouched():
    """What the twin does not handle, it forwards."""
    put_through(twin(), TextFrame("as it is"), [TextFrame])


def test_a_context_without_a_turn_never_reaches_the_model() -> None:
    context = LLMContext([{"role": "user", "content": "restart lab-1"}])
    assert not put_through(twin(), LLMContextFrame(context), [])
