"""The whole agent with two scripted models: a slow pool that may fail, and a quick small one."""

import asyncio
import json
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack
from typing import Any
from unittest.mock import patch
from uuid import uuid4

import pytest

from agent_app.approvals.gate import Gate
from agent_app.conversation.talk import TALK_PROMPT
from agent_app.errors import ToolFailed
from agent_app.llm.experts import Expert
from agent_app.records import Message, Origin, Role
from bench.conversation.player import player
from bench.conversation.stages import without
from fleet.home.configuration import editable_store
from fleet.home.keys import KeyRole
from tests.support.scripted_expert import Fault, Script, ScriptedExpert
from tests.support.waiting import until

BIG, SMALL = "fake-30b", "fake-3b"
QUESTION, ORDER = "what is the capital of Chile?", "we ran out of parmesan, jot that down"
SUM = "three of us share a bill of 42 euros, what does each pay?"
ADD = ("lists", json.dumps({"action": "add", "items": "parmesan"}))
DIVIDE = ("calculate", json.dumps({"expression": "42/3"}))
TOOK_OVER = f"{BIG} stopped answering, so the smaller model {SMALL} took over."
Body = dict[str, Any]


def is_talk(body: Body) -> bool:
    return body["messages"][0]["content"] == TALK_PROMPT


def fake_model(name: str, action: Callable[[Body], Script] | None = None) -> Any:
    def answer(body: Body) -> Script:
        if "grammar" in body:
            return Script(say=["math(42/3)"])
        said = body["messages"][-1]["content"]
        if "tools" in body:
            call = DIVIDE if SUM in said else ADD
            return action(body) if action else Script(say=(), calls=[call])
        keywords = (word for text, word in {ORDER: "LIST", SUM: "NUMBER"}.items() if text in said)
        return Script(say=[next(keywords, f"Santiago, says {name}.")])

    return answer


class House:
    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        self.big = stack.enter_context(ScriptedExpert(model=BIG))
        self.small = stack.enter_context(ScriptedExpert(model=SMALL))
        self.run = runner.run
        self.services = self.run(stack.enter_async_context(player())).stage.services
        self.router = self.services.router
        impatient = {"first_token_timeout": 2.0, "token_timeout": 2.0}
        self.router.settings = self.router.settings.model_copy(update=impatient)
        self.reset()

    def reset(self) -> None:
        self.conversation = uuid4().hex
        self.big.script, self.small.script = fake_model("big"), fake_model("small")
        editable_store.write(self.router.settings.home, {})
        self.serve()
        self.serve(self.big, self.small)

    def serve(self, *servers: ScriptedExpert) -> None:
        rates = {BIG: (12, 4.7), SMALL: (28, 10.7)}
        experts = [
            Expert(
                name=each.model,
                model=each.model,
                base_url=each.url,
                source="consul",
                llama_cpp=True,
                read_per_second=rates[each.model][0],
                tokens_per_second=rates[each.model][1],
            )
            for each in servers
        ]
        self.router.roster.replace("consul", experts)

    def say(self, text: str, origin: Origin = Origin.CHAT) -> Message:
        self.big.requests.clear()
        self.small.requests.clear()
        return self.run(asyncio.wait_for(self._say(text, origin), 60))

    async def _say(self, text: str, origin: Origin) -> Message:
        with self.services.hub.watching() as watcher:
            turn = await self.services.conversations.say(
                self.conversation, text, requester="test", role=KeyRole.OPERATOR, origin=origin
            )
            while (each := await watcher.next()).kind != "turn-end" or each.data["turn"] != turn:
                pass
        said = await self.services.log.messages(self.conversation)
        return [each for each in said if each.role is Role.ASSISTANT][-1]


@pytest.fixture(scope="module")
def built() -> Iterator[House]:
    # The deadlines follow from a few tokens instead of a batch, to keep the tests short.
    short = patch.multiple("agent_app.routing.pace", _BATCH_TOKENS=1, _HELD_TOKENS=1)
    with asyncio.Runner() as runner, short:
        stack = AsyncExitStack()
        yield House(runner, stack)
        runner.run(stack.aclose())


@pytest.fixture
def house(built: House) -> House:
    built.reset()
    return built


def test_a_command_needs_no_model(house: House) -> None:
    assert "lab-1" in house.say("how is lab-1").text
    assert [] == house.big.requests + house.small.requests


@pytest.mark.parametrize(
    ("origin", "limit", "talks", "acts"),
    [
        (Origin.CHAT, 60, BIG, BIG),
        (Origin.CHAT, 10, BIG, SMALL),
        (Origin.CHAT, 1, SMALL, SMALL),
        (Origin.VOICE, 60, SMALL, SMALL),
    ],
)
def test_the_best_model_within_the_limit_answers(
    house: House, origin: Origin, limit: int, talks: str, acts: str
) -> None:
    editable_store.write(house.router.settings.home, {"answer_wait": limit})
    talk, action = house.say(QUESTION, origin), house.say(SUM, origin)
    assert (talks, acts) == (talk.meta["model"], action.meta["model"])
    assert "calculate" == action.meta["tool"]
    assert "smaller" not in talk.text + action.text


