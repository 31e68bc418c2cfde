"""ExpertLLM in a pipecat pipeline, over scripted experts that speak real HTTP."""

import asyncio
from collections.abc import Sequence
from pathlib import Path
from typing import Any

import pytest
from pipecat.adapters.llm.schemas.function_schema import FunctionSchema
from pipecat.adapters.llm.schemas.tools_schema import ToolsSchema
from pipecat.frames.frames import (
    ErrorFrame,
    Frame,
    LLMContextFrame,
    LLMFullResponseEndFrame,
    LLMTextFrame,
)
from pipecat.processors.aggregators.llm_context import LLMContext
from pipecat.services.llm_service import FunctionCallParams
from pipecat.tests.utils import run_test

from agent_app.pipeline.llm_service import ExpertLLM
from agent_app.routing.records import BrokenOff, RoutingRecord
from agent_app.routing.router import Router
from fleet.home.settings import Settings
from tests.conftest import free_port
from tests.support.scripted_expert import Script, ScriptedExpert

REBOOT = FunctionSchema(
    name="reboot",
    description="Reboot a machine.",
    properties={"machine": {"type": "string"}},
    required=["machine"],
)


class Turn:
    """One context sent through an ExpertLLM: what it said, called, and recorded."""

    def __init__(self, tmp_path: Path, *entries: str, text: str = "reboot lab-1") -> None:
        settings = Settings(
            experts=entries, home=tmp_path, first_token_timeout=10.0, token_timeout=5.0
        )
        self.calls: list[dict[str, Any]] = []
        self.records: list[RoutingRecord] = []
        self.frames: Sequence[Frame] = ()
        asyncio.run(asyncio.wait_for(self._run(Router(settings), text), 90))

    async def _run(self, router: Router, text: str) -> None:
        llm = ExpertLLM(router, conversation=lambda: "c", on_routed=self.records.append)
        self.llm = llm

        async def reboot(params: FunctionCallParams) -> None:
            self.calls.append(dict(params.arguments))
            await params.result_callback("rebooting")

        llm.register_function("reboot", reboot)
        context = LLMContext(
            messages=[{"role": "user", "content": text}],
            tools=ToolsSchema(standard_tools=[REBOOT]),
        )
        self.frames, _ = await run_test(
            llm, frames_to_send=[LLMContextFrame(context)], start_timeout=60.0
        )
        await router.release()

    @property
    def said(self) -> str:
        return "".join(frame.text for frame in self.frames if isinstance(frame, LLMTextFrame))

    @property
    def errors(self) -> list[Frame]:
        return [frame for frame in self.frames if isinstance(frame, ErrorFrame)]


def test_an_answer_comes_through_the_pipeline(tmp_path: Path) -> None:
    """Text frames carry what the expert says; the record tells who it was; no model is named."""
    with ScriptedExpert(Script(say=("I ", "will."))) as expert:
        turn = Turn(tmp_path, f"a={expert.url};model=tiny")
        (request,) = expert.requests
    assert "I will." == turn.said
    assert any(isinstance(frame, LLMFullResponseEndFrame) for frame in turn.frames)
    assert ("a", "c", True) == (
        turn.records[0].expert,
        turn.records[0].conversation,
        turn.records[0].ok,
    )
    assert turn.llm.record == turn.records[0]
    assert {"model", "stream", "stream_options", "messages", "tools", "max_tokens"} == set(request)
    assert "reboot" == request["tools"][0]["function"]["name"]


def test_tool_calls_are_run_with_their_arguments(tmp_path: Path) -> None:
    """Two calls of one answer, streamed in pieces, are both run, each once."""
    calls = [("reboot", '{"machine": "lab-1"}'), ("reboot", '{"machine": "lab-2"}')]
    with ScriptedExpert(Script(say=("Yes. ",), calls=calls)) as expert:
        turn = Turn(tmp_path, f"a={expert.url}")
    assert [{"machine": "lab-1"}, {"machine": "lab-2"}] == turn.calls
    assert "Yes. " == turn.said


