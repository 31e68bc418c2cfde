"""Lengths, moments and periods as people say them. Model-written and model-labelled."""

from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from fleet.base.times.clocks import Hours
from fleet.base.times.doubts import ANSWER, TimeMissing
from fleet.base.times.periods import fits, read_day, read_period
from fleet.base.times.placing import read_time
from fleet.base.times.reading import read, read_length
from fleet.base.times.rules import Rule
from fleet.base.times.wording import describe_rule
from standalone.base.errors import InvalidRequest

BERLIN = ZoneInfo("Europe/Berlin")
NOW = datetime(2027, 1, 4, 14, 0, tzinfo=BERLIN)  # a Monday
MOMENTS = {
    "01-04 14:00:20": "twenty second | 20 secs",
    "01-04 14:00:45": "45 seconds | in fünfundvierzig Sekunden",
    "01-04 14:01:30": "in 90 seconds | a minute and a half | 1,5 Minuten | 1 minute 30",
    "01-04 14:10": "in ten minutes | 10 min | in zehn Minuten | 10 minutes from now | a 10-minute",
    "01-04 14:15": "a quarter of an hour | in einer Viertelstunde | ne Viertelstunde",
    "01-04 14:25": "in twenty-five minutes | twenty five minutes | in fünfundzwanzig Minuten",
    "01-04 14:30": """in half an hour | eine halbe Stunde | half past two | halb drei | two thirty
        1/2 hour | a 1/2 hour | a half hour | ½ hour | for 30 minutes""",
    "01-04 14:45": "three quarters of an hour | in einer Dreiviertelstunde | dreiviertel drei",
    "01-04 15:15": "um Viertel nach drei | at quarter past three | an hour and a quarter",
    "01-04 15:20": "in 1 hour and 20 minutes | 1h 20m | eine Stunde und zwanzig Minuten",
    "01-04 15:30": """in an hour and a half | in anderthalb Stunden | 1.5 hours | 1h30 | 1½ hours
        eineinhalb Stunden | 1 1/2 hours | one and a half hours""",
    "01-04 16:00": "a hundred and twenty minutes | hundertzwanzig Minuten | in two hours' time",
    "01-04 16:30": "two and a half hours | in zweieinhalb Stunden",
    "01-04 17:00": "at five | 5 | five o'clock | um fünf | 5pm | 17 Uhr | today at five | um 17h",
    "01-04 17:30": "530 pm | at 1730 | at about 5:30 sharp | um halb sechs abends",
    "01-04 18:30": "18:30 Uhr | um 18.30 Uhr | um achtzehn Uhr dreißig | half six",
    "01-04 19:05": "at seven oh five | um 19 Uhr 5",
    "01-04 19:25": "um fünf vor halb acht",
    "01-04 19:30": """heute Abend um halb acht | 30 minutes before 8pm | half an hour before at 8pm
        eine halbe Stunde vor 20 Uhr""",
    "01-04 20:00": "tonight at eight | at 8 in the evening",
    "01-04 22:00": """at 3pm Chicago time | 4 pm EST | um 16 Uhr New Yorker Zeit | 21:00 UTC
        at 1 pm Pacific time | 23:00 UTC+2""",
    "01-04 23:50": "ten to midnight",
    "01-05 00:00": "at midnight | um Mitternacht | um 12 Uhr abends | at twelve",
    "01-05 01:00": "tonight at 1 | heute Nacht um eins | tonight at 1 am",
    "01-05 05:00": "at 05:00 | 5 am | um fünf Uhr früh",
    "01-05 07:30": """half past seven tomorrow | tomorrow at 7.30 a.m. | morgen früh um halb acht
        seven thirty am""",
    "01-05 11:45": "quarter to noon | at quarter to twelve in the morning | a quarter to 12 pm",
    "01-05 12:30": "morgen mittag um halb eins",
    "01-05 16:00": "tomorrow at four",
    "01-06 15:00": "übermorgen um 15 Uhr | uebermorgen um drei | in two days at 3 pm",
    "01-08 08:45": "on Friday at quarter to nine",
    "01-08 09:30": "am Freitag um 9 Uhr 30 | Freitagmorgen um halb zehn | this Friday, 9:30",
    "01-08 20:00": "Freitagabend um acht",
    "01-09 00:00": "Friday at midnight",
    "01-11 09:00": "Monday at 9",
    "01-11 16:00": "next Monday at 4",
    "01-12 09:00": """next week on Tuesday at 9 | nächste Woche Dienstag um 9
        a week from tomorrow at 9 | morgen in einer Woche um 9""",
    "01-18 09:00": "übernächsten Montag um 9 | the Monday after next at 9 | in 2 weeks at 9",
    "01-20 10:00": "am 20. Januar um 10 Uhr | am 20.1. um 10 | on the 20th at 10 | am 20. um zehn",
    "01-20 12:00": """on January 20th at noon | the twentieth of January at 12 | 2027-01-20T12:00
        Wednesday the 20th at noon | on 1/20 at noon""",
    "01-29 09:00": "on the last Friday of the month at 9",
    "01-31 09:00": "at the end of the month at 9 | am Monatsende um 9",
    "03-01 09:00": "two days before 3 March at 9 | zwei Tage vor dem 3. März um 9",
    "03-02 09:00": "the second of March at 9 | am zweiten März um neun",
    "07-04 14:00": "in 6 months | in einem halben Jahr",
    "08-04 13:00": "am vierten achten um dreizehn Uhr",
    "12-24 09:00": "on Christmas Eve at 9 | the day before Christmas at 9",
    "2031-03-03 09:00": "on 3 March 2031 at 9 | March 3rd, 2031 at 9am | am 3.3.2031 um 9",
    "2037-01-04 14:00": "in ten years | in 10 Jahren",
}
RULES = {
    "Monday to Friday at 06:45": """every weekday at 6:45 | werktags um 6:45 Uhr | 45 6 * * 1-5
        Mon-Fri at 6:45 | every day except weekends at 6:45 | von Montag bis Freitag um 6:45""",
    "every Tuesday at 07:30": """jeden Dienstag um halb acht | Tuesdays at half past seven
        weekly on Tuesday at 7:30am | every week on Tuesday at 07:30
        once a week on Tuesday 7:30""",
    "every Monday and Thursday at 19:00": """every Monday and Thursday at 7 pm
        twice a week on Monday and Thursday at 7pm | montags und donnerstags um 19 Uhr""",
    "every Saturday at 00:00": "every Friday at midnight",
    "every Saturday and Sunday at 09:00": "at 9 on weekends | jedes Wochenende um 9",
    "every Monday, Tuesday, Wednesday, Thursday, Friday and Saturday at 06:30": """
        every day but Sunday at 6:30 | daily at 6:30, but not on Sundays
        täglich außer sonntags um halb sieben""",
    "every day at 08:00": "every morning at eight | täglich um 8 | at 8 every day",
    "every day at 19:30": "every day 30 minutes before 8pm",
    "every day at 07:00 and 18:30": """every day at 7am and at 6:30pm | twice a day at 7 and 6:30
        zweimal täglich, morgens um 7 und abends um halb sieben""",
    "every day at 08:00, 12:00 and 18:00": "three times a day at 8, 12 and 6",
    "every 2 days at 09:00, from 5 January 2027": "every other day at 9 | jeden zweiten Tag um 9",
    "every 2 weeks on Tuesday at 07:00, from 5 January 2027": """every other Tuesday at 7
        jeden zweiten Dienstag um 7 | alle 14 Tage dienstags um 7
        fortnightly from tomorrow at 7""",
    "every 2 weeks on Tuesday at 07:00, from 12 January 2027": """
        every other Tuesday at 7 starting next week""",
    "every month on the 1st at 09:00": """on the first of every month at 9
        jeden Monat am 1. um 9 Uhr | jeden Ersten um 9""",
    "every month on the 1st and 15th at 09:00": "monthly on the 1st and the 15th at 9",
    "every month on the last day at 09:00": "on the last day of every month at 9 | 0 9 l * *",
    "every month on the last Friday at 09:00": """the last Friday of every month at 9
        jeden letzten Freitag im Monat um 9 | am letzten Freitag jedes Monats um 9""",
    "every month on the 2nd Tuesday at 09:00": "every second Tuesday of the month at 9",
    "every year on 3 March at 09:00": "every year on 3 March at 9 | jeden 3. März um 9",
    "every year on 3 March at 09:00, 2 days in advance": "2 days before every 3 March at 9",
    "every year on the 2nd Sunday in May at 09:00": "every year on the second Sunday in May at 9",
    "every hour, from 4 January 2027 at 15:00": "every hour | stündlich",
    "every 8 hours, from 4 January 2027 at 22:00, until 9 January 2027 at 14:00": """
        every 8 hours for 5 days | alle 8 Stunden, 5 Tage lang | every 8 hours, 15 times""",
    "every 2 hours, from 4 January 2027 at 16:00, until 4 January 2027 at 18:00": """
        every 2 hours until 6""",
    "every day every 2 hours from 09:00 to 17:00": """every two hours between 9 and 5
        alle 2 Stunden von 9 bis 17 Uhr""",
    "every day at 08:00, until 8 January 2027": """every day at 8 until Friday
        daily at 8 for 4 days
        every day until Friday at 8 | täglich um 8 bis zum 8. Januar""",
    "every day at 08:00, until 28 February 2027": """every day at 8 until March
        daily at 8 until the end of February""",
    "every day at 08:00, from 11 January 2027, until 17 January 2027": "every day next week at 8",
    "every Monday at 09:00, except in August and on 18 January 2027": """
        Mondays at 9 except in August and on Monday, 18 January""",
    "every Monday at 09:00 Chicago time": "every Monday at 9am Chicago time",
}
REFUSED = """
    later | in a bit | at 25 | 7:75 | at 5 or 6 | 30 February at 9 | Monday the 5th at 9
    yesterday at 9 | today at 9 am | in 0 minutes | in 2 minutes 3 minutes | 5 am pm
    at 15:00 in the morning | um 8 Uhr und um 20 Uhr | Monday and Tuesday at 9 | in -5 minutes
    every year on 30 February at 9 | in 999999 weeks | at 3pm Narnia time | at 3pm Australia time
    every third Thursday at 9 | every day at 8 except Sunday at 10 | at 8 until Friday
    at 6 and again ten minutes later | tomorrow and in two days
    Mondays at 7 and Fridays at 9 | at 7 on weekdays and at 9 on weekends
    every day at 7 and at 9 on Sundays | 5-10 minutes | at the end at 9
    every Monday but Monday at 9 | every day at 8 until yesterday | on 3/4 at 9 | viertel zehn
    every day at 8 and 6 in the evening | every Easter at 9 | in 1.5 months
    every 7 days but Friday at 9"""


