"""Conversions and dates, from the sentence to the answer, without a model."""

from datetime import date

import pytest

from agent_app.tools import dates, units
from agent_app.voice.spoken_text import for_speech
from fleet.base.messages import LANGUAGES
from tests.support.agent_matcher import MATCHER

TODAY = date(2027, 1, 4)
TOOLS = {"count_days": dates.count, "add_to_date": dates.shift}


def answer(text: str) -> str | None:
    found = MATCHER.match(text, machines=["lab-1"])
    if found is None or found.tool not in {"convert_units", *TOOLS}:
        return None
    if found.tool == "convert_units":
        return units.convert(**found.arguments, language=found.language)
    return TOOLS[found.tool](found.arguments, TODAY, found.language)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("and 350 fahrenheit in celsius?", "350 °F ≈ 176.7 °C"),
        ("what is -40°F in C", "-40 °F = -40 °C"),
        ("minus five degrees in fahrenheit", "-5 °C = 23 °F"),
        ("32 f to c", "32 °F = 0 °C"),
        ("how many ml are 3 cups", "3 US cups ≈ 709.8 ml"),
        ("how many ml in half a cup of milk", "0.5 US cups ≈ 118.3 ml"),
        ("three quarters of a cup in ml", "0.75 US cups ≈ 177.4 ml"),
        ("convert 1½ metric cups to ml", "1.5 metric cups = 375 ml"),
        ("how many litres is a gallon", "1 US gallon ≈ 3.785 litres"),
        ("2 UK gallons in litres", "2 imperial gallons ≈ 9.092 litres"),
        ("8 oz in ml", "8 US fluid ounces ≈ 236.6 ml"),
        ("8 oz in grams", "8 ounces ≈ 226.8 g"),
        ("5 feet 10 inches in cm", "5 feet 10 inches = 177.8 cm"),
        ("two and a half miles in km", "2.5 miles ≈ 4.023 km"),
        (".5 miles in km", "0.5 miles ≈ 0.8047 km"),
        ("1,5 miles in km", "1.5 miles ≈ 2.414 km"),
        ("1,500 m in km", "1,500 m = 1.5 km"),
        ("wie viel sind 1.500 m in km", "1.500 m = 1,5 km"),
        ("wie viel sind 5 Meilen in km", "5 Meilen ≈ 8,047 km"),
        ("wie viele ml sind 1,5 Tassen Milch?", "1,5 Tassen (je 250 ml) = 375 ml"),
        ("rechne 2,5 kg in Pfund um", "2,5 kg = 5 Pfund (je 500 g)"),
        ("how many days until 24 December", "354 days until Friday, 24 December 2027."),
        ("how many days since christmas", "10 days since Friday, 25 December 2026."),
        ("how many weeks until Easter", "11 weeks and 6 days until Sunday, 28 March 2027."),
        ("what day is 3 March", "That is Wednesday, 3 March 2027."),
        ("what day is 29 February", "That is Tuesday, 29 February 2028."),
        ("what day was 3 March", "That is Tuesday, 3 March 2026."),
        ("wie viele Tage sind es noch bis 24.12.", "Noch 354 Tage bis Freitag, 24. Dezember 2027."),
        ("wie lange noch bis Weihnachten", "Noch 354 Tage bis Freitag, 24. Dezember 2027."),
        ("welcher Tag ist der 3. März", "Das ist Mittwoch, 3. März 2027."),
    ],
)
def test_answers(text: str, expected: str) -> None:
    assert expected == answer(text)


@pytest.mark.parametrize(
    ("text", "start"),
    [
        ("what's the date in six weeks", "That is Monday, 15 February 2027,"),
        ("what is a month after 31 January", "That is Sunday, 28 February 2027,"),
        ("welches Datum war vor 10 Tagen", "Das ist Freitag, 25. Dezember 2026,"),
        ("how many days between 28 February 2028 and 1 March", "2 days from"),
        ("how old is someone born in 1990?", "Someone born in 1990 turns 37 this year, and is 36"),
        ("wie alt ist jemand, der 1990 geboren ist", "Wer 1990 geboren ist, wird dieses Jahr 37"),
        ("how old is someone born on 5 January 1990", "36 years, 11 months and 30 days"),
    ],
)
def test_dates(text: str, start: str) -> None:
    assert (answer(text) or "").startswith(start)


@pytest.mark.parametrize(
    "text",
    [
        "3 cups of flour in grams",
        "10 minutes in the oven",
        "20 pounds in euros",
        "3 meters squared in feet",
        "5-10 miles in km",
        "1/0 cups in ml",
        "how many calories are in an apple",
        "how many days until the parcel comes",
        "how long until 5 pm",
        "what day is bin day",
        "what day is 30 February",
        "what's the date in 1.5 weeks",
    ],
)
def test_what_only_looks_like_a_calculation_has_no_answer(text: str) -> None:
    assert answer(text) is None


def test_a_result_is_spoken_in_words() -> None:
    assert "3 US cups is about 709.8 millilitres." == for_speech(answer("3 cups in ml"), "en")


def test_the_year_comes_from_the_clock() -> None:
    texts = ("what year is it?", "welches Jahr haben wir")
    assert {"current_time"} == {MATCHER.match(text, machines=[]).tool for text in texts}


@pytest.mark.parametrize("language", LANGUAGES)
def test_pint_knows_every_unit(language: str) -> None:
    for unit in units._table(language):
        assert unit in units._table("en")
        assert units._registry().Quantity(1, unit).magnitude == 1
