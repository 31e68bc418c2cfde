"""What a small model's hand-over leads to. tests/e2e/models/test_small_model.py runs the 3B."""

import asyncio
import math
from collections.abc import Iterator
from contextlib import AsyncExitStack
from typing import Any

import pytest

from bench.conversation.labels import Dialogue
from bench.conversation.player import player
from bench.conversation.scoring import Reply
from bench.conversation.stages import without
from tests.support.scripted_expert import Script, ScriptedExpert

SYMPTOM = "the pupils say that something is broken again"
UNSURE_CHANGE = "could you refresh lab-1"


@pytest.fixture(autouse=True)
def never_sure(monkeypatch: pytest.MonkeyPatch) -> None:
    """No reading is sure, so that new examples do not take these sentences away."""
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


@pytest.mark.parametrize("text", [SYMPTOM, "The teachers say that their letters never come out."])
def test_a_symptom_that_is_handed_over_gets_a_diagnosis(small: Small, text: str) -> None:
    reply = small.say(text, "", hands_over="SERVER")
    assert (["troubleshoot"], True) == ([e.tool for e in reply.looks], "cups" in reply.text), reply
    assert not any("grammar" in body for body in small.expert.requests)


@pytest.mark.parametrize("text", ["I hate olives", "what is a good name for a cat?"])
def test_a_faint_likeness_to_a_task_is_still_talk(small: Small, text: str) -> None:
    reply = small.say(text, "")
    assert ("Canberra.", []) == (reply.text, reply.looks)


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
        "17×23 = 391" == small.say("what is 17 times 23", "math(17*23)", hands_over="NUMBER").text
    )
    assert (
        "Canberra." == small.say("what is 17 plus the rest", "math(17)", hands_over="NUMBER").text
    )


def test_a_bare_calculation_needs_no_model(small: Small) -> None:
    assert ("17 × 23 = 391", []) == (small.say("17 * 23", "").text, small.expert.requests)


def test_a_fact_that_follows_talk_is_not_lost(small: Small) -> None:
    reply = small.say(
        "the fuses are in the green tin", "note()", "why do cats purr", hands_over="MEMORY"
    )
    assert "remember" == reply.intent or "Remember what I said" in reply.choices


@pytest.mark.parametrize(
    "text", ["who sold me nas", SYMPTOM, "muss ich mir um irgendwas sorgen machen"]
)
def test_the_model_states_no_facts_about_the_fleet(small: Small, text: str) -> None:
    assert "Canberra" not in small.say(text, "chat()", hands_over="SERVER").text


def test_a_smaller_model_writes_no_call(small: Small, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("agent_app.llm.experts.DECIDES_FROM", 3)
    assert [] == small.say("what is 17 times 23", "math(17*23)", hands_over="NUMBER").looks


@pytest.mark.parametrize(
    ("text", "keyword", "call"),
    [
        ("how long does that soup keep?", "NUMBER", "math(7*24*30)"),
        ("write a poem with 17 words", "NUMBER", "python(17)"),
        ("tell me what a loop prints", "RUN", "python(print(1))"),
    ],
)
def test_a_call_that_the_turn_does_not_back_is_not_made(
    small: Small, text: str, keyword: str, call: str
) -> None:
    reply = small.say(text, call, hands_over=keyword)
    assert ([], [], True) == (reply.looks, reply.changes, reply.text.startswith("Canberra."))


@pytest.mark.parametrize(
    ("turns", "part"),
    [
        (
            ["set a timer for the goulash for 50 minutes", "the goulash, any idea?"],
            "Timer “goulash",
        ),
        (["add a helmet to the packing list", "that one goes, we rent it"], ""),
        (["what is on tomorrow", "the vet rang, shove hers along a bit"], ""),
        (["add tea to the shopping list", "hm, ich glaube, rückgängig wäre besser"], "rückgängig"),
        (["my aunt is over in Atlantis, what time is it over there?"], ""),
        (["remember that Tim wears size 30", "he has grown, it is 31 by now"], ""),
    ],
)
def test_talk_never_gets_a_turn_near_the_household(
    small: Small, turns: list[str], part: str
) -> None:
    reply = small.say(turns[-1], "", *turns[:-1])
    assert ([], True) == (small.expert.requests, part in reply.text), reply.text


@pytest.mark.parametrize(
    "text", ["why do cats purr", "how long should pasta boil?", "tell me a joke"]
)
def test_general_talk_may_follow_the_household(small: Small, text: str) -> None:
    assert "Canberra." == small.say(text, "", "set a timer for 9 minutes").text


def test_undo_may_have_fillers(small: Small) -> None:
    reply = small.say("mach das doch wieder rückgängig", "", "setz Tee auf die Einkaufsliste")
    assert ["undo_household"] == [each.tool for each in reply.looks]


def test_a_statement_that_is_handed_over_is_noted_after_one_request(small: Small) -> None:
    reply = small.say("I like to eat early", "note()", hands_over="MEMORY")
    assert ([], 1, "Noted.") == (reply.looks, len(small.expert.requests), reply.text[:6])


@pytest.mark.parametrize(
    ("answer", "deletes"),
    [
        ("yes, the whole lot", True),
        ("ja, alles weg damit", True),
        ("yes but not the tea", False),
        ("ja, nur den Tee", False),
    ],
)
def test_a_longer_yes_confirms_unless_it_restricts(
    small: Small, answer: str, deletes: bool
) -> None:
    before = ["add tea and jam to the shopping list", "clear the shopping list"]
    reply = small.say(answer, "", *before)
    assert deletes == ("confirm_deletion" in [each.tool for each in reply.looks])


def test_code_is_a_span_of_the_turn(small: Small) -> None:
    reply = small.say("I wonder what len('ab') gives", "python(len('ab'))", hands_over="RUN")
    assert ["code_runner"] == [each.tool for each in (*reply.looks, *reply.changes)]
    assert "\"len('ab')\"" in small.expert.requests[-1]["grammar"]


def test_a_missed_request_of_the_household_gets_an_example(small: Small) -> None:
    with without(["household"]):
        reply = small.say("any ideas for the shopping?", "", hands_over="LIST")
    assert ([], True) == (reply.looks, reply.text.startswith("I have not changed any list."))


def test_a_question_about_own_data_gets_no_general_advice(small: Small) -> None:
    question = "are my photos safe if this thing dies?"
    assert "Canberra" not in small.say(question, "", hands_over="SERVER").text
    assert ["newest_backup"] == [each.tool for each in small.say("1", "", question).looks]


def test_an_order_does_not_become_a_look(small: Small) -> None:
    assert [] == small.say("clear the logs on lab-1", "read_log(lab-1)").looks


def test_an_unsure_change_is_only_offered(small: Small) -> None:
    reply = small.say(UNSURE_CHANGE, "update(lab-1)")
    assert ([], [], "Update lab-1") == (reply.looks, reply.changes, reply.choices[0])


def test_a_question_about_a_machine_finds_its_note_in_other_words(small: Small) -> None:
    reply = small.say("who gave us nas", "", "remember that nas was donated by the bank")
    assert "donated by the bank" in reply.text