def texts(table: str) -> list[str]:
    return [text.strip() for text in table.strip().replace("\n", "|").split("|")]


def shown(text: str, now: datetime = NOW, **options) -> str:
    try:
        when = read_time(text, now, **options)
    except InvalidRequest as error:
        return error.detail
    if isinstance(when, Rule):
        return describe_rule(when, now, "en")
    return f"{when:%F %T}".removesuffix(":00").removeprefix("2027-")


@pytest.mark.parametrize("meant", MOMENTS | RULES)
def test_a_time_is_read_as_it_is_meant(meant: str) -> None:
    said = texts((MOMENTS | RULES)[meant])
    # If Muster asks about the hour, the morning is meant.
    answered = {text: f"{text}{ANSWER}#1" if read(text) else text for text in said}
    assert dict.fromkeys(said, meant) == {text: shown(answered[text]) for text in said}


@pytest.mark.parametrize("text", texts(REFUSED))
def test_what_is_unclear_or_impossible_is_refused(text: str) -> None:
    with pytest.raises(InvalidRequest) as refusal:
        read_time(text, NOW)
    assert not isinstance(refusal.value, TimeMissing)


@pytest.mark.parametrize(
    ("question", "table"),
    [
        ("what time", "tomorrow | tonight | morgen früh | every Monday | 3 March | twice a day"),
        ("what time", "twice a day at 8 | 10 minutes before | every morning and evening at 8"),
        ("which day", "next week at 9 | every week at 9 | monthly at 9 | am Wochenende um 9"),
    ],
)
def test_what_is_missing_is_asked_for(question: str, table: str) -> None:
    for text in texts(table):
        with pytest.raises(TimeMissing, match=question):
            read_time(text, NOW)


