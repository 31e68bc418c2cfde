"""Seeded properties of the grammar and its rules, often near a change of daylight saving time."""

import random
from contextlib import suppress
from datetime import UTC, datetime, timedelta
from itertools import islice
from zoneinfo import ZoneInfo

import pytest
from cronsim import CronSim
from dateutil.rrule import rrulestr
from unicode_rbnf import RbnfEngine

from fleet.base.durations import exact_duration
from fleet.base.times.clocks import Hours
from fleet.base.times.doubts import ANSWER
from fleet.base.times.finding import find
from fleet.base.times.periods import fits, read_period
from fleet.base.times.placing import read_time
from fleet.base.times.reading import read, read_length
from fleet.base.times.rules import Rule, next_ring
from fleet.base.times.wording import describe_moment, describe_rule
from fleet.base.times.words import vocabulary
from standalone.base.errors import InvalidRequest

BERLIN = ZoneInfo("Europe/Berlin")
PIECES = (
    """every day | every 3 days | weekdays | every Friday and Sunday | every other Tuesday
    every 3 weeks on Monday and Saturday | every month on the 31st | on the last day of every month
    every 2 months on the 1st and 22nd | the last Friday of every month | every year on 29 February
    every month on the first and third Monday | the second to last Sunday of every month
    every year on the 2nd Sunday in May""",
    """at 2:30 am | at 11:15 | at midnight | at 7am and 6:30pm | at 12 am and 12 pm
    every 2 hours from 8 to 20""",
    "| | | Chicago time | UTC-3 | 2 days in advance | 45 minutes before",
    "| | starting next month | from 3 May",
    "| | for 2 years | until 2030-06-01 | 12 times",
    "| | except on Sundays | except in August | except next week",
)
CRONS = """30 2 * * * | 15 * * * * | 22 5,13,21 * * * | 0 4 */2 * * | 0 4 l * * | 0 4 1,15 * 1
    0 4 * * 1#2 | 0 4 * * 5-7 | 0 4 * * 0-7 | 0 4 * jan-mar mon-fri | 0 9 3 3 * | 0 9 28 2 *
    0 4 1-31 * 1 | 0 4 13 * */5 | 0 4 * * 5l"""


def choices(table: str) -> list[str]:
    return [text.strip() for text in table.replace("\n", "|").split("|")]


def random_now(chance: random.Random) -> datetime:
    zone = ZoneInfo(chance.choice(["Europe/Berlin", "America/New_York", "Australia/Lord_Howe"]))
    day = chance.choice([(3, 13), (3, 27), (4, 3), (10, 2), (10, 30), (11, 6), (6, 1), (12, 31)])
    start = datetime(2027, *day, tzinfo=UTC)
    return (start + timedelta(minutes=chance.randrange(3000), seconds=1)).astimezone(zone)


def rings(rule: Rule, now: datetime) -> list[datetime]:
    return [ring for _, ring in islice(rule.rings(now), 25)]


def test_a_rule_reads_back_from_its_text_and_from_its_words() -> None:
    chance, made = random.Random(1), 0
    for number in range(250):
        now, pieces = random_now(chance), [chance.choice(choices(each)) for each in PIECES]
        if number % 10 == 0:
            pieces[:3] = [chance.choice(["every 8 hours", "every 50 minutes"])]
        try:
            rule = read_time(", ".join(filter(None, pieces)) + f"{ANSWER}#1" * 3, now)
        except InvalidRequest:
            continue
        if len(coming := rings(rule, now)) > 2 and chance.random() < 0.3:
            rule = rule.without(coming[1].astimezone(now.tzinfo))
            assert coming[1] not in rings(rule, now)
        assert rule == Rule.parse(str(rule))
        for language in ("en", "de"):
            words = describe_rule(rule, now, language)
            again = read_time(words, now, hours=Hours.AS_WRITTEN)
            assert rings(rule, now) == rings(again, now), (pieces, words, now)
        made += 1
    assert made > 180


