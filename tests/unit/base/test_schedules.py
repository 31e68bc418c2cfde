"""Times as people write them."""

from datetime import datetime
from zoneinfo import ZoneInfo

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from fleet.base.schedules import describe_when, dump_when, load_when, next_run, parse_when
from standalone.base.errors import InvalidRequest

# A Friday. Daylight saving begins on Sunday at 02:00.
NOW = datetime(2027, 3, 26, 14, tzinfo=ZoneInfo("Europe/Berlin"))
TIMES = {
    "2027-03-27T03:00:00+01:00": [
        "tonight at 3",
        "03:00",
        "Tomorrow at 3 a.m.",
        "heute Nacht um drei",
        "morgen um 3 Uhr nachts",
        "2027-03-27 03:00",
        "2027-03-27T02:00Z",
        "on 2027-03-27 at 3",
        "but tomorrow at 3",
        "on 27 March at 2:00 UTC",
    ],
    "2027-03-26T21:30:00+01:00": ["tonight at 9:30", "9.30pm", "heute Abend um halb zehn"],
    "2027-03-27T00:00:00+01:00": ["at midnight", "tonight at 12", "12 am", "um Mitternacht"],
    "2027-03-27T12:00:00+01:00": ["at noon", "12 pm", "morgen Mittag um 12"],
    "2027-03-26T14:30:00+01:00": ["in half an hour", "in 30 min", "um 14 Uhr 30"],
    "2027-03-28T03:30:00+02:00": ["on Sunday at 2:30", "tomorrow night at 3:30"],
    "2027-03-28T15:00:00+02:00": ["in 48 hours"],
    "2027-04-02T08:00:00+02:00": ["on Friday at 8 o'clock"],
    "0 18 * * 1,2,3,4,5": ["at 18:00 on weekdays", "every weekday at 6 pm", "werktags um 18 Uhr"],
    "0 7 * * *": ["daily at 7", "jeden Morgen um 7", "0  7 * * *"],
    "0 3 * * 0": ["weekly on Sunday at 3am", "every week on Sunday at 03:00", "sonntags um 3"],
    "0 3 * * 1,2,3,4,5,6": ["every day but Sunday at 3", "täglich außer sonntags um 3"],
    "0 3 1 * *": ["on the first of every month at 3", "monatlich am 1. um 3"],
    "0 3 * * 1#1": ["every first Monday of the month at 3"],
    "0 10,22 * * *": ["every day at 10 and 22"],
    "0 * * * *": ["hourly", "jede Stunde"],
    "0 0,6,12,18 * * *": ["every 6 hours"],
    "0 4 * * 1,0": ["every Monday and Sunday at 4", "sonntags und montags um 4"],
}


@pytest.mark.parametrize(("exact", "text"), [(k, text) for k in TIMES for text in TIMES[k]])
def test_a_time_is_read_in_the_zone_of_the_site(exact, text):
    assert exact == dump_when(parse_when(text, NOW))


@pytest.mark.parametrize(
    ("error", "texts"),
    [
        ("not an exact time", ["", "tonight", "at 25", "before 3", "not at 3", "at 3 and 4"]),
        ("not an exact time", ["0 3 31 2 *", "at 10 and 22", "5 minutes", "weekly at 3"]),
        ("not an exact time", ["every day Sunday at 3", "but not on Sunday at 3"]),
        ("cannot repeat", ["every other day at 3", "the last Friday of every month at 3"]),
        ("cannot repeat", ["daily at 3 until May", "daily at 3 from May", "daily at 3 UTC"]),
        ("cannot repeat", ["every 5 hours", "daily at 3:00 and 4:30"]),
        ("has passed", ["today at 9", "2020-01-01 03:00", "in 0 minutes"]),
        ("more than a year", ["2072-01-01 03:00"]),
        ("more than once an hour", ["* 18 * * *", "every 10 minutes"]),
        ("Prefect would not run", ["0 4 */2 * 1", "0 4 * * 5l", "0 4-4 * * *", "0 4 * * 1/2"]),
        ("Prefect would not run", ["0 4 1 * 1#2", "0 4 * * 1#2,3", "0 * * 3-3 *"]),
    ],
)
def test_a_doubtful_time_is_refused(error, texts):
    for text in texts:
        with pytest.raises(InvalidRequest, match=error):
            parse_when(text, NOW)


def test_a_time_is_described_in_the_language():
    assert "every Monday and Sunday at 04:00" == describe_when("0 4 * * 1,0", "en")
    assert "am Freitag, 26. März 2027 um 14:00" == describe_when(NOW, "de")


WORDS = sorted({word for texts in TIMES.values() for text in texts for word in text.split()})


@settings(derandomize=True, deadline=None, max_examples=300)
@given(st.lists(st.sampled_from(WORDS) | st.text(max_size=3), max_size=5).map(" ".join))
def test_any_text_is_refused_or_gives_a_future_time_that_reads_back(text):
    try:
        when = parse_when(text, NOW)
    except InvalidRequest:
        return
    assert next_run(when, NOW) > NOW
    assert when == load_when(dump_when(when)) == parse_when(dump_when(when), NOW)


@pytest.mark.parametrize(
    ("cron", "english", "german"),
    [
        ("0 18 * * 1-5", "Monday to Friday at 18:00", "montags bis freitags um 18:00"),
        ("5 4 * * 6-7", "every Saturday and Sunday at 04:05", "jeden Samstag und Sonntag um 04:05"),
        ("0 4 * * sun", "every Sunday at 04:00", "jeden Sonntag um 04:00"),
        ("0 6,18 * * *", "every day at 06:00 and 18:00", "täglich um 06:00 und 18:00"),
        ("0 3 1 * *", "every month on the 1st at 03:00", "jeden Monat am 1. um 03:00"),
        (
            "0 3 * * 1#2",
            "every month on the 2nd Monday at 03:00",
            "jeden Monat am 2. Montag um 03:00",
        ),
        ("17 * * * *", "every hour at minute 17", "stündlich zur Minute 17"),
        ("0 */6 * * *", "every 6 hours at minute 0", "alle 6 Stunden zur Minute 0"),
    ],
)
def test_common_cron_expressions_are_words(cron: str, english: str, german: str) -> None:
    assert [english, german] == [describe_when(cron, code) for code in ("en", "de")]


@pytest.mark.parametrize("cron", ["0 */5 * * *", "0 3 1 * 1", "0 4-4 * * *", "0 4 * * 1/2"])
def test_words_never_simplify_a_cron_expression(cron: str) -> None:
    assert cron in describe_when(cron, "en")
