"""A time with two readings is asked about, and the answer settles it. Model-labelled."""

from datetime import datetime
from itertools import islice
from zoneinfo import ZoneInfo

import pytest

from agent_app.reminders.questions import Question
from fleet.base.times.clocks import Hours
from fleet.base.times.placing import read_time
from fleet.base.times.rules import Rule
from fleet.base.times.wording import describe_rule
from standalone.base.errors import InvalidRequest

BERLIN = ZoneInfo("Europe/Berlin")
NOON = datetime(2027, 1, 4, 14, 0, tzinfo=BERLIN)  # a Monday
NIGHT = datetime(2027, 1, 4, 0, 20, tzinfo=BERLIN)
WHICH_DAY = "It is after midnight. Do you mean today (Monday) or tomorrow (Tuesday)?"


def talk(turns: str, now: datetime = NOON, **options) -> str:
    """The time that is set after these turns, or the question that is left."""
    words, *answers = turns.split(" / ")
    for answer in answers:
        question = Question(tool="set_reminder", arguments={"when": words}, asks="when")
        words = question.answer_in(answer)["when"]
    try:
        when = read_time(words, now, **options)
    except InvalidRequest as error:
        return error.detail.removesuffix(" Nothing is set yet.")
    return describe_rule(when, now, "en") if isinstance(when, Rule) else f"{when:%a %d %H:%M}"


@pytest.mark.parametrize(
    ("turns", "result"),
    [
        ("tomorrow at 5:30", "At 05:30 in the morning, or at 17:30 in the evening?"),
        ("Samstag um sieben", "At 07:00 in the morning, or at 19:00 in the evening?"),
        ("on 3 March at 10:59", "At 10:59 in the morning, or at 22:59 in the evening?"),
        ("every day at 8", "At 08:00 in the morning, or at 20:00 in the evening?"),
        ("daily at 7 and 9", "At 07:00 and 09:00 or 07:00 and 21:00 or 19:00 and 21:00?"),
        ("tomorrow / at nine", "At 09:00 in the morning, or at 21:00 in the evening?"),
        # Only one reading is between 05:00 and 22:59, is still to come, or keeps the order.
        ("tomorrow at 4:59", "Tue 05 16:59"),
        ("tomorrow at 11", "Tue 05 11:00"),
        ("today at 7", "Mon 04 19:00"),
        ("daily at 8 and 6", "every day at 08:00 and 18:00"),
        ("at 7", "Mon 04 19:00"),
        # Answers
        ("tomorrow at 5:30 / in the morning", "Tue 05 05:30"),
        ("at 5:30 tomorrow / pm", "Tue 05 17:30"),
        ("tomorrow at 5:30 / 17:30", "Tue 05 17:30"),
        ("tomorrow at 10:30 / 10:30", "Tue 05 10:30"),
        ("tomorrow at 7 / the second one", "Tue 05 19:00"),
        ("Samstag um sieben / abends", "Sat 09 19:00"),
        ("Samstag um sieben / um 7 Uhr früh", "Sat 09 07:00"),
        ("tomorrow / at nine / evening", "Tue 05 21:00"),
        ("Saturday at 7 / seven", "At 07:00 in the morning, or at 19:00 in the evening?"),
        ("Saturday at 7 / at 8:30", "At 08:30 in the morning, or at 20:30 in the evening?"),
        ("Saturday at 7 / at 8 pm", "Sat 09 20:00"),
        ("Saturday at 7 / Sunday evening", "Sun 10 19:00"),
        ("Saturday at 7 / Friday at 3", "Fri 08 15:00"),
        ("Tuesdays at 7 / 7 pm", "every Tuesday at 19:00"),
        ("daily at 7 and 9 / 7 am and 9 pm", "every day at 07:00 and 21:00"),
        ("hourly between 6 and 8 / in the evening", "every day at 18:00, 19:00 and 20:00"),
        ("every 8 hours from Friday at 6 / pm", "every 8 hours, from 8 January 2027 at 18:00"),
    ],
)
def test_an_hour_with_two_waking_readings_on_a_named_day_is_asked_about(turns, result) -> None:
    assert result == talk(turns)


@pytest.mark.parametrize(
    ("turns", "result"),
    [
        ("tomorrow at 3", WHICH_DAY),
        ("morgen früh um sieben", WHICH_DAY),
        ("daily at 3 from tomorrow", WHICH_DAY),
        ("tomorrow at 3 / today", "Mon 04 15:00"),
        ("tomorrow at 3 / tomorrow", "Tue 05 15:00"),
        ("tomorrow at 3 / Monday", "Mon 04 15:00"),
        ("tomorrow at 3 / the second", "Tue 05 15:00"),
        ("übermorgen um drei / Dienstag", "Tue 05 15:00"),
        ("a week from tomorrow at 3 / Monday", "Mon 11 15:00"),
        ("tomorrow at 7 / today", "At 07:00 in the morning, or at 19:00 in the evening?"),
        ("tomorrow at 7 / today / pm", "Mon 04 19:00"),
        ("tomorrow at 7 / this morning", "Mon 04 07:00"),
        ("tomorrow at 00:10", "Tue 05 00:10"),
        ("Tuesday at 3", "Tue 05 15:00"),
    ],
)
def test_tomorrow_is_asked_about_after_midnight(turns: str, result: str) -> None:
    assert result == talk(turns, NIGHT)


def test_an_alarm_is_in_the_morning_but_its_day_may_be_in_doubt() -> None:
    alarm = {"hours": Hours.MORNING}
    assert WHICH_DAY == talk("tomorrow at 7", NIGHT, **alarm)
    assert "Mon 04 07:00" == talk("tomorrow at 7 / today", NIGHT, **alarm)
    assert "Tue 05 07:00" == talk("tomorrow at 7", NIGHT.replace(hour=5), **alarm)


def test_a_change_to_tomorrow_is_asked_about_too() -> None:
    old = read_time("Friday at 3", NIGHT)
    assert WHICH_DAY == talk("tomorrow", NIGHT, old=old)
    assert "Tue 05 15:00" == talk("tomorrow / tomorrow", NIGHT, old=old)
    assert "Mon 04 15:00" == talk("tomorrow / Monday", NIGHT, old=old)


@pytest.mark.parametrize(
    ("text", "days"),
    [
        ("every month on the 31st at 3", "01-31 02-28 03-31 04-30"),
        ("jeden Monat am 30. um 15 Uhr", "01-30 02-28 03-30 04-30"),
        ("monthly on the 15th and the 29th at 3", "01-15 01-29 02-15 02-28 03-15 03-29"),
        ("every year on 29 February at 3", "02-28 02-29 02-28"),
        (
            "DTSTART:20260131T090000\nRRULE:FREQ=MONTHLY;BYMONTHDAY=31;BYHOUR=9;BYMINUTE=0",
            "01-31 02-28",
        ),
    ],
)
def test_a_day_that_a_month_lacks_is_its_last(text: str, days: str) -> None:
    rings = islice(read_time(text, NOON).rings(NOON), len(days.split()))
    assert days == " ".join(f"{local:%m-%d}" for local, _ in rings)


def test_the_31st_is_not_put_off_to_the_next_month() -> None:
    assert "Fri 30 15:00" == talk("on the 31st at 3", NOON.replace(month=4))
