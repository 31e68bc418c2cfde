"""What becomes of a small model's call. tests/e2e/models/test_small_model.py runs the real 3B."""

import asyncio
import math
from collections.abc import Iterator
from contextlib import AsyncExitStack
from typing import Any

import pytest

from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import Reply
from tests.support.scripted_expert import Script, ScriptedExpert

SYMPTOM = "the pupils say that something is broken again"
UNSURE_CHANGE = "could you refresh lab-1"


@pytest.fixture(autouse=True)
def never_sure(monkeypatch: pytest.MonkeyPatch) -> None:
    """Leave every reading to the model, so that new examples do not take these sentences away."""
    monkeypatch.setattr("agent_app.intents.meaning.interpreter._MARGIN", math.inf)


class Small:
    """The agent on the simulated fleet, with a scripted model that ignores the grammar."""

    def __init__(self, runner: asyncio.Runner, stack: AsyncExitStack) -> None:
        self.expert = stack.enter_context(ScriptedExpert(Script(), model="fake-2.7b"))
        self._run = runner.run
        entry = f"a={self.expert.url};model=fake-2.7b"
        self._owner = runner.run(stack.enter_async_context(player(entry)))

    def say(self, text: str, call: str, *before: str, hands_over: str = "") -> Reply:
        def answer(body: dict[str, Any]) -> Script:
            said = body["messages"][-1]["content"]
            is_last = text in said and not any(each in said for each in ("No tool", "Werkzeug"))
            talk = hands_over if hands_over and is_last else "Canberra."
            return Script(say=[call if "grammar" in body else talk])

        self.expert.script = answer
        self.expert.requests.clear()
        dialogue = Dialogue.model_validate({"turns": [*before, text], "reply": "any"})
        return self._run(self._owner.play(dialogue))[-1]

    @property
    def meta(self) -> dict[str, object]:
        return self._owner.stage.services.hub.newest({"message"}, 1)[0].data["meta"]


@pytest.fixture(scope="module")
def small() -> Iterator[Small]:
    with asyncio.Runner() as runner:
        stack = AsyncExitStack()
        yield Small(runner, stack)
        runner.run(stack.aclose())


def test_the_model_sees_the_open_conditions_and_its_look_runs(small: Small) -> None:
    [look] = small.say(SYMPTOM, "diagnose(service, lab-2)", hands_over="SERVER").looks
    assert ("troubleshoot", {"lab-2"}) == (look.tool, look.machines)
    assert "lab-2 cups" in small.expert.requests[-1]["messages"][-1]["content"]


def test_talk_is_one_answer_with_a_label_and_no_planning_call(small: Small) -> None:
    assert "Canberra." == small.say("why do cats purr", "cannot()").text
    [request] = small.expert.requests
    assert not request.keys() & {"tools", "grammar"}
    assert {"model": "fake-2.7b", "effect": "changed no machine"}.items() <= small.meta.items()


def test_each_request_extends_the_last_one_also_after_a_command(small: Small) -> None:
    before = ["remember that the ladder is in the shed", "write a poem about my ladder in the shed"]
    small.say("why do cats purr", "chat()", *before, "how is nas")
    first, second = (each["messages"] for each in small.expert.requests if "grammar" not in each)
    assert "the ladder is in the shed]" in first[-1]["content"]
    assert first == second[:-2]
    assert ["Canberra.", "why do cats purr"] == [each["content"] for each in second[-2:]]


@pytest.mark.parametrize(
    ("turns", "call", "note"),
    [
        (["what is nomad"], "manual()", "The cluster's scheduler"),
        (["how warm is lab-3", "translate that into French"], "chat()", "88 °C"),
    ],
)
def test_the_model_is_told_what_it_cannot_know(
    small: Small, turns: list[str], call: str, note: str
) -> None:
    assert "Canberra." == small.say(turns[-1], call, *turns[:-1]).text
    assert note in small.expert.requests[-1]["messages"][-1]["content"]


def test_the_model_writes_the_expression_and_the_calculator_answers(small: Small) -> None:
    assert (
        "17×23 = 391" == small.say("what is 17 times 23", "math(17*23)", hands_over="SERVER").text
    )
    assert (
        "Canberra." == small.say("what is 17 plus the rest", "math(17)", hands_over="NUMBER").text
    )


def test_a_bare_calculation_needs_no_model(small: Small) -> None:
    assert ("17 × 23 = 391", []) == (small.say("17 * 23", "").text, small.expert.requests)