@pytest.mark.parametrize(
    ("text", "meant"),
    [
        ("tomorrow at 5", "01-05 05:00"),
        ("at 5", "01-05 05:00"),
        ("um halb sechs", "01-05 05:30"),
        ("at 5 pm", "01-04 17:00"),
        ("today at 5", "01-04 17:00"),
        ("tomorrow at 12:30", "01-05 12:30"),
        ("weekdays at 5", "Monday to Friday at 05:00"),
    ],
)
def test_an_alarm_means_the_morning(text: str, meant: str) -> None:
    assert meant == shown(text, hours=Hours.MORNING)


@pytest.mark.parametrize(
    ("old", "text", "meant"),
    [
        ("Friday at 5 pm", "6", "01-08 18:00"),
        ("Friday at 7 am", "half past five", "01-08 05:30"),
        ("Friday at 5 pm", "Saturday", "01-09 17:00"),
        ("Friday at 5 pm", "an hour later", "01-08 18:00"),
        ("Friday at 5 pm", "10 Minuten früher", "01-08 16:50"),
        ("Friday at 5 pm", "two days before that", "01-06 17:00"),
        ("Friday at 5 pm", "in 5 minutes", "01-04 14:05"),
        ("every Tuesday at 7 pm", "at eight", "every Tuesday at 20:00"),
        ("every Tuesday at 7 pm", "every Friday", "every Friday at 19:00"),
        ("daily at 1 pm for 3 days", "at 3", "every day at 15:00, until 7 January 2027"),
        ("daily at 8 am", "except at the weekend", "Monday to Friday at 08:00"),
        ("daily at 8 am", "until Friday", "every day at 08:00, until 8 January 2027"),
    ],
)
def test_a_change_keeps_what_it_does_not_name(old: str, text: str, meant: str) -> None:
    assert meant == shown(text, old=read_time(old, NOW))