@pytest.mark.parametrize(
    ("asking", "again"),
    [
        ("Ask the big model", f"That answer was already from the big model, {BIG}."),
        ("Frag bitte mal das große Modell!", f"Diese Antwort kam schon vom großen Modell, {BIG}."),
    ],
)
def test_the_big_model_gets_the_last_question_once(house: House, asking: str, again: str) -> None:
    assert "Santiago, says small." == house.say(QUESTION, Origin.VOICE).text
    assert "Santiago, says big." == house.say(asking, Origin.VOICE).text
    assert again == house.say(asking).text
    house.say("how many people live there?")
    read = json.dumps(house.big.requests[0]["messages"])
    assert (1, 1, 0) == tuple(map(read.count, (QUESTION, "says big", "says small")))


def test_what_the_big_model_cannot_be_asked_is_explained(house: House) -> None:
    assert "no question" in house.say("ask the big model").text
    house.say(ORDER, Origin.VOICE)
    assert "I do not repeat" in house.say("ask the big model").text
    house.serve(house.small)
    house.say(QUESTION)
    assert f"{BIG}, is not available" in house.say("ask the big model").text
    assert [] == house.big.requests + house.small.requests


@pytest.mark.parametrize(("fault", "after"), [("reset", 1), ("hang", 1), ("hang", 0)])
def test_talk_goes_on_without_the_pool_until_it_is_back(
    house: House, fault: Fault, after: int
) -> None:
    house.big.script = Script(say=["It is ", "lost"], fault=fault, after=after)
    said = f"{'It is ' * after}Santiago, says small.\n\n{TOOK_OVER}"
    assert said == house.say(QUESTION).text
    if fault == "hang":  # its health checks still pass
        assert "Santiago, says small." == house.say(QUESTION).text
        assert not any(map(is_talk, house.big.requests))
    house.big.script = fake_model("big")
    house.run(until("the pool", lambda: not house.router.roster.stalled()))
    assert "Santiago, says big." == house.say(QUESTION).text


def test_a_pool_that_is_away_is_mentioned_once(house: House) -> None:
    house.say(QUESTION)
    house.serve(house.small)
    assert f"{BIG} is not available right now" in house.say(QUESTION).text
    assert "Santiago, says small." == house.say(QUESTION).text


@pytest.mark.parametrize(("fault", "after"), [("reset", 0), ("cut", 2), ("hang", 2)])
def test_an_action_starts_over_under_the_grammar(house: House, fault: Fault, after: int) -> None:
    broken = Script(say=(), calls=[ADD], fault=fault, after=after)
    house.big.script = fake_model("big", lambda _: broken)
    answer = house.say(SUM)
    assert ("calculate", SMALL) == (answer.meta["tool"], answer.meta["model"])
    assert answer.text.endswith(TOOK_OVER)
    assert not any("tools" in body for body in house.small.requests)


def test_a_server_beyond_the_requests_reach_shortens_no_deadline(house: House) -> None:
    house.serve(house.big)
    house.big.script = Script(first=3)
    far = Expert(name="far", base_url=house.small.url, source="page", outside=True)
    house.router.roster.replace("page", [far])
    request = {"messages": [{"role": "user", "content": QUESTION}]}
    try:
        assert "Hello, world." == house.run(house.router.complete(request, conversation="c")).text
    finally:
        house.router.roster.replace("page", [])


@pytest.mark.parametrize("times_out", [False, True])
def test_the_small_model_cannot_repeat_the_pools_change(house: House, times_out: bool) -> None:
    perform = Gate.perform

    async def late(gate: Gate, *arguments: Any) -> Any:
        result = await perform(gate, *arguments)
        if times_out:
            raise ToolFailed("It took too long.")
        return result

    def timer(duration: str) -> tuple[str, str]:
        return "reminders", json.dumps({"action": "timer", "duration": duration})

    def results(body: Body) -> list[str]:
        return [each["content"] for each in body["messages"] if each["role"] == "tool"]

    first = Script(say=(), calls=[timer("9 minutes"), ("use_tool", "{}")])
    half = Script(say=(), calls=[ADD], fault="cut", after=2)
    again = Script(say=(), calls=[timer("540 seconds")])
    house.big.script = fake_model("big", lambda b: half if results(b) else first)
    house.small.script = fake_model("small", lambda b: Script() if results(b)[2:] else again)
    with patch.object(Gate, "perform", late), without(["household"]):
        answer = house.say(ORDER)
    assert "Not run a second time" in results(house.small.requests[-1])[-1]
    assert answer.text.endswith(TOOK_OVER)
    assert 1 == house.say("which timers are running?").text.count("(9 minutes)")
    house.say("cancel the timer")
