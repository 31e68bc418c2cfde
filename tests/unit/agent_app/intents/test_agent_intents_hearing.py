"""The language that something is said in."""

import pytest

from tests.support.agent_matcher import MATCHER


@pytest.mark.parametrize(
    ("text", "before", "language"),
    [
        ("hello", None, "en"),
        ("Hello, what can you do?", "de", "en"),
        ("hallo", "en", "de"),
        ("was kannst du", "en", "de"),
        ("schalte lab-1 aus", "en", "de"),
        ("Müll", "en", "de"),
        ("wie gehts den maschinen", None, "de"),
        ("lab-1", None, "en"),
        ("lab-1", "de", "de"),
        ("status", "de", "de"),
        ("ok", "de", "de"),
        ("stop", "de", "de"),
        ("status", "en", "en"),
        ("", "de", "de"),
        ("", None, "en"),
        ("kubectl apply -f x", "fr", "en"),
    ],
)
def test_a_text_has_the_language_of_its_words(text: str, before: str | None, language: str) -> None:
    """Words and letters decide; where they do not, the conversation stays in its language."""
    assert language == MATCHER.language_of(text, before)
