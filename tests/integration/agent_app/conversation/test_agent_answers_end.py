"""Answers end: at their longest, where they go round in circles, and when somebody says stop."""

import asyncio
import time
from collections.abc import Callable
from datetime import UTC, datetime
from pathlib import Path
from typing import Any

import pytest

from agent_app.approvals.tool import Tool
from agent_app.routing.router import Router
from fleet.models.local_expert import LocalExpertState, LocalExpertStatus, lock_path, write_status
from standalone.base import locks
from tests.support.agent import Stage, agent_settings, ended_well, meta_of, run_agent
from tests.support.agent_router import HELLO, ask, run, settings
from tests.support.scripted_expert import Script, ScriptedExpert
from tests.support.waiting import until, wait_for

HONEST = "Sure. Lighthouses are old, and their lamps burned oil. "
CIRCLE = "I am here to help you with that."
SAID = (HONEST, *[f"{CIRCLE} "] * 400)
LOOP = Script(say=SAID, pause=0.01)


def test_a_loop_is_ended_and_the_honest_part_is_kept(tmp_path: Path) -> None:
    """A model that says one sentence for ever is left after some rounds, and one is kept."""
    with ScriptedExpert(LOOP) as expert:

        async def scene(stage: Stage) -> None:
            text, signals = await stage.says("Tell me something about lighthouses, would you?")
            assert f"{HONEST}{CIRCLE}" == text
            assert ended_well(signals)
            assert meta_of(signals)["repeated_itself"]

        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
        wait_for("the connection to be closed", lambda: expert.left == 1)


def test_thoughts_that_go_round_in_circles_are_ended(tmp_path: Path) -> None:
    """A thinking model may lose itself before it says a word."""

    def think(chunk: dict[str, Any]) -> None:
        for choice in chunk["choices"]:
            if text := choice["delta"].pop("content", None):
                choice["delta"]["reasoning_content"] = text

    with ScriptedExpert(LOOP, dialect=think) as expert:
        said, record = ask(Router(settings(tmp_path, f"a={expert.url}")))
        wait_for("the connection to be closed", lambda: expert.left == 1)
    assert ("", True) == (said, record.ok)


@pytest.mark.parametrize(
    "pieces",
    [("<th", "ink>A colour", ".</think>\n\n", "Green."), ("A colour.", "</think>", "\nGreen.")],
)
def test_thoughts_are_no_part_of_an_answer(tmp_path: Path, pieces: tuple[str, ...]) -> None:
    """They are kept beside it, also where the model's template has opened them."""
    with ScriptedExpert(Script(say=pieces)) as expert:

        async def scene(stage: Stage) -> None:
            text, signals = await stage.says("Why is grass green?")
            assert "Green." == text
            assert "A colour." == meta_of(signals)["thoughts"]
            await stage.says("And why is the sky blue?")

        run_agent(agent_settings(tmp_path, f"general={expert.url}"), scene)
        assert "A colour" not in str(expert.requests[1]["messages"])


@pytest.mark.parametrize(("given", "expected"), [({}, 64), ({"max_tokens": 5}, 5)])
def test_every_answer_has_a_longest(tmp_path: Path, given: dict[str, int], expected: int) -> None:
    """The setting `answer_tokens` goes to the server, unless a request says its own."""
    with ScriptedExpert() as expert:
        ask(Router(settings(tmp_path, f"a={expert.url}", answer_tokens=64)), HELLO | given)
        assert expected == expert.requests[0]["max_tokens"]


def test_a_whole_answer_ends_with_its_honest_part(tmp_path: Path) -> None:
    """Also where nothing streams: for pictures, and for other programs that ask the router."""
    with ScriptedExpert(Script(say=SAID)) as expert:
        router = Router(settings(tmp_path, f"a={expert.url}"))

        async def work(guarded: bool) -> str:
            made = await router.complete(HELLO, conversation="c", guarded=guarded)
            await router.release()
            return made.text

        assert f"{HONEST}{CIRCLE}" == run(work(True))
        assert 400 == run(work(False)).count(CIRCLE)


class Stall:
    """Something that is waited for without an end, and tells when it is reached."""

    def __init__(self) -> None:
        self.reached = asyncio.Event()

    async def __call__(self, *_: Any, **__: Any) -> Any:
        self.reached.set()
        await asyncio.Event().wait()


