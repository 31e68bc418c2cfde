"""Muster announces the time at which Prefect's own scheduler starts a run."""

import asyncio
from datetime import UTC, datetime
from zoneinfo import ZoneInfo

import pytest
from prefect.server.schemas.schedules import CronSchedule

from fleet.base.schedules import next_run, parse_until, parse_when

ACCEPTED = [
    *("30 2 * * *", "0 2 * * 0", "15 * * * *", "0 */6 * * *", "0 4 */2 * *", "0 4 l * *"),
    *("0 4 1,15 * 1", "0 4 * * 1#2", "0 4 * * 5-7", "0 4 * * 0-7", "0 4 * jan-mar mon-fri"),
]
# Earlier releases accepted these, so they may be stored.
STORED = ["0 4 */2 * 1", "0 4 1 * */2", "0 4-4 * * *", "0 4 * * 1/2", "0 4 8 * 1#2"]
# Before the changes to and from summer time, and on ordinary days.
MOMENTS = [
    datetime.fromisoformat(moment).replace(tzinfo=ZoneInfo(zone))
    for zone, moments in {
        "Europe/Berlin": ["2027-01-04 12:01", "2027-01-09 12:01", "2027-03-27 12:01"],
        "America/New_York": ["2027-03-14 01:20", "2027-11-06 12:01", "2027-11-07 00:20"],
        "Australia/Lord_Howe": ["2027-10-02 12:01"],
    }.items()
    for moment in moments
]


@pytest.mark.parametrize("cron", ACCEPTED + STORED)
def test_the_announced_time_is_prefects(cron: str) -> None:
    for now in MOMENTS:
        schedule = CronSchedule(cron=cron, timezone=str(now.tzinfo))
        (start,) = asyncio.run(schedule.get_dates(n=1, start=now))
        assert start.astimezone(UTC) == next_run(cron, now).astimezone(UTC), now


@pytest.mark.parametrize("cron", ACCEPTED)
def test_a_form_that_means_the_same_to_debian_and_prefect_is_accepted(cron: str) -> None:
    assert cron == parse_when(cron, MOMENTS[0])


@pytest.mark.parametrize("text", ["3d", "the next 3 days", "die nächsten drei Tage"])
def test_a_mute_ends_after_a_duration(text: str) -> None:
    now = datetime.fromisoformat("2026-03-04T12:00Z")
    assert now.replace(day=7) == parse_until(text, now)
