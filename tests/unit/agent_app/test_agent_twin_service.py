"""TwinService in pipecat's own test pipeline, with its real collaborators and one tool."""

import asyncio
from collections.abc import Iterator, Sequence
from contextlib import AsyncExitStack
from unittest.mock import AsyncMock

import pytest
from pipecat.frames.frames import (
    EndFrame,
    Frame,
    LLMContextFrame,
    LLMFullResponseEndFrame,
    LLMFullResponseStartFrame,
    LLMTextFrame,
    TextFrame,
)
from pipecat.processors.aggregators.llm_context import LLMContext
from pipecat.processors.frame_processor import FrameDirection
from pipecat.tests.utils import run_test

from agent_app.conversation.briefing import Briefer
from agent_app.conversation.commit import Threads
from agent_app.conversation.history import History
from agent_app.conversation.lookahead import LookAhead
from agent_app.conversation.turns import UNEXPECTED_ERROR, Turn, TurnFrame
from agent_app.conversation.understanding import Understanding
from agent_app.errors import ToolFailed
from agent_app.memory.conversation import ConversationLog
from agent_app.routing.router import Router
from agent_app.twin_service import TwinService
from fleet.home.keys import KeyRole
from tests.support.agent_gate import Calls, Room, Run, open_room, tool
from tests.support.agent_talk import sources_in

ANSWERED = [LLMFullResponseStartFrame, LLMTextFrame, LLMFullResponseEndFrame]
COMMAND, QUESTION = "status of lab-1", "compose some poems"


class FinishingTwin(TwinService):
    """Finishes its turn before the pipeline ends, so that no test has to sleep."""

    async def process_frame(self, frame: Frame, direction: FrameDirection) -> None:
        if isinstance(frame, EndFrame) and self._work is not None:
            await self._work
        await super().process_frame(frame, direction)


class Twins:
    """Sends each frame through a new twin. All share one database, with two memories."""

    def __init__(self, runner: asyncio.Runner, room: Room) -> None:
        self.runner, self.room = runner, room
        router = Router(room.settings.model_copy(update={"experts": ("a=http://127.0.0.1:9/v1",)}))
        sources, log = sources_in(room), ConversationLog(room.store)
        self.memory = sources.memory
        briefer = Briefer(router, AsyncMock(), log, sources.site, room.gate.redact)
        self._understanding = Understanding(sources, Threads(), router, briefer)
        self._lookahead = LookAhead(History(log, router), self._understanding.parse, self.memory)

    def send(self, frame: Frame, expected: list[type], run: Run | None = None) -> Sequence[Frame]:
        """Return the frames that come out, while the tool `machine` is `run`."""
        self.room.gate.offer("own", [tool("machine", run or Calls())])
        twin = FinishingTwin(self._understanding, self._lookahead)
        down, _ = self.runner.run(
            run_test(
                twin, frames_to_send=[frame], expected_down_frames=expected, start_timeout=60.0
            )
        )
        return down

    def sql(self, statement: str) -> None:
        asyncio.run(self.room.store.run(lambda connection: connection.execute(statement).close()))


@pytest.fixture(scope="module")
def twins(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Twins]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        room = open_room(tmp_path_factory.mktemp("twin"), (), running=False, local_expert=False)
        made = Twins(runner, runner.run(stack.enter_async_context(room)))
        runner.run(made.memory.start())
        stack.push_async_callback(made.memory.close)
        for fact in ("node-3 has a loud fan", "printer paper is upstairs"):
            runner.run(made.memory.add("fact", fact, "you"))
        yield made
        runner.run(stack.aclose())


def turn_frame(text: str) -> TurnFrame:
    turn = Turn(conversation="main", text=text, requester="local", role=KeyRole.OPERATOR)
    return TurnFrame(LLMContext([{"role": "user", "content": text}]), turn=turn)


def test_a_command_is_answered_without_a_model(twins):
    """Where a command fits, its tool runs and the model never sees the turn."""
    calls = Calls("lab-1 is ready")
    _, answer, _ = twins.send(turn_frame(COMMAND), ANSWERED, calls)
    assert "lab-1 is ready" == answer.text
    assert ["lab-1"] == [given["machine"] for given, _ in calls.made]


def test_everything_else_goes_to_the_model(twins):
    """Where no command fits, no tool runs and the context passes on with its notes."""
    calls = Calls()
    [passed] = twins.send(turn_frame(QUESTION), [LLMContextFrame], calls)
    assert passed.context.messages[0]["content"].endswith(f"conditions: none.]\n\n{QUESTION}")
    assert [] == calls.made


def test_relevant_memories_precede_what_was_said(twins):
    question = "compose a poem about the loud fan"
    frame = turn_frame(question)
    [passed] = twins.send(frame, [LLMContextFrame])
    [message] = passed.context.messages
    assert message["content"].endswith(f"node-3 has a loud fan]\n\n{question}")
    assert ["node-3 has a loud fan"] == [m["text"] for m in frame.turn.meta["recalled"]]


def test_a_command_that_fails_is_answered_with_words(twins):
    """The owner reads what happened and what to do next, and no model is asked."""

    async def fail(*_):
        raise ToolFailed("lab-1 did not answer.", remedy="See that it is on.")

    _, answer, _ = twins.send(turn_frame(COMMAND), ANSWERED, fail)
    assert "lab-1 did not answer. See that it is on." == answer.text


def test_an_unexpected_error_ends_the_turn(twins, caplog):
    """A damaged database, say: without an answer, the user would wait for a quarter hour."""
    frame = turn_frame(QUESTION)
    twins.sql("ALTER TABLE messages RENAME TO lost")
    try:
        _, answer, _ = twins.send(frame, ANSWERED)
    finally:
        twins.sql("ALTER TABLE lost RENAME TO messages")
    assert UNEXPECTED_ERROR == answer.text
    assert frame.turn.failed
    assert "no such table: messages" in caplog.text


def test_other_frames_pass_untouched(twins):
    """What the twin does not handle, it forwards."""
    frame = TextFrame("as it is")
    assert [frame] == twins.send(frame, [TextFrame])


def test_a_context_without_a_turn_never_reaches_the_model(twins):
    context = LLMContext([{"role": "user", "content": "restart lab-1"}])
    assert not twins.send(LLMContextFrame(context), [])
