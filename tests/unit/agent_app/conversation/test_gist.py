"""Chatter is left out of a request; whatever may restrict a change stays."""

import pytest

from agent_app.conversation.dialogue.gist import Gist
from agent_app.conversation.dialogue.nicknames import is_note
from agent_app.intents.matcher import Matcher
from agent_app.intents.meaning.catalogue import Catalogue
from agent_app.intents.meaning.interpreter import Interpreter
from agent_app.intents.selections import Site

SITE = Site(machines=("lab-1", "lab-2"), groups=("classroom",))


@pytest.fixture(scope="module")
def words():
    matcher = Matcher.load()
    return Interpreter(Catalogue(matcher.actions), [*map(matcher.language, matcher.languages)])


@pytest.mark.parametrize(
    ("text", "request_"),
    [
        ("oh dear, the kids are waiting outside, is lab-1 up", "is lab-1 up"),
        ("when you get a sec reboot lab-1, thanks", "reboot lab-1"),
        ("lab-1 has frozen again so restart it", "restart lab-1"),
        ("nobody uses vlc on lab-1 so remove it", "remove vlc on lab-1"),
        ("he is not coming, undo that", "undo that"),
    ],
)
def test_the_request_is_found_inside_chatter(words, text, request_):
    assert next(Gist(words, SITE, "en").readings(text)) == request_


@pytest.mark.parametrize(
    ("text", "kept"),
    [
        ("well, reboot lab-1, I don't want that", "don't"),
        ("well, reboot lab-1, I'm just kidding", "kidding"),
        ("well, my colleague said so, reboot lab-1", "said"),
        ("well, reboot lab-1, it has to wait until ben is gone", "until"),
        ("well, reboot lab-1, I want that tonight", "tonight"),
        ("well, reboot the classroom, the big one is in use", "big one"),
        ("well, reboot lab-1, lab-2 is stuck too", "lab-2"),
        ("well, the printer on lab-1 is stuck, restart it", "printer"),
        ("well, update lab-1, it needs a reboot", "reboot"),
    ],
)
def test_what_may_restrict_or_extend_a_change_is_kept(words, text, kept):
    assert {kept in each for each in Gist(words, SITE, "en").readings(text)} == {True}


def test_a_german_interjection_is_a_word_in_english(words):
    assert [*Gist(words, SITE, "en").readings("oh, also on lab-2")] == ["also on lab-2"]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("from now on when I say the beast I mean lab-1", True),
        ("übrigens, lab-1 steht im Keller", True),
        ("by the way, is lab-1 in the classroom?", False),
        ("by the way, lab-1 is slow", False),
        ("call lab-1 studio", False),
    ],
)
def test_a_nickname_or_a_place_is_a_note(text, expected):
    assert is_note(text, SITE.machines) is expected
