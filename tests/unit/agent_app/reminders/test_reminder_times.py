"""The times of timers and reminders. The phrases are model-written and model-labelled."""

import random
from contextlib import suppress
from datetime import UTC, date, datetime, timedelta
from zoneinfo import ZoneInfo

import pytest

from agent_app.intents.normalize import number_words
from agent_app.reminders.phrases import vocabulary
from agent_app.reminders.reminder import moment
from agent_app.reminders.times import TimeMissing, next_ring, read_day, read_time
from fleet.base.durations import exact_duration
from fleet.base.schedules import When, parse_when
from standalone.base.errors import InvalidRequest

BERLIN = ZoneInfo("Europe/Berlin")
NOW = datetime(2027, 1, 4, 14, 0, tzinfo=BERLIN)  # a Monday
MEANT = {
    "01-04 14:00:45": "45 seconds | in fünfundvierzig Sekunden",
    "01-04 14:01:30": "in 90 seconds | a minute and a half | 1,5 Minuten",
    "01-04 14:10": "in ten minutes | 10 min | in zehn Minuten | 10 minutes from now | a 10-minute",
    "01-04 14:15": "a quarter of an hour | in einer Viertelstunde",
    "01-04 14:25": "in twenty-five minutes | twenty five minutes | in fünfundzwanzig Minuten",
    "01-04 14:30": "in half an hour | eine halbe Stunde | half past two | halb drei | two thirty",
    "01-04 14:45": "three quarters of an hour | in einer Dreiviertelstunde | dreiviertel drei",
    "01-04 15:15": "um Viertel nach drei | at quarter past three",
    "01-04 15:20": "in 1 hour and 20 minutes | 1h 20m | eine Stunde und zwanzig Minuten",
    "01-04 15:30": "in an hour and a half | in anderthalb Stunden | 1.5 hours | eineinhalb Stunden",
    "01-04 16:00": "a hundred and twenty minutes",
    "01-04 16:30": "two and a half hours | in zweieinhalb Stunden",
    "01-04 17:00": "at five | 5 | five o'clock | um fünf | 5pm | 17 Uhr | today at five",
    "01-04 18:30": "18:30 Uhr | um 18.30 Uhr | um achtzehn Uhr dreißig | half six",
    "01-04 19:05": "at seven oh five | um 19 Uhr 5",
    "01-04 19:25": "um fünf vor halb acht",
    "01-04 19:30": "heute Abend um halb acht",
    "01-04 20:00": "tonight at eight | at 8 in the evening",
    "01-04 23:50": "ten to midnight",
    "01-05 00:00": "at midnight | um Mitternacht | um 12 Uhr abends | at twelve",
    "01-05 01:00": "tonight at 1 | heute Nacht um eins | tonight at 1 am",
    "01-05 05:00": "at 05:00 | 5 am | um fünf Uhr früh",
    "01-05 07:30": "half past seven tomorrow | tomorrow at 7.30 a.m. | morgen früh um halb acht",
    "01-05 11:45": "quarter to noon | at quarter to twelve in the morning",
    "01-05 12:30": "morgen mittag um halb eins",
    "01-05 17:00": "tomorrow at five",
    "01-06 15:00": "übermorgen um 15 Uhr | uebermorgen um drei | in two days at 3 pm",
    "01-08 08:45": "on Friday at quarter to nine",
    "01-08 09:30": "am Freitag um 9 Uhr 30",
    "01-08 20:00": "Freitagabend um acht",
    "01-09 00:00": "Friday at midnight",
    "01-11 09:00": "Monday at 9",
    "01-11 16:00": "next Monday at 4",
    "01-12 09:00": "next week on Tuesday at 9 | nächste Woche Dienstag um 9",
    "01-20 10:00": "am 20. Januar um 10 Uhr | am 20.1. um 10 | on the 20th at 10 | am 20. um zehn",
    "01-20 12:00": "on January 20th at noon | the twentieth of January at 12 | 2027-01-20T12:00",
    "03-02 09:00": "the second of March at 9 | am zweiten März um neun",
    "45 6 * * 1,2,3,4,5": "every weekday at 6:45 | werktags um 6:45 Uhr | 45 6 * * 1,2,3,4,5",
    "30 7 * * 2": "jeden Dienstag um halb acht | Tuesdays at half past seven",
    "0 19 * * 1,4": "every Monday and Thursday at 7 pm",
    "0 0 * * 6": "every Friday at midnight",
    "0 8 * * *": "every morning at eight | täglich um 8",
    "0 9 1 * *": "on the first of every month at 9 | jeden Monat am 1. um 9 Uhr",
    "0 9 3 3 *": "every year on 3 March at 9",
    "0 * * * *": "every hour | stündlich",
    "0 2,8,14,20 * * *": "every six hours | alle 6 Stunden",
}
REFUSED = """
    later | in a bit | at 25 | 7:75 | at 5 or 6 | every other Tuesday at 7 | every 10 minutes
    every 5 hours | 30 February at 9 | Monday the 5th at 9 | yesterday at 9 | today at 9 am
    in 0 minutes | in 2 minutes 3 minutes | in 400 days | at 15:00 in the morning | 5 am pm
    next week at 9 | every week at 9 | at 5 pm EST | jeden zweiten Dienstag um 8 | * * * * *
    every day at 8 and 20 | um 8 Uhr und um 20 Uhr
    Monday and Tuesday at 9 | in -5 minutes | every year on 30 February at 9 | in 999999 weeks"""


