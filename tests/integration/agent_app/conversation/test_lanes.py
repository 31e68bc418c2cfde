"""The two lanes in the whole agent, with a scripted model that is declared as 3B, 4B and 30B."""

import asyncio
import json
from collections.abc import Callable, Iterator
from contextlib import AsyncExitStack
from datetime import UTC, datetime
from itertools import takewhile
from statistics import median
from typing import Any

import httpx
import jinja2
import pytest

from agent_app.conversation.talk import TALK_PROMPT
from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import Reply
from bench.conversation.stages import without
from fleet.models import speed
from standalone.base.product import PRODUCT
from tests.conftest import free_port
from tests.support.llama_server import SMALL_MODEL, llama_server
from tests.support.scripted_expert import Script, ScriptedExpert

SAID = "That is the answer, in a few words."
# What the model hands over: its keyword, the call under the grammar, and the free one.
CALLS = {
    "we ran out of parmesan, jot that down": (
        ["LI", "ST"],
        "",
        ("lists", {"action": "add", "items": "parmesan"}),
    ),
    "three of us share a bill of 42 euros, what does each pay?": (
        ["NUM", "BER"],
        "math(42/3)",
        ("calculate", {"expression": "42/3"}),
    ),
    "how many eggs are in 7 boxes of 12?": (
        ["NUMBER"],
        "math(7*12)",
        ("calculate", {"expression": "7*12"}),
    ),
}
PARMESAN, BILL, EGGS = CALLS
NO_ACTION = "I like to eat early"
Body = dict[str, Any]


def is_talk(body: Body) -> bool:
    return body["messages"][0]["content"] == TALK_PROMPT


def fake_model(body: Body) -> Script:
    said = body["messages"][-1]["content"]
    known = (CALLS[text] for text in CALLS if f"\n{text}" in f"\n{said}")
    keyword, written, call = next(known, (["LI", "ST"], "", None))
    if is_talk(body):
        is_barred = body["logit_bias"][0][1] < 0
        return Script(say=keyword if (call or NO_ACTION in said) and not is_barred else [SAID])
    if "grammar" in body:
        return Script(say=[written or "chat()"])
    return Script(say=(), calls=[(call[0], json.dumps(call[1]))]) if call else Script(say=[SAID])


class Owner:
    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack, size: str) -> None:
        props = {"default_generation_settings": {"n_ctx": 8192}}
        expert = ScriptedExpert(fake_model, f"fake-{size}", pages={"/props": lambda _: props})
        self.expert, self.run = stack.enter_context(expert), runner.run
        self.player = runner.run(stack.enter_async_context(player(f"a={expert.url}")))

    def say(self, *turns: str) -> Reply:
        self.expert.requests.clear()
        dialogue = Dialogue.model_validate({"turns": turns, "reply": "any"})
        return self.run(self.player.play(dialogue))[-1]

    @property
    def read(self) -> list[str]:
        return [body["messages"][-1]["content"] for body in self.expert.requests]


@pytest.fixture(scope="module", params=["2.7b", "4b", "30b"])
def owner(request: pytest.FixtureRequest) -> Iterator[Owner]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Owner(runner, stack, request.param)
        runner.run(stack.aclose())


@pytest.fixture(scope="module")
def tokens() -> Iterator[Callable[[Body], list[int]]]:
    """A request in SmolLM3's template, as tokens of SmolLM2, which needs a few more."""
    template = jinja2.Template((PRODUCT / "tasks/models/smollm3.jinja").read_text())

    def of(body: Body) -> list[int]:
        content = template.render(**body).replace("<think>\n\n</think>", "think\n\nthink")
        reply = httpx.post(f"{server.url}/tokenize", json={"content": content}, trust_env=False)
        return reply.json()["tokens"]

    with llama_server(SMALL_MODEL, free_port(), context=512) as server:
        yield of


def test_alternating_lanes_read_only_what_is_new(
    owner: Owner, tokens: Callable[[Body], list[int]]
) -> None:
    owner.say(
        *(
            "tell me a joke about a penguin",
            "lab-1 thingamajig memory updates",
            "another joke please",
        ),
        *(BILL, "what is the capital of Chile?", "how many people live there?", EGGS),
        *("how is lab-1", "lab-2 thingamajig memory updates", "name a fruit that is red", BILL),
        *("name a blue one", EGGS, "tell me a riddle", BILL),
    )
    cached: dict[bool, list[int]] = {}
    uncached: dict[bool, list[int]] = {True: [], False: []}
    for body in owner.expert.requests:
        lane, prompt = is_talk(body), tokens(body | {"add_generation_prompt": True})
        if lane in cached:
            same = takewhile(
                lambda pair: pair[0] == pair[1], zip(cached[lane], prompt, strict=False)
            )
            uncached[lane].append(len(prompt) - len([*same]))
        answer = {"role": "assistant", "content": "".join(fake_model(body).say)}
        cached[lane] = tokens(body | {"messages": [*body["messages"], answer]})
    actions = [body for body in owner.expert.requests if not is_talk(body)]
    assert max(uncached[True]) <= 60, uncached
    assert max(uncached[False]) <= 250, uncached
    estimate, _ = speed.TOOL_TURN if "tools" in actions[0] else speed.PLANNER_TURN
    assert estimate / 2 <= median(uncached[True]) + median(uncached[False]) <= 1.2 * estimate, (
        uncached
    )
    assert min(map(len, uncached.values())) >= 4
    assert len(cached[False]) < 4_000
    assert 1 == len({json.dumps(body.get("tools")) for body in actions})


