"""The tokenizer and the tagger that templates, classifier and questions share."""

from collections.abc import Iterable
from itertools import pairwise

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.meaning.sentence import Tokenizer
from agent_app.intents.selections import Site, tag, words
from agent_app.intents.tokens import Kind, Token, clean, split, values
from agent_app.tools.query.question import parse_question
from tests.support.agent_matcher import MATCHER

SITE = Site(("lab-1", "lab-2", "lab-3", "nas"), ("office",))
CLASSIFIER = Tokenizer(Catalogue(MATCHER.actions), [MATCHER.language("en")])
PIECES = ["all", "but", "and", ",", "to", "2", "lab", "lab-1", "nas", "office", "/etc", "'s", '"']
TEXTS = st.lists(st.sampled_from([*PIECES, *" " * 10]) | st.text(max_size=3)).map("".join)
seeded = settings(derandomize=True, deadline=None, max_examples=200)


def letters(tokens: Iterable[Token]) -> str:
    return "".join("".join(token.raw for token in tokens).split())


@seeded
@given(TEXTS)
def test_every_sign_is_in_one_token_before_and_after_tagging(text: str) -> None:
    source = clean(text)
    assert all(source[token.start : token.end] == token.raw for token in split(source))
    for tokens in (split(source), tag(split(source), SITE)):
        assert "".join(source.split()) == letters(tokens)
        assert all(first.end <= second.start for first, second in pairwise(tokens))


@settings(seeded, max_examples=60)
@given(
    st.lists(st.sampled_from(["lab-1", "Lab 2", "lab three", "NAS"]), min_size=1, unique=True),
    st.sampled_from(sorted(words("exceptions", language="en"))),
    st.sampled_from([" and ", ", ", " & "]),
)
def test_templates_classifier_and_questions_read_an_exception_alike(
    names: list[str], marker: str, joint: str
) -> None:
    written = {"lab-1": "lab-1", "Lab 2": "lab-2", "lab three": "lab-3", "NAS": "nas"}
    said, expected = f"all machines {marker} {joint.join(names)}", ",".join(map(written.get, names))

    assert expected == MATCHER.match(f"restart {said}", machines=SITE.machines).arguments["exclude"]
    assert [expected] == values(CLASSIFIER(f"bounce {said}", SITE), Kind.EXCLUSION)
    assert expected == parse_question(f"show the RAM of {said}", SITE.machines)["exclude"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("lab-1's /etc/ssh/sshd_config.", ["lab-1", "'", "s", "/etc/ssh/sshd_config", "."]),
        ("g++, getty@tty1 or 7,5 GB?", ["g++", ",", "getty@tty1", "or", "7,5", "GB", "?"]),
        ("don't >=3", ["don't", ">=", "3"]),
    ],
)
def test_names_paths_and_decimals_stay_whole(text: str, expected: list[str]) -> None:
    assert expected == [token.raw for token in split(text)]


@pytest.mark.parametrize(
    ("text", "machine"),
    [
        ("show the RAM of lab-1 to lab-3", "lab-1,lab-2,lab-3"),
        ("compare the RAM of lab-1 to lab-3", "lab-1,lab-3"),
    ],
)
def test_a_comparison_is_no_range(text: str, machine: str) -> None:
    assert machine == parse_question(text, SITE.machines)["machine"]
