"""What people type, typing errors included, is understood without a model, or left to one."""

from pathlib import Path
from typing import Any

import pytest
import yaml

from agent_app.intents.results import Ambiguity, Match
from tests.support.agent_matcher import MATCHER

TABLE = yaml.safe_load(
    Path(__file__).with_name("agent_typed_sentences.yaml").read_text(encoding="utf-8")
)
UNDERSTOOD: dict[str, list[str]] = TABLE["understood"]


def heard(text: str) -> Match | Ambiguity | None:
    """What is understood, in the language that the words are in, as in a conversation."""
    return MATCHER.match(
        text, machines=TABLE["machines"], about=TABLE["about"], first=MATCHER.language_of(text)
    )


@pytest.mark.parametrize("intent", UNDERSTOOD)
def test_what_is_typed_is_understood(intent: str) -> None:
    """Each sentence is its intent; a machine, where one is meant, is the one spoken of."""
    for sentence in UNDERSTOOD[intent]:
        found = heard(sentence)

        assert isinstance(found, Match), sentence
        assert intent == found.intent, sentence
        assert found.arguments.get("machine") in {None, TABLE["about"], "machines"}, sentence


@pytest.mark.parametrize("row", TABLE["exactly"], ids=lambda row: row["said"])
def test_names_of_packages_and_machines_are_taken_as_typed(row: dict[str, Any]) -> None:
    """No typing error is mended in what is a name of the speaker's own."""
    found = heard(row["said"])

    assert isinstance(found, Match)
    assert (row["intent"], row["arguments"]) == (found.intent, found.arguments)


@pytest.mark.parametrize("row", TABLE["asked"], ids=lambda row: row["said"])
def test_an_unknown_machine_is_asked_back(row: dict[str, str]) -> None:
    """Nothing is done, and the nearest name is offered, in the language of the sentence."""
    found = heard(row["said"])

    assert isinstance(found, Ambiguity)
    assert row["question"] == found.question


def test_what_only_looks_like_a_command_goes_to_a_model() -> None:
    """Negations, conditions, several machines and other topics start nothing."""
    assert [] == [sentence for sentence in TABLE["never"] if heard(sentence)]


def test_the_table_is_large_enough() -> None:
    """There are at least 150 sentences that are understood and 100 that are not."""
    assert 150 <= sum(map(len, UNDERSTOOD.values()))
    assert 100 <= len(TABLE["never"])


def test_it_asks_which_machine_where_none_was_spoken_of() -> None:
    """ "Restart it" means the only machine there is; of several, the one that is named next."""
    only = MATCHER.match("restart it", machines=("lab-1",))
    several = MATCHER.match("restart it", machines=("lab-1", "lab-2"))
    nobody = MATCHER.match("restart", machines=())

    assert isinstance(only, Match)
    assert {"machine": "lab-1"} == only.arguments
    assert isinstance(several, Ambiguity)
    assert "Which one do you mean: lab-1 or lab-2?" == several.question
    assert isinstance(nobody, Ambiguity)
    assert "add my new PC" in nobody.question
