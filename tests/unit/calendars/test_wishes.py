"""Wishes to add an event. The sentences are model-written."""

import pytest

from agent_app.tools.agenda.wishes import event_to_add, parted
from fleet.base.times.reading import read


@pytest.mark.parametrize(
    ("text", "language", "expected"),
    [
        ("add lunch with Sam to my calendar on Friday at noon", "en", "lunch with Sam"),
        ("Can you put the fair in our family calendar for tomorrow at 3 pm?", "en", "the fair"),
        ("schedule a meeting with Tom tomorrow at 3", "en", "meeting with Tom"),
        ("Trag Friseur für morgen um 15 Uhr in den Kalender ein", "de", "Friseur"),
        ("Mach einen Termin für Freitag 10 Uhr beim Arzt", "de", "Termin beim Arzt"),
        ("Kannst du Kino am Samstag um 20 Uhr in den Kalender eintragen?", "de", "Kino"),
        ("Trag bitte Kino am Samstag um 20 Uhr ein", "de", "Kino"),
    ],
)
def test_an_event_is_parted_from_its_time(text: str, language: str, expected: str) -> None:
    name, when = parted(event_to_add(text, language), language)
    assert (expected, True, True) == (name, read(when).has_day, read(when).has_clock)


@pytest.mark.parametrize(
    "text",
    [
        "What did I put in my calendar for tomorrow?",
        "add a calendar to the shopping list",
        "Mach den Kalender auf",
        "Habe ich morgen einen Termin?",
        "schedule for tomorrow",
        "Trag Milch ein",
    ],
)
def test_other_sentences_add_nothing(text: str) -> None:
    assert event_to_add(text, "") is None
