"""Sentences that are commands, sentences that are not, and those that must be asked about."""

import re
from pathlib import Path
from typing import Any

import pytest
import yaml
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.intents.matcher import LONGEST_TEXT
from agent_app.intents.results import Ambiguity, Match
from standalone.base.product import PRODUCT
from tests.support.agent_matcher import MATCHER

TABLE = yaml.safe_load(
    Path(__file__).with_name("agent_intents_sentences.yaml").read_text(encoding="utf-8")
)
MACHINES = tuple(TABLE["machines"])
MATCHES = [
    (sentence, row["intent"], row.get("arguments", {}))
    for row in TABLE["matches"]
    for sentence in row["sentences"]
]


def heard(text: str) -> Match | Ambiguity | None:
    return MATCHER.match(text, machines=MACHINES)


@pytest.mark.parametrize("row", TABLE["matches"], ids=lambda row: row["sentences"][0])
def test_a_command_calls_its_tool(row: dict[str, Any]) -> None:
    """A sentence that says plainly what to do is the call of its tool, with all arguments."""
    for sentence in row["sentences"]:
        found = heard(sentence)

        assert isinstance(found, Match), sentence
        assert (row["intent"], row.get("arguments", {})) == (found.intent, found.arguments)
        assert MATCHER.actions[found.intent].tool == found.tool


def test_what_is_no_command_is_left_to_a_model() -> None:
    """Questions, negations, conditions, quotations and lists of machines start nothing."""
    assert [] == [sentence for sentence in TABLE["never"] if heard(sentence)]


@pytest.mark.parametrize("row", TABLE["asks"], ids=lambda row: row["said"])
def test_an_uncertain_machine_is_asked_about(row: dict[str, Any]) -> None:
    """Without certainty about the machine the matcher asks, and says which ones are near."""
    found = heard(row["said"])

    assert isinstance(found, Ambiguity)
    assert (row["unknown"], tuple(row["choices"])) == (found.unknown, found.choices)
    assert "machine" == found.slot
    assert "machine" not in found.arguments
    if row["question"]:
        assert row["question"] == found.question


def test_the_table_is_large_enough() -> None:
    """There are at least 150 commands and 60 sentences that are none."""
    assert 150 <= len(MATCHES)
    assert 60 <= len(TABLE["never"])


@pytest.mark.parametrize(
    ("text", "machine"),
    [
        ("db-node-7", "db-node-7"),
        ("the web one", "web-node-7"),
        ("I mean web node 7, please", "web-node-7"),
        ("the second one", "web-node-7"),
        ("Web!", "web-node-7"),
        ("node 7", None),
        ("yes", None),
        ("neither", None),
        ("the third", None),
        ("how is lab-1", None),
        ("", None),
    ],
)
def test_an_answer_completes_what_was_asked_for(text: str, machine: str | None) -> None:
    """After the question, a name, a part of one or a place in the list makes the command whole."""
    asked = heard("run the playbook on node 7 in check mode")
    assert isinstance(asked, Ambiguity)

    found = MATCHER.answer(asked, text)

    assert machine == (found.arguments["machine"] if found else None)
    assert found is None or found.arguments["check"] is True


def test_yes_takes_the_only_choice() -> None:
    """ "yes" answers "did you mean gandalf?"; to several choices it says nothing."""
    asked = heard("provision gandlaf")
    assert isinstance(asked, Ambiguity)

    found = MATCHER.answer(asked, "Yes, please!")

    assert found is not None
    assert ("provision", {"machine": "gandalf"}) == (found.tool, found.arguments)


@pytest.mark.parametrize(
    ("machines", "text", "expected"),
    [
        (("node-3", "node-13"), "provision node 3", "node-3"),
        (("node-3", "node-03"), "provision node 3", "node-3"),
        (("node-3", "node-03"), "provision node-03", "node-03"),
        (("node-03",), "provision node 3", "node-03"),
        (("node-3", "db-node-3"), "provision node 3", "node-3"),
        (("node-one", "node-1"), "provision node-one", "node-one"),
        (("node-one", "node-1"), "provision node one", None),
        (("pi4", "pi-4"), "provision pi4", "pi4"),
        (("pi4", "pi-4"), "provision pi-4", "pi-4"),
        (("pi4", "pi-4"), "provision pi 4", None),
        (("db-node-3",), "provision node 3", None),
        (("lab-3",), "provision machine 3", "lab-3"),
        (("lab-3", "pi3"), "provision machine 3", None),
        (("machine-3", "lab-3"), "provision machine 3", "machine-3"),
        (("cluster",), "provision cluster", "cluster"),
        (("help",), "set up help", "help"),
    ],
)
def test_the_exact_name_wins(machines: tuple[str, ...], text: str, expected: str | None) -> None:
    """A name said as it is written wins; a part of a name, or two that sound alike, is asked."""
    found = MATCHER.match(text, machines=machines)

    if expected is None:
        assert isinstance(found, Ambiguity)
    else:
        assert isinstance(found, Match)
        assert {"machine": expected} == found.arguments