def test_a_timers_value_is_a_length() -> None:
    seconds = {"5:00": 300, "1:30": 90, "1:30 h": 5400, "1:30:00": 5400, "8": 480, "acht": 480}
    assert seconds == {text: read_length(text, "minutes").total_seconds() for text in seconds}
    assert [None] * 3 == [read_length(text) for text in ("8", "at 5:00", "tomorrow")]


def test_a_day_alone_may_be_at_any_distance() -> None:
    today = NOW.date()
    assert date(1990, 3, 3) == read_day("the 3rd of March 1990", today)
    assert date(2027, 12, 24) == read_day("24.12", today)
    assert date(2026, 12, 24) == read_day("December 24th", today, past=True)
    assert date(2027, 1, 1) == read_day("last Friday", today)
    assert date(2026, 12, 25) == read_day("vor 10 Tagen", today)
    assert date(2028, 4, 16) == read_day("Easter next year", today)


@pytest.mark.parametrize(
    ("table", "start", "end"),
    [
        ("today | on Monday | heute", "01-04 00", "01-05 00"),
        ("tomorrow morning | morgen früh", "01-05 00", "01-05 12"),
        ("tonight", "01-04 17", "01-05 06"),
        ("this week | diese Woche | for the week", "01-04 00", "01-11 00"),
        ("next week | in der nächsten Woche", "01-11 00", "01-18 00"),
        ("the weekend | this weekend | am Wochenende", "01-09 00", "01-11 00"),
        ("the next 3 days | in den nächsten drei Tagen", "01-04 14", "01-07 14"),
        ("next month | in February | im Februar", "02-01 00", "03-01 00"),
        ("from Tuesday to Thursday | between tomorrow and the 7th", "01-05 00", "01-08 00"),
    ],
)
def test_a_period_has_a_start_and_an_end(table: str, start: str, end: str) -> None:
    for text in texts(table):
        assert [start, end] == [f"{each:%m-%d %H}" for each in read_period(text, NOW) or ()], text


def test_words_match_a_ring_only_if_they_describe_its_time() -> None:
    ring = datetime(2027, 1, 7, 16, 0, tzinfo=BERLIN)
    fitting = texts("Thursday at 4pm | at four | on Thursdays | this week | Thursday afternoon")
    others = texts("Thursday at 4am | at five | tomorrow | next week | Thursday morning | 4 hours")
    assert fitting == [text for text in fitting + others if fits(text, ring, NOW)]


def test_a_delay_is_real_time_but_days_keep_the_time_of_day() -> None:
    eve = datetime(2027, 3, 27, 23, 0, tzinfo=BERLIN)
    assert "03-28 04:00" == shown("in 4 hours", eve)
    assert "03-29 00:00" == shown("in 24 hours", eve)
    assert "03-28 23:00" == shown("in one day", eve)
    repeated = datetime(2027, 10, 31, 2, 50, tzinfo=BERLIN)
    later = read_time("in 20 minutes", repeated).astimezone(UTC)
    assert timedelta(minutes=20) == later - repeated.astimezone(UTC)