def stalls(phase: str, stage: Stage, expert: ScriptedExpert) -> Callable[[], bool]:
    """Make a turn stall in a phase of its life; tells whether it is there."""
    if phase == "looking ahead":
        recalling = Stall()
        stage.services.memory.recall = recalling
        return recalling.reached.is_set
    if phase == "a tool is running":
        running = Stall()
        tool = Tool("switch", "Switch a machine.", {"type": "object", "properties": {}}, running)
        stage.services.gate.offer("test", [tool])
        return running.reached.is_set
    return lambda: expert.begun == 1


PHASES: dict[str, Script] = {
    "looking ahead": Script(),
    "waiting for the first token": Script(fault="hang"),
    "streaming": Script(say=("One. ", "Two."), pause=60.0),
    "a tool is running": Script(say=(), calls=[("switch", "{}")]),
}


@pytest.mark.parametrize("phase", PHASES)
def test_stop_works_within_a_second(tmp_path: Path, phase: str) -> None:
    """Wherever a turn is, it ends at once, its expert is left, and the next turn is answered."""
    with ScriptedExpert([PHASES[phase], Script(say=("Here.",))]) as expert:
        url = f"general={expert.url}"
        home = agent_settings(tmp_path, url, first_token_timeout=60.0, token_timeout=60.0)

        async def scene(stage: Stage) -> None:
            conversations = stage.services.conversations
            recall = stage.services.memory.recall
            is_there = stalls(phase, stage, expert)
            asking = asyncio.create_task(stage.says("Would you tell me about lighthouses?"))
            await until(phase, is_there)
            began = time.monotonic()
            await conversations.interrupt("main")
            text, signals = await asking
            assert time.monotonic() - began < 1.0
            assert text in {"Stopped.", "One."}
            assert meta_of(signals)["interrupted"]
            stage.services.memory.recall = recall
            if not expert.begun:
                expert.script = Script(say=("Here.",))
            assert "Here." == (await stage.says("And are you still there after this?"))[0]

        run_agent(home, scene)
        wait_for("the expert to be left", lambda: expert.left + expert.ended == expert.begun)


def test_while_a_model_is_prepared_the_answer_says_what_works(tmp_path: Path) -> None:
    """In the language of the question, at once, and without the names of servers."""
    local = {"local_expert": True, "experts": ()}
    status = LocalExpertStatus(
        state=LocalExpertState.FETCHING,
        model="m",
        since=datetime.now(UTC),
        percent=43,
        seconds_left=120,
    )

    async def scene(stage: Stage) -> None:
        text, _ = await stage.says("Würdest du mir bitte etwas über Leuchttürme erzählen?")
        assert "vorbereitet (43 %, noch etwa 2 Minuten)." in text
        assert "„Hilfe“ zeigt" in text
        text, _ = await stage.says("Would you please tell me something about lighthouses?")
        assert "being prepared (43 %, about 2 minutes left)." in text

    with locks.hold(lock_path(tmp_path), what="The test", timeout=5):
        write_status(tmp_path, status)
        run_agent(agent_settings(tmp_path, **local), scene)


def test_a_small_model_reads_a_short_prompt(tmp_path: Path) -> None:
    """A model without tools answers only when addressed, and its prompt mentions no tools."""
    with ScriptedExpert() as expert:

        async def scene(stage: Stage) -> None:
            await stage.says("@general Would you tell me about lighthouses?")

        run_agent(agent_settings(tmp_path, f"general={expert.url};notools"), scene)
        assert "one to three short" in expert.requests[0]["messages"][0]["content"]
        assert "tools" not in expert.requests[0]


def test_this_hosts_own_model_may_be_slow(tmp_path: Path) -> None:
    """Where nobody else can be asked, an old PC is given the time that it takes."""
    slow = Script(say=("At ", "last."), first=1.0, pause=0.6)
    with ScriptedExpert(slow) as expert, locks.hold(lock_path(tmp_path), what="A", timeout=5):
        status = LocalExpertStatus(
            state=LocalExpertState.SERVING,
            model="m",
            since=datetime.now(UTC),
            url=expert.url.removesuffix("/v1"),
        )
        write_status(tmp_path, status)
        chosen = settings(tmp_path, local_expert=True, first_token_timeout=0.3)
        assert "At last." == ask(Router(chosen))[0]
