"""What a model without tools is not asked, and what the person reads instead."""

import re
from datetime import UTC, datetime
from typing import Any, cast

import pytest

from agent_app.conversation.small_model import SmallModels
from agent_app.conversation.turns import Turn
from agent_app.llm.experts import Expert
from fleet.keys import KeyRole
from fleet.local_expert import LocalExpertState, LocalExpertStatus, ModelOffer
from tests.support.agent_matcher import MATCHER

MACHINES = ("lab-1", "lab-2", "nas")
UNKNOWN = (
    "why is the sky blue?",
    "@nobody how old is the kernel",
    "who logged in last week",
    "which box is the fastest",
    "does nas have enough room for my photos",
    "copy the photos to the other disk",
    "Warum ist der Himmel blau?",
    "почему небо голубое",
)
SMALL = Expert(name="local", model="smollm2-135m", base_url="http://small/v1", tools=False)
CAPABLE = SMALL.model_copy(update={"name": "big", "tools": True})


class Router:
    """Experts that can be used, and what the program that serves the local one reports."""

    def __init__(self, *experts: Expert, **known: Any) -> None:
        self.local = LocalExpertStatus(
            state=LocalExpertState.SERVING, model="m", since=datetime.now(UTC), **known
        )
        self._experts = experts

    def experts(self) -> list[Any]:
        return [type("Status", (), {"expert": expert, "usable": True}) for expert in self._experts]


def answer(text: str, *experts: Expert, **known: Any) -> str | None:
    small = SmallModels(cast("Any", Router(*experts, **known)))
    language = MATCHER.language_of(text)
    turn = Turn(
        conversation="c", text=text, requester="t", role=KeyRole.OPERATOR, language=language
    )
    return small.answer(turn)


@pytest.mark.parametrize("text", UNKNOWN)
def test_an_unknown_sentence_reaches_neither_a_command_nor_the_model(text: str) -> None:
    assert MATCHER.match(text, machines=MACHINES) is None
    assert "@local" in (answer(text, SMALL) or "")


@pytest.mark.parametrize(
    ("text", "parts"),
    [
        ("starte nginx auf lab-2 jede Nacht neu", ("nicht verstanden", "„welche Rechner")),
        ("restart nginx on lab-1 every night", ("did not understand", "“which machines")),
        ("delete the printer", ("cannot use tools", "“")),
        ("quelle est la capitale de la France", ("did not understand", "“which machines")),
    ],
)
def test_the_answer_names_what_would_work(text: str, parts: tuple[str, str]) -> None:
    """In the language of the question: what was not understood, examples, a better model."""
    said = answer(text, SMALL)

    assert said is not None
    assert text in said
    assert [] == [
        part for part in (*parts, "smollm2-135m", "./muster model use") if part not in said
    ]


def test_a_short_question_about_faults_needs_no_model() -> None:
    found = MATCHER.match("something faulty?", machines=MACHINES)

    assert found is not None
    assert "machines" == found.intent


def offer(name: str, size: int, *, tools: bool = True) -> ModelOffer:
    return ModelOffer(name=name, title=name, licence="MIT", bytes=size, tools=tools, fetched=False)


LARGE, MEDIUM = offer("a-large", 9), offer("m-medium", 5)
TINY = offer("z-tiny", 1, tools=False)


@pytest.mark.parametrize("text", ["why is the sky blue?", "Warum ist der Himmel blau?"])
@pytest.mark.parametrize(
    ("offers", "coming", "named", "commands"),
    [
        ((LARGE, MEDIUM, TINY), None, ["m-medium"], ["use m-medium"]),
        ((TINY, MEDIUM, LARGE), None, ["m-medium"], ["use m-medium"]),
        ((TINY, LARGE), None, ["a-large"], ["use a-large"]),
        ((TINY,), None, [], ["list", "use NAME"]),
        ((LARGE, MEDIUM), "a-large", ["a-large"], []),
    ],
)
def test_a_better_model_is_named(text, offers, coming, named, commands) -> None:
    """The smallest that can use tools; one that is on its way needs no command."""
    said = answer(text, SMALL, offers=offers, coming=coming) or ""

    assert named == [each.name for each in offers if each.name in said]
    assert commands == re.findall(r"`\./muster model ([^`]+)`", said)


def test_an_expert_with_tools_answers_everything() -> None:
    """Also where the small one is there too; without any expert the turn's own failure says why."""
    assert answer("restart nginx on lab-1 every night", SMALL, CAPABLE) is None
    assert answer("restart nginx on lab-1 every night") is None
    assert answer("@local restart nginx on lab-1", SMALL) is None