def test_the_text_means_the_same_to_another_reader_of_the_standard() -> None:
    now = datetime(2027, 1, 4, 14, tzinfo=BERLIN)
    rule = read_time("every other Tuesday at 7am and 6:30pm except 19 January, for 3 months", now)
    theirs = [each.replace(tzinfo=BERLIN) for each in rrulestr(str(rule))]
    assert 12 == len(theirs)
    assert theirs == rule.between(now, now + timedelta(days=365))


@pytest.mark.parametrize("cron", choices(CRONS))
def test_a_cron_expression_keeps_its_times(cron: str) -> None:
    now = datetime(2027, 1, 4, 14, 1, tzinfo=UTC)
    rule, expected = Rule.from_cron(cron, now), [*islice(CronSim(cron, now), 25)]
    assert expected == rings(Rule.parse(str(rule)), now)
    assert rule.cron is None or expected == [*islice(CronSim(rule.cron, now), 25)]
    assert describe_rule(rule, now, "de")


def test_a_skipped_time_rings_an_hour_later_and_a_repeated_one_once() -> None:
    def day(text: str, month: int, number: int) -> list[str]:
        start = datetime(2027, month, number, tzinfo=BERLIN)
        rule = read_time(text, start - timedelta(days=1))
        found = rule.between(start, start + timedelta(hours=4))
        return [f"{each.astimezone(BERLIN):%H:%M %Z}" for each in found]

    assert ["03:00 CEST", "03:30 CEST"] == day("daily at 02:30 and 03:00", 3, 28)
    assert ["02:30 CEST"] == day("daily at 02:30", 10, 31)
    assert ["02:00 CEST", "02:00 CET"] == day("every hour", 10, 31)[2:4]


@pytest.mark.parametrize(
    "fields", ["FREQ=DAILY;BYMONTH=2;BYMONTHDAY=30", "FREQ=SECONDLY", "FREQ=DAILY;COUNT=3", ""]
)
def test_a_foreign_or_impossible_rule_is_refused(fields: str) -> None:
    with pytest.raises(InvalidRequest):
        read_time(f"DTSTART:20270105T070000 RRULE:{fields};BYHOUR=7;BYMINUTE=0", datetime.now(UTC))


@pytest.mark.parametrize("language", ["en", "de"])
def test_a_length_or_a_moment_reads_back_also_when_it_is_spoken(language: str) -> None:
    chance, engine = random.Random(1), RbnfEngine.for_language(language)
    for _ in range(150):
        now, length = random_now(chance), timedelta(seconds=chance.randrange(1, 86_400))
        words = exact_duration(length.total_seconds(), language).split()
        said = " ".join(engine.format_number(w).text if w.isdigit() else w for w in words)
        assert length == read_length(said), said
        at = now.astimezone(UTC) + timedelta(minutes=chance.randrange(200, 5_000_000))
        said = describe_moment(at, now, language)
        # A confirmation shows 24 hours, so its "11:00" is never the evening.
        again = read_time(f"{said}{ANSWER}tomorrow", now, hours=Hours.AS_WRITTEN)
        assert said == describe_moment(again, now, language), now


@pytest.mark.parametrize("language", ["en", "de"])
def test_any_words_give_a_future_time_or_a_refusal(language: str) -> None:
    chance, understood = random.Random(2), 0
    known = {tokens: " ".join(words) for words, tokens in vocabulary(language).items()}
    words = [word for tokens, word in known.items() if not tokens[:1].isdigit()]
    numbers = ["0", "5", "12", "24", "7:30", "31.", "29.2.", "1.5", "99", "2027", "1/2"]
    for _ in range(1000):
        now = random_now(chance)
        parts = [*chance.sample(words, chance.randrange(4)), chance.choice(numbers)]
        text = " ".join(chance.sample(parts, len(parts)))
        found = find(text)
        assert found.said == (read(found.when) if found.when else None)
        read_period(text, now)
        fits(text, now, now)
        with suppress(InvalidRequest):
            old = chance.choice([None, Rule.from_cron("0 7 * * 1", now)])
            assert next_ring(read_time(text, now, old), now) > now, (text, now)
            understood += 1
    assert understood > 100
