"""Conversions and dates, from the sentence to the answer, without a model."""

from datetime import date, datetime
from zoneinfo import ZoneInfo

import pytest

from agent_app.tools import clock, dates, units
from agent_app.voice.spoken_text import for_speech
from fleet.base.messages import LANGUAGES
from tests.support.household_reader import call_in

TODAY = date(2027, 1, 4)
TOOLS = {"count_days": dates.count, "add_to_date": dates.shift}


def answer(text: str) -> str | None:
    found = call_in(text)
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
        ("how many teaspoons in a tablespoon", "1 US tablespoon = 3 US teaspoons"),
        ("how many tablespoons in a quarter cup", "0.25 US cups = 4 US tablespoons"),
        ("2 sticks of butter in grams", "2 sticks of butter ≈ 226.8 g"),
        ("wie viele Teelöffel sind ein Esslöffel", "1 Esslöffel (15 ml) = 3 Teelöffel (je 5 ml)"),
        ("wie viel ist ein achtel Liter in ml", "0,125 Liter = 125 ml"),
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
        ("what day is the 24th", "That is Sunday, 24 January 2027."),
        ("what is the date tomorrow", "That is Tuesday, 5 January 2027."),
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
        ("what is a month after 31 January", "That is Sunday, 28 February 2027"),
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


@pytest.mark.parametrize(
    ("start", "end", "days"),
    [
        ("1 January 2020", "today", 2560),
        ("1. Januar 2020", "morgen", 2561),
        ("1 January 2020", "Friday", 2564),
        ("1 January", "today", 3),
        ("Saturday", "Tuesday", 3),
        ("Christmas", "6.1", 12),
        ("heute", "zum 24", 20),
    ],
)
def test_relative_words_count_from_the_real_day(start: str, end: str, days: int) -> None:
    assert dates.count({"start": start, "end": end}, TODAY, "en").startswith(f"{days} days")


def test_a_unit_without_a_number_means_one() -> None:
    assert "1 US cup = 16 US tablespoons" == units.convert("cups", "tbsp", "en")


def told(language: str = "en", **arguments: str) -> str:
    now = datetime(2027, 1, 4, 13, 30, tzinfo=ZoneInfo("Europe/Berlin"))
    return clock.tell_time(arguments, now, language).text


@pytest.mark.parametrize(
    ("places", "time"),
    [
        (["New York", "new york city", "eastern time", "EST", "Boston, Massachusetts"], "07:30"),
        (["Japan", "Tokio", "Asia/Tokyo", "UTC+9", "Südkorea"], "21:30"),
        (["Kalifornien", "the Pacific time zone", "Portland, Oregon"], "04:30"),
        (["Wien", "der Schweiz", "Central European Time", "Germany"], "13:30"),
        (["India", "Kolkata"], "18:00"),
        (["Sao Paulo", "São Paulo"], "09:30"),
    ],
)
def test_the_clock_knows_other_places(places: list[str], time: str) -> None:
    assert dict.fromkeys(places, f"It is {time}") == {p: told(place=p)[:11] for p in places}


def test_the_clock_converts_and_says_what_it_does_not_know() -> None:
    day = "on Monday, 4 January 2027"
    assert f"15:00 here {day} is 23:00 (Tokyo time) {day}." == told(at="3 pm", place="Japan")
    assert f"15:00 (Chicago time) {day} is 22:00 here {day}." == told(at="3 pm Chicago time")
    assert "Es ist 21:30 Uhr (Ortszeit Tokio) am Montag" in told("de", place="Japan")
    assert all(city in told(place="Australia") for city in ("Perth", "Sydney"))
    assert told(place="Narnia").startswith("I do not know the time zone of “Narnia”")
    assert told(at="every day").startswith("I cannot read")


def test_a_result_is_spoken_in_words() -> None:
    assert "3 US cups is about 709.8 millilitres." == for_speech(answer("3 cups in ml"), "en")


def test_the_year_comes_from_the_clock() -> None:
    texts = ("what year is it?", "welches Jahr haben wir")
    assert {"current_time"} == {call_in(text).tool for text in texts}


@pytest.mark.parametrize("language", LANGUAGES)
def test_pint_knows_every_unit(language: str) -> None:
    for unit in units._table(language):
        assert unit in units._table("en")
        assert units._registry().Quantity(1, unit).magnitude == 1
