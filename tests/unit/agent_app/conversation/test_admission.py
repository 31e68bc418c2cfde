"""Which turns a small model may answer. The sentences are model-written."""

import pytest

from agent_app.conversation.admission import is_talk


@pytest.mark.parametrize("after", ["", "household", "memory", "talk"])
@pytest.mark.parametrize(
    "text",
    [
        "why does bread go stale",
        "who painted the night watch",
        "how many minutes does a soft egg need",
        "what can I use instead of buttermilk",
        "what should we cook tonight",
        "I need a name for a hamster",
        "write a poem for Mia's birthday",
        "my son asks how planes fly",
        "pancake recipe",
        "wie entsteht ein Regenbogen",
        "schreib mir eine Entschuldigung, Leo war am Montag krank",
        "kannst du mir eine Gutenachtgeschichte erzählen",
        "pourquoi le ciel est bleu",
    ],
)
def test_knowledge_and_writing_are_talk(text: str, after: str) -> None:
    assert is_talk(text, after=after, is_likely=False)


@pytest.mark.parametrize("after", ["", "household", "talk"])
@pytest.mark.parametrize(
    "text",
    [
        "could you shove the vet thing to thursday",
        "remnd me monday about the brakes",
        "no make it half six",
        "und am Dienstag bitte nicht klingeln",
        "when is Mia's party",
        "Wie heißt Tjarks Klassenlehrerin?",
    ],
)
def test_the_household_is_no_talk_whatever_the_classifier_says(text: str, after: str) -> None:
    assert not is_talk(text, after=after, is_likely=True)


@pytest.mark.parametrize(
    "text",
    ["and Ffion?", "and when was that", "what is that for him", "make it shorter", "noch einen"],
)
def test_a_follow_up_is_talk_only_after_talk(text: str) -> None:
    assert is_talk(text, after="talk", is_likely=False)
    assert not is_talk(text, after="memory", is_likely=True)
