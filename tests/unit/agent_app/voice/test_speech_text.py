"""Corrections of transcripts, and answers rewritten for the ear."""

from functools import partial

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from agent_app.speech.language import languages, speech_language
from agent_app.speech.vocabulary import correct_names, prefer_command, recognition_prompt
from agent_app.voice.spoken_text import SpokenAnswer, clauses, for_speech
from tests.support.agent_matcher import MATCHER

EN = speech_language("en")
NAMES = ["lab-1", "lab-2", "lab-20", "node-1", "node-4", "web-2", "kitchen-pc", "db-1", "db-01"]
REST = "The rest is in the chat."
PIECES = [
    "lab",
    "too",
    "2",
    " ",
    ". ",
    "\n",
    "```",
    "|",
    "*",
    "<think>",
    "</think>",
    "http://a",
    "²",
]


@pytest.mark.parametrize(
    ("language", "heard", "meant"),
    [
        ("en", "Update Lab, too.", "Update lab-2."),
        ("en", "Restart node for.", "Restart node-4."),
        ("en", "Is note 4 on?", "Is node-4 on?"),
        ("en", "Update lab one and Lab2", "Update lab-1 and lab-2"),
        ("en", "Install H top on Kitchen PC.", "Install htop on kitchen-pc."),
        ("de", "Schalte Lab zwo aus.", "Schalte lab-2 aus."),
    ],
)
def test_names_are_corrected(language: str, heard: str, meant: str) -> None:
    assert meant == correct_names(heard, speech_language(language), NAMES)


@pytest.mark.parametrize(
    "text",
    [
        "scale web to 3",
        "restart lab twenty one",
        "restart lab 22",
        "restart old-lap-1",
        "restart db one",
        "not one of them",
        "use the node for backups",
    ],
)
def test_other_words_never_become_a_machine(text: str) -> None:
    assert text == correct_names(text, EN, NAMES)


@pytest.mark.parametrize(
    ("heard", "reading", "taken"),
    [
        ("Retrine lab-2.", "Retry lab-2.", True),
        ("Retrine lab-2.", "Retry lab-1.", False),
        ("Don't update lab-2.", "Update lab-2.", False),
        ("Guess, do it.", "Yes, do it.", False),
        ("A proof.", "Approve.", False),
    ],
)
def test_another_reading_is_taken_only_if_harmless(heard: str, reading: str, taken: bool) -> None:
    match = partial(MATCHER.match, machines=NAMES)
    assert (reading if taken else heard) == prefer_command(heard, [reading], match, EN)


def test_every_command_language_has_a_short_prompt_with_each_kind_of_name() -> None:
    machines = [*(f"node-{n}" for n in range(1000)), "storage"]
    for code in MATCHER.languages:
        prompt = recognition_prompt(languages()[code], machines, ["web"])
        assert all(name in prompt for name in ("node-0", "storage", "web"))
        assert len(prompt) < 300


@pytest.mark.parametrize(
    ("written", "spoken"),
    [
        ("## Status\n- **lab-1** has `8 GB` ✅", "Status. lab 1 has 8 gigabytes."),
        ("Open [the run](http://a/b) or https://a.test/c.", "Open the run or a link."),
        ("<think>Hm. Well.</think>Ready", "Ready."),
        ("Two:\n| a | b. c |\n|--|--|", f"Two: {REST}"),
        ("Run:\n```sh\nls. x\n```\nDone.", f"Run: Done. {REST}"),
        ("1. First\n2. Second", "1: First. 2: Second."),
    ],
)
def test_markdown_is_rewritten(written: str, spoken: str) -> None:
    assert spoken == for_speech(written, "en")


def test_answers_are_shortened_but_read_backs_are_not() -> None:
    text = "word " * 200 + "end."
    assert for_speech(text, "de").endswith("word. Der Rest steht im Chat.")
    assert text == " ".join(clauses(for_speech(text, "en", limit=None)))


@settings(derandomize=True, deadline=None)
@given(st.lists(st.sampled_from(PIECES) | st.text(max_size=3)))
def test_chunking_does_not_change_the_speech(pieces: list[str]) -> None:
    answer, text = SpokenAnswer("en"), "".join(pieces)
    spoken = " ".join([s for piece in pieces for s in answer.feed(piece)] + answer.finish())
    assert for_speech(text, "en") == spoken
    assert not set("*`|") & set(spoken)
    assert text == correct_names(text, EN, ["storage-9"])


def test_a_poem_is_spoken_line_by_line_as_it_streams() -> None:
    answer = SpokenAnswer("en")
    spoken = [answer.feed(piece) for piece in ("Old fans", " hum,  \nold", " disks spin\n")]
    assert [[], ["Old fans hum,"], ["old disks spin."]] == spoken


@pytest.mark.parametrize(
    ("written", "said"),
    [
        ("lab-1 (10.0.0.5) is ready at 12:30:45.", "lab 1 is ready at 12:30:45."),
        ("- lab-1: State: ready; Address: 10.0.0.5", "lab 1: State: ready."),
        ("1. Boil water\n2. Add tea", "Boil water. Add tea."),
        ("Its address is 10.0.0.5.", "Its address is 10.0.0.5."),
    ],
)
def test_a_room_hears_no_item_numbers_and_no_incidental_addresses(written: str, said: str) -> None:
    assert said == for_speech(written, "en", by_ear=True)


def test_a_room_is_not_referred_to_the_chat() -> None:
    table = "| a | b |\n|---|---|\n| 1 | 2 |"
    assert "Two. That was the short version." == for_speech(f"Two.\n{table}", "en", by_ear=True)
    assert for_speech(table, "de", by_ear=True).startswith("Das kann ich nicht vorlesen.")