def shown(when: When) -> str:
    return when if isinstance(when, str) else f"{when:%m-%d %T}".removesuffix(":00")


@pytest.mark.parametrize("meant", MEANT)
def test_a_time_is_read_as_it_is_meant(meant: str) -> None:
    texts = MEANT[meant].split(" | ")
    assert dict.fromkeys(texts, meant) == {text: shown(read_time(text, NOW)) for text in texts}


@pytest.mark.parametrize("text", [*map(str.strip, REFUSED.strip().replace("\n", "|").split("|"))])
def test_what_is_unclear_or_impossible_is_refused(text: str) -> None:
    with pytest.raises(InvalidRequest) as refusal:
        read_time(text, NOW)
    assert not isinstance(refusal.value, TimeMissing)


@pytest.mark.parametrize("text", ["tomorrow", "tonight", "morgen früh", "every Monday", "3 March"])
def test_a_day_gets_no_invented_time(text: str) -> None:
    with pytest.raises(TimeMissing):
        read_time(text, NOW)


@pytest.mark.parametrize(
    ("old", "text", "meant"),
    [
        ("Friday at 5 pm", "6", "01-08 18:00"),
        ("Friday at 7 am", "half past five", "01-08 05:30"),
        ("Friday at 5 pm", "Saturday", "01-09 17:00"),
        ("Friday at 5 pm", "an hour later", "01-08 18:00"),
        ("Friday at 5 pm", "in 5 minutes", "01-04 14:05"),
        ("every Tuesday at 7 pm", "at eight", "0 20 * * 2"),
        ("every Tuesday at 7 pm", "every Friday", "0 19 * * 5"),
    ],
)
def test_a_change_keeps_what_it_does_not_name(old: str, text: str, meant: str) -> None:
    assert meant == shown(read_time(text, NOW, read_time(old, NOW)))


def test_operations_are_scheduled_as_strictly_as_before() -> None:
    assert "01-05 05:00" == shown(parse_when("at five", NOW))
    for text in "5 minutes", "half past seven", "on January 20th at noon":
        with pytest.raises(InvalidRequest):
            parse_when(text, NOW)


def test_a_day_alone_may_be_at_any_distance() -> None:
    today = NOW.date()
    assert date(1990, 3, 3) == read_day("the 3rd of March 1990", today)
    assert date(2027, 12, 24) == read_day("24.12.", today)
    assert date(2026, 12, 24) == read_day("December 24th", today, past=True)


def test_a_delay_is_real_time_but_days_keep_the_time_of_day() -> None:
    eve = datetime(2027, 3, 27, 23, 0, tzinfo=BERLIN)
    assert "03-28 04:00" == shown(read_time("in 4 hours", eve))
    assert "03-28 23:00" == shown(read_time("in one day", eve))
    repeated = datetime(2027, 10, 31, 2, 50, tzinfo=BERLIN)
    assert repeated.astimezone(UTC) + timedelta(minutes=20) == next_ring(
        read_time("in 20 minutes", repeated), repeated
    )


def random_now(chance: random.Random) -> datetime:
    """Often near a change of daylight saving time."""
    zone = ZoneInfo(chance.choice(["Europe/Berlin", "America/New_York", "Australia/Lord_Howe"]))
    day = chance.choice([(3, 13), (3, 27), (4, 3), (10, 2), (10, 30), (11, 6), (6, 1), (12, 31)])
    start = datetime(2027, *day, tzinfo=UTC)
    return (start + timedelta(minutes=chance.randrange(3000))).astimezone(zone)


@pytest.mark.parametrize("language", ["en", "de"])
def test_what_is_read_back_or_spoken_reads_as_the_same_time(language: str) -> None:
    chance = random.Random(1)
    spoken = {digits: " ".join(words) for words, digits in number_words(language).items()}
    for _ in range(200):
        now, length = random_now(chance), timedelta(seconds=chance.randrange(1, 86_400))
        said = " ".join(
            spoken.get(word, word)
            for word in exact_duration(length.total_seconds(), language).split()
        )
        assert now.astimezone(UTC) + length == next_ring(read_time(said, now), now), said
        at = now.astimezone(UTC) + timedelta(minutes=chance.randrange(200, 500_000))
        said = moment(at, now, language)
        # A confirmation shows 24 hours, so its "11:00" is never the evening.
        assert said == moment(next_ring(read_time(said, now), now), now, language), now


@pytest.mark.parametrize("language", ["en", "de"])
def test_any_words_give_a_future_time_or_a_refusal(language: str) -> None:
    chance, understood = random.Random(2), 0
    known = {tokens: words for words, tokens in vocabulary(language).items() if "th" not in tokens}
    words = [word for tokens, word in known.items() if not tokens[:1].isdigit()]
    numbers = ["0", "5", "12", "24", "7:30", "31.", "29.2.", "1.5", "99", "2027"]
    for _ in range(3000):
        now = random_now(chance)
        parts = [*chance.sample(words, chance.randrange(4)), chance.choice(numbers)]
        text, old = " ".join(chance.sample(parts, len(parts))), chance.choice([None, "0 7 * * 1"])
        with suppress(InvalidRequest):
            first = next_ring(read_time(text, now, old), now)
            assert timedelta(0) < first - now <= timedelta(days=367), (text, now)
            understood += 1
    assert understood > 300