def test_a_fact_that_follows_talk_is_not_lost(small: Small) -> None:
    reply = small.say(
        "the fuses are in the green tin", "note()", "why do cats purr", hands_over="SERVER"
    )
    assert "remember" == reply.intent or "Remember what I said" in reply.choices


@pytest.mark.parametrize(
    "text", ["who sold me nas", SYMPTOM, "muss ich mir um irgendwas sorgen machen"]
)
def test_the_model_states_no_facts_about_the_fleet(small: Small, text: str) -> None:
    assert "Canberra" not in small.say(text, "chat()", hands_over="SERVER").text


def test_a_smaller_model_only_orders_the_choices(
    small: Small, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr("agent_app.llm.experts.DECIDES_FROM", 3)
    firsts = {"update(lab-1)": "Update", "reboot(lab-1)": "Restart", "cannot()": "Update"}
    for call, first in firsts.items():
        reply = small.say(UNSURE_CHANGE, call)
        assert ([], f"{first} lab-1") == (reply.changes, reply.choices[0])
    offered = small.say("we ran out of tea, jot that down", "put(tea)", hands_over="SERVER")
    assert ([], True) == (offered.looks, bool(offered.choices))
    assert "Canberra" in small.say("why do cats purr", "chat()").text


@pytest.mark.parametrize(("keyword", "tools"), [("LIST", ["add_to_list"]), ("TIMER", [])])
def test_only_what_both_lanes_agree_on_is_stored(
    small: Small, keyword: str, tools: list[str]
) -> None:
    reply = small.say("we ran out of tea, jot that down", "put(tea)", hands_over=keyword)
    assert tools == [each.tool for each in reply.looks]


def test_a_question_about_own_data_gets_no_general_advice(small: Small) -> None:
    assert small.say("are my photos safe if this thing dies?", "chat()", hands_over="SERVER").looks


@pytest.mark.parametrize(
    ("text", "call"),
    [
        ("whatever happens, don't cancel the timer", "cancel(the timer)"),
        ("did someone call off the timer?", "cancel(the timer)"),
        ("call off the picnic", "cancel()"),
    ],
)
def test_a_small_model_removes_only_what_is_ordered(small: Small, text: str, call: str) -> None:
    assert "cancel_reminder" not in [
        e.tool for e in small.say(text, call, hands_over="TIMER").looks
    ]


def test_an_order_does_not_become_a_look(small: Small) -> None:
    assert [] == small.say("clear the logs on lab-1", "read_log(lab-1)").looks


def test_a_change_is_only_offered_unless_the_rules_agree(small: Small) -> None:
    [change] = small.say(UNSURE_CHANGE, "update(lab-1)").waiting
    assert ("update_machine", {"lab-1"}) == (change.tool, change.machines)
    doubted = small.say(UNSURE_CHANGE, "reboot(lab-1)")
    assert ([], "Restart lab-1") == (doubted.changes, doubted.choices[0])


@pytest.mark.parametrize(
    "call", ["Sure!", "format(lab-1)", "read_log(nas)", "read_log()", "install(vim, lab-1)"]
)
def test_a_call_outside_the_grammar_leaves_the_choices(small: Small, call: str) -> None:
    reply = small.say(UNSURE_CHANGE, call)
    assert ([], [], "Update lab-1") == (reply.looks, reply.changes, reply.choices[0])


@pytest.mark.parametrize(
    ("text", "call"),
    [
        ("Tom shut down lab-2", "shutdown(lab-2)"),
        ("I restarted nas, it's fine now", "reboot(nas)"),
        ("reboot hangs on lab-2", "reboot(lab-2)"),
        ("put krita on the ofice machines", "install(krita, office)"),
        ("would stopping the wiki break anything", "stop_job(wiki)"),
        ("don't you dare reboot nas", "reboot(nas)"),
        ("turn off the kitchen lights", "shutdown(all)"),
        ("switch off all machines upstairs", "shutdown(all)"),
        ("reboot everything except the teacher's pc", "reboot(all)"),
        ("delete the nginx logs on lab-1", "uninstall(nginx, lab-1)"),
    ],
)
def test_the_rules_stay_in_front_of_changes(small: Small, text: str, call: str) -> None:
    assert [] == small.say(text, call).changes


def test_a_question_about_a_machine_finds_its_note_in_other_words(small: Small) -> None:
    small.say("who gave us nas", "search_notes()", "remember that nas was donated by the bank")
    assert "donated by the bank]" in small.expert.requests[-1]["messages"][-1]["content"]