@pytest.mark.parametrize("arguments", ["{'machine': 'lab-1'", '```{"machine": "lab-1",}```'])
def test_nearly_json_is_mended(tmp_path: Path, arguments: str) -> None:
    """Arguments with Python's quotes, an open bracket or a fence are run as they were meant."""
    with ScriptedExpert(Script(say=(), calls=[("reboot", arguments)])) as expert:
        assert [{"machine": "lab-1"}] == Turn(tmp_path, f"a={expert.url}").calls


def test_a_call_stopped_by_the_limit_is_not_completed(tmp_path: Path) -> None:
    """Half a call that ends at the token limit is told, not run with what happens to be there."""
    half = Script(say=(), calls=[("reboot", '{"machine": "lab-1"')], finish="length")
    with ScriptedExpert(half) as expert:
        turn = Turn(tmp_path, f"a={expert.url}")
    assert [] == turn.calls
    assert "nothing was run" in turn.said


def test_unreadable_arguments_are_told_not_dropped(tmp_path: Path) -> None:
    """A call whose arguments cannot be read is a sentence in the answer, and nothing is run."""
    with ScriptedExpert(Script(say=(), calls=[("reboot", '{"machine": "la')])) as expert:
        turn = Turn(tmp_path, f"a={expert.url}")
    assert [] == turn.calls
    assert "wanted to call reboot" in turn.said
    assert "nothing was run" in turn.said


def test_a_call_cut_off_is_not_run(tmp_path: Path) -> None:
    """When the expert dies within a tool call, the next writes its own, or the turn says so."""
    cut = Script(say=("Well. ",), calls=[("reboot", '{"machine": "lab-1"}')], fault="cut", after=4)
    whole = Script(say=(), calls=[("reboot", '{"machine": "lab-2"}')])
    with ScriptedExpert(cut) as bad, ScriptedExpert(whole) as good:
        helped = Turn(tmp_path, f"a={bad.url}", f"b={good.url};other")
        turn = Turn(tmp_path, f"a={bad.url}")
    assert [{"machine": "lab-2"}] == helped.calls
    assert [] == turn.calls
    assert turn.said.startswith("Well.  … (a left in the middle of its answer")
    assert isinstance(turn.llm.failure, BrokenOff)
    assert [] == turn.errors
    assert not turn.records[0].ok


def test_without_an_expert_the_turn_says_so(tmp_path: Path) -> None:
    """Nobody there is a readable sentence of the turn, neither an error frame nor a trace."""
    turn = Turn(tmp_path, f"a=http://127.0.0.1:{free_port()}")
    assert "No expert answered. Tried: a: it could not be reached." in turn.said
    assert "Traceback" not in turn.said
    assert [] == turn.errors
    assert turn.llm.failure is not None


def test_a_fault_within_the_text_is_one_seam(tmp_path: Path) -> None:
    """In the pipeline too, another expert goes on where the first broke off."""
    broken = Script(say=("one ", "two "), fault="reset", after=2)
    with ScriptedExpert(broken) as bad, ScriptedExpert(Script(say=("three",))) as good:
        turn = Turn(tmp_path, f"a={bad.url}", f"b={good.url};other")
    assert "one two three" == turn.said
    assert 1 == turn.records[0].seams


@pytest.mark.parametrize("mark", ["@coder ", "@b: "])
def test_a_mark_chooses_and_is_not_shown(tmp_path: Path, mark: str) -> None:
    """What begins with `@coder` goes to the coder, who does not see the mark."""
    with ScriptedExpert() as general, ScriptedExpert(Script(say=("ok",))) as coder:
        turn = Turn(
            tmp_path, f"a={general.url}", f"b={coder.url};coder", text=f"{mark}write a poem"
        )
        assert "write a poem" == coder.requests[0]["messages"][-1]["content"]
    assert "ok" == turn.said
    assert turn.records[0].why.startswith("asked for as @")