def test_a_hand_over_ends_with_the_tools_own_words(owner: Owner) -> None:
    reply = owner.say("how long should pasta boil?", BILL)
    assert ["calculate"] == [each.tool for each in reply.looks]
    assert (True, False, False) == tuple(part in reply.text for part in ("14", "NUM", SAID))
    assert [True, True, False] == [*map(is_talk, owner.expert.requests)]


def test_a_claim_is_a_hand_over(owner: Owner, monkeypatch: pytest.MonkeyPatch) -> None:
    claim = Script(say=["Parmesan has been added to your shopping list."])
    monkeypatch.setattr(owner.expert, "script", lambda b: claim if is_talk(b) else fake_model(b))
    with without(["household"]):
        reply = owner.say(PARMESAN)
    has_tools = any("tools" in body for body in owner.expert.requests)
    assert ["add_to_list"] * has_tools == [each.tool for each in reply.looks]
    assert claim.say[0] not in reply.text
    assert has_tools or not owner.expert.requests


def test_a_claim_that_no_tool_makes_true_is_denied(
    owner: Owner, monkeypatch: pytest.MonkeyPatch
) -> None:
    claim = Script(say=["I've set a reminder for 7."])
    monkeypatch.setattr(
        owner.expert, "script", lambda b: fake_model(b) if "grammar" in b else claim
    )
    assert owner.say(NO_ACTION).text.startswith("I have not set")


def test_a_needless_hand_over_is_answered_and_stores_nothing(owner: Owner) -> None:
    reply = owner.say("how long should pasta boil?", NO_ACTION)
    assert (SAID, [], []) == (reply.text, reply.looks, reply.changes)


def test_a_template_wins_after_talk(owner: Owner) -> None:
    reply = owner.say("tell me a joke", "add flour to the shopping list")
    assert (["add_to_list"], 1) == ([each.tool for each in reply.looks], len(owner.read))


def test_talk_with_a_number_is_one_request(owner: Owner) -> None:
    reply = owner.say("write a birthday message for my brother, he turns 40")
    assert (SAID, 1) == (reply.text, len(owner.read))


def test_the_date_is_told_once(owner: Owner) -> None:
    owner.say("how old is the Eiffel tower?", "and who built it?")
    assert [True, False] == [f" {datetime.now(UTC).year}.]" in each for each in owner.read]


def test_a_change_of_language_is_named_after_the_question(owner: Owner) -> None:
    owner.say("why is the sky blue?", "wie hoch ist die Zugspitze?", "où est la tour Eiffel ?")
    assert owner.read[1].endswith("Zugspitze?\n[Sprache: Deutsch]")
    assert owner.read[2].endswith("Eiffel ?")


def test_a_forgotten_fact_leaves_the_history(owner: Owner) -> None:
    fact = "the ladder is in the shed"
    owner.say(
        f"remember that {fact}",
        "write a poem about my ladder",
        f"forget that {fact}",
        "tell me a joke",
    )
    assert [True, False] == [fact in json.dumps(body) for body in owner.expert.requests]


def test_so_does_one_that_was_deleted_on_the_page(owner: Owner) -> None:
    async def talk() -> None:
        say, memory = await owner.player.begin(), owner.player.stage.services.memory
        number = await memory.add("fact", "the ladder is in the shed", "test")
        await say("write a poem about my ladder")
        await memory.forget(number)
        await say("tell me a joke")

    owner.run(talk())
    assert [True, False] == ["shed" in json.dumps(body) for body in owner.expert.requests[-2:]]


@pytest.mark.parametrize(
    ("turns", "written"),
    [
        (["add flour to the shopping list", "can you order it online for me?"], "put(online)"),
        (["send an email to my brother"], "python(email)"),
        (["how long does that soup keep?"], "math(7*24*30)"),
    ],
)
def test_a_small_model_gets_no_tool_that_nothing_points_to(
    owner: Owner, monkeypatch: pytest.MonkeyPatch, turns: list[str], written: str
) -> None:
    def eager(body: Body) -> Script:
        if "grammar" in body:
            return Script(say=[written])
        is_sum = written.startswith("math") and is_talk(body) and body["logit_bias"][0][1] > -100
        return Script(say=["NUMBER" if is_sum else SAID])

    monkeypatch.setattr(owner.expert, "script", eager)
    assert [] == [each.tool for each in owner.say(*turns).looks]
