"""Who answers a turn beside a small model, whose talk is scripted."""

import asyncio
from collections.abc import Iterator
from contextlib import AsyncExitStack

import pytest

from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import Reply
from tests.support.scripted_expert import Script, ScriptedExpert

SAID = "Gladly."
UNCLEAR = "lab-1 thingamajig memory updates"


class Owner:
    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        expert = stack.enter_context(ScriptedExpert(Script(say=[SAID]), model="fake-2.7b"))
        self.expert = expert
        self._run = runner.run
        self._player = runner.run(
            stack.enter_async_context(player(f"a={expert.url};model=fake-2.7b"))
        )

    def say(self, script: str) -> Reply:
        self.expert.requests.clear()
        dialogue = Dialogue.model_validate({"turns": script.split(" // "), "reply": "any"})
        return self._run(self._player.play(dialogue))[-1]


@pytest.fixture(scope="module")
def owner() -> Iterator[Owner]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Owner(runner, stack)
        runner.run(stack.aclose())


@pytest.mark.parametrize(
    "script",
    [
        "what is the capital of Australia? // and how many people live there?",
        "how hot is lab-1 // write a poem about rain // make it shorter // why?",
        "tell me a joke // thanks // tell me more // yes",
        "who was Napoleon // how old was he",
        "how do I make pancakes?",
        "wie backe ich Pfannkuchen",
        "explain what Nomad is in one sentence",
    ],
)
def test_talk_needs_no_planning_call(owner: Owner, script: str) -> None:
    assert owner.say(script).text.startswith(SAID)
    assert not any("grammar" in body for body in owner.expert.requests)


@pytest.mark.parametrize(
    "text",
    [
        "how hot is lab-3",
        "which machines have updates",
        "is everything ok",
        "the printer doesnt work",
        "who is logged in",
    ],
)
def test_the_fleet_ends_the_talk(owner: Owner, text: str) -> None:
    assert owner.say(f"tell me a joke // {text}").looks


@pytest.mark.parametrize(
    "look",
    [
        "how warm are grandma's computers",
        "how long have the garage machines been up",
        "how warm are the computers at grandma's",
        "how warm are the computers at grandma's // and memory?",
    ],
)
def test_a_dropped_word_never_widens_a_change(owner: Owner, look: str) -> None:
    reply = owner.say(f"{look} // shut them down")
    assert ([], True) == (reply.changes, "Which" in reply.text)
    [change] = owner.say(f"{look} // shut them down // lab-1 and lab-2").waiting
    assert ("power_off", {"lab-1", "lab-2"}) == (change.tool, change.machines)


def test_the_other_choices_stay_under_the_likeliest_look(owner: Owner) -> None:
    assert "Other choices:\n1. " in owner.say(UNCLEAR).text
    picked = owner.say(f"{UNCLEAR} // 1")
    assert [{"lab-1"}] == [each.machines for each in (*picked.looks, *picked.changes)]


def test_a_place_is_no_machine_or_package(owner: Owner) -> None:
    assert SAID == owner.say("where is Timbuktu").text


@pytest.mark.parametrize("text", [UNCLEAR, "lab-1 thingamajig?"])
def test_the_likeliest_look_at_a_machine_is_better_than_a_menu(owner: Owner, text: str) -> None:
    reply = owner.say(text)
    assert ([{"lab-1"}], True) == ([e.machines for e in reply.looks], bool(reply.choices))


@pytest.mark.parametrize(
    "text",
    ["the wifi keeps dropping in the kitchen, any ideas?", "my laptop's disk rattles, any ideas?"],
)
def test_an_unclear_question_never_gets_only_a_menu(owner: Owner, text: str) -> None:
    reply = owner.say(text)
    assert reply.text.startswith(SAID) or reply.looks, reply.text