def test_without_machines_nothing_is_provisioned() -> None:
    """With an empty registry the answer to "provision node 3" is that there is no node-3."""
    found = MATCHER.match("provision node 3", machines=())

    assert isinstance(found, Ambiguity)
    assert ((), True) == (found.choices, found.unknown)
    assert "node-3" in found.question


@pytest.mark.parametrize(("first", "expected"), [("de", "de"), ("en", "en"), ("xx", "en")])
def test_a_sentence_of_both_languages_is_in_the_one_tried_first(first: str, expected: str) -> None:
    assert expected == MATCHER.match("status lab-1", machines=MACHINES, first=first).language


def test_long_texts_are_no_commands() -> None:
    """Whatever is longer than a sentence goes to a model unread."""
    assert None is heard("provision node 3" + " " * LONGEST_TEXT)


def test_invisible_characters_hide_nothing() -> None:
    """Zero-width and direction marks are dropped; look-alike letters are other letters."""
    assert isinstance(heard("pro\u200bvision no\u00adde-3\u202e"), Match)
    assert isinstance(heard("provision\tnode\n3"), Match)
    assert None is heard("prоvision node 3")  # a Cyrillic "о"


@settings(max_examples=80, deadline=None)
@given(st.text(max_size=LONGEST_TEXT + 20))
def test_no_text_raises(text: str) -> None:
    """Any text has an answer, and the same one each time."""
    assert heard(text) == heard(text)


WORDS = sorted(
    {word for sentence, *_ in MATCHES for word in sentence.split()}
    | {"not", "nicht", "and", "3", "node", "tag", "run", "lab-1", "one", "-", "#"}
)


@settings(max_examples=120, deadline=None)
@given(st.lists(st.sampled_from(WORDS), max_size=14).map(" ".join))
def test_what_a_match_names_is_in_the_registry(text: str) -> None:
    """Whatever words come together, slots are bound, and machines are those of the registry."""
    found = heard(text)

    if isinstance(found, Match):
        action = MATCHER.actions[found.intent]
        assert {
            name for name, v in action.arguments.items() if str(v)[1:-1] in action.required
        } <= (found.arguments.keys())
        assert found.arguments.get("machine", MACHINES[0]) in MACHINES
    if isinstance(found, Ambiguity):
        assert set(found.choices) <= set(MACHINES)
        assert found.question


@settings(max_examples=80, deadline=None)
@given(
    st.sampled_from([row for row in MATCHES if row[1] not in {"remember", "forget", "recall"}]),
    st.sampled_from(["not", "never", "nicht", "kein", "unless", "without", "except", "außer"]),
    st.integers(min_value=0, max_value=20),
)
def test_a_negation_anywhere_starts_nothing(
    row: tuple[str, str, dict[str, Any]], negation: str, at: int
) -> None:
    """One word that turns a command round keeps it from acting."""
    words = row[0].split()
    text = " ".join([*words[:at], negation, *words[at:]])

    found = heard(text)

    tool = found.tool if found else None
    reads = {"machine", "explain_run"}  # "why is node 2 not ready"
    if row[1] == "todo":  # "what is on the not todo list" asks for a list of that name
        reads.add("read_list")
    assert tool in {None, *reads}


@pytest.mark.parametrize("language", ["en", "de"])
def test_the_help_is_true(language: str) -> None:
    """Every example of the help text is a command of its own intent."""
    for intent, wording in MATCHER.language(language).wordings.items():
        for example in wording.examples:
            found = heard(example)

            assert isinstance(found, Match), example
            assert intent == found.intent


@pytest.mark.parametrize("language", ["en", "de"])
def test_the_help_lists_every_intent(language: str) -> None:
    """The help text has one line for each thing that can be asked for; small talk is none."""
    lines = [line for line in MATCHER.language(language).help.splitlines() if line.startswith("- ")]

    asked = [
        wording for wording in MATCHER.language(language).wordings.values() if wording.reply is None
    ]
    assert len(asked) + len(MATCHER.language(language).text_intents) == len(lines)
    assert re.search("lab-1", MATCHER.language(language).help)
    assert MATCHER.language("en").help == MATCHER.language("fr").help


def test_the_document_is_true() -> None:
    """Every sentence in docs/reference/chat.md's table of commands is one."""
    document = (PRODUCT / "docs/reference/chat.md").read_text(encoding="utf-8")
    rows = document.partition("| you say |")[2].partition("\n\n")[0].splitlines()[2:]
    sentences = [sentence for row in rows for sentence in row.split("|")[1].split(" · ")]

    assert len(sentences) > len(rows) > 5
    assert [] == [s for s in sentences if not isinstance(heard(s), Match)]
