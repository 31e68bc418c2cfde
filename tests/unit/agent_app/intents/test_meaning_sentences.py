"""Slots and data files of the meaning step; no embedding model is needed."""

import shutil
from pathlib import Path
from string import Formatter

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.intents.meaning.catalogue import FOLDER, Catalogue
from agent_app.intents.meaning.sentence import Tokenizer
from agent_app.intents.selections import Site
from agent_app.intents.tokens import Kind, values
from standalone.base.errors import SetupFailed
from tests.support.agent_matcher import MATCHER

CATALOGUE = Catalogue(MATCHER.actions)
TOKENIZE = Tokenizer(CATALOGUE, [MATCHER.language(code) for code in MATCHER.languages])
SITE = Site(("lab-1", "lab-2", "lab-3", "nas"), ("office",), ("web",))


@pytest.mark.parametrize(
    ("text", "selected", "excluded"),
    [
        ("reboot Lab two and the nas", "lab-2,nas", []),
        ("reboot lab 1, 2 and 3", "lab-1,lab-2,lab-3", []),
        ("reboot lab-2 through lab-3", "lab-2,lab-3", []),
        ("reboot all the lab machines", "lab-1,lab-2,lab-3", []),
        ("reboot all machines in the office", "office", []),
        ("reboot all but lab-9", "all", ["lab-9"]),
        ("alle Rechner bis auf das nas und lab-1 aus", "all", ["nas,lab-1"]),
    ],
)
def test_selections(text: str, selected: str, excluded: list[str]) -> None:
    tokens = TOKENIZE(text, SITE)
    assert ([selected], excluded) == (
        values(tokens, Kind.SELECTION),
        values(tokens, Kind.EXCLUSION),
    )


def test_a_quoted_command_is_not_searched_for_slots() -> None:
    tokens = TOKENIZE("run `ping -c 1 nas` on lab-1", SITE)
    assert ["ping -c 1 nas", "lab-1"] == values(tokens, Kind.COMMAND, Kind.SELECTION)


@settings(derandomize=True, deadline=None, max_examples=100)
@given(
    st.lists(st.sampled_from(["all", "but", "and", ",", "the", "2", "lab-1"]) | st.text(max_size=4))
)
def test_a_named_machine_is_never_lost(words: list[str]) -> None:
    tokens = TOKENIZE(" ".join([*words, ". nas"]), SITE)
    assert "nas" in ",".join(values(tokens, Kind.SELECTION, Kind.EXCLUSION)).split(",")


def test_the_label_of_a_change_shows_its_required_slots_in_every_language() -> None:
    for intent in CATALOGUE.intents.values():
        assert {"en", "de"} <= intent.labels.keys()
        required = intent.action.slots - intent.action.optional if intent.is_change else set()
        for label in intent.labels.values():
            shown = {field for _, field, _, _ in Formatter().parse(label) if field}
            assert required <= shown <= intent.action.slots, intent.name


def test_examples_without_an_action_are_reported(tmp_path: Path) -> None:
    folder = shutil.copytree(FOLDER, tmp_path / "meaning")
    (folder / "examples/fr.yaml").write_text("intents: {dance: {label: Danse, examples: [danse]}}")
    with pytest.raises(SetupFailed, match=r"fr\.yaml: the intent dance has no action"):
        Catalogue(MATCHER.actions, folder)
