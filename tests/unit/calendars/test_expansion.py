"""Calendars as people's programs write them."""

from datetime import datetime

import pytest

from clients.calendars import expansion
from clients.calendars.copies import connection_of
from clients.calendars.download import decoded
from clients.calendars.expansion import expand
from clients.calendars.records import Fault, Unreadable
from standalone.base.errors import InvalidRequest
from tests.support.radicale_server import BERLIN, calendar, event

NOW = datetime(2027, 3, 20, 12, tzinfo=BERLIN)
GOOD = event("good", "Good", "DTSTART:20270322T090000Z")
OWN_ZONE = """BEGIN:VTIMEZONE
TZID:Customized Time Zone
BEGIN:STANDARD
DTSTART:16010101T030000
TZOFFSETFROM:+0100
TZOFFSETTO:+0000
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=10
END:STANDARD
BEGIN:DAYLIGHT
DTSTART:16010101T020000
TZOFFSETFROM:+0000
TZOFFSETTO:+0100
RRULE:FREQ=YEARLY;BYDAY=-1SU;BYMONTH=3
END:DAYLIGHT
END:VTIMEZONE"""


def times(*parts: str) -> list[str]:
    found = expand(calendar(*parts), NOW)
    assert () == found.skipped
    placed = sorted((each.placed(BERLIN) for each in found.events), key=lambda each: each.start)
    return [f"{each.start:%d.%m. %H:%M}-{each.end:%d.%m. %H:%M}" for each in placed]


@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        ("DTSTART;VALUE=DATE:20270328", ["28.03. 00:00-29.03. 00:00"]),
        ("DTSTART;VALUE=DATE:20270326|DTEND;VALUE=DATE:20270330", ["26.03. 00:00-30.03. 00:00"]),
        ("DTSTART:20270329T090000|DURATION:PT90M", ["29.03. 09:00-29.03. 10:30"]),
        ("DTSTART:20270329T090000Z", ["29.03. 11:00-29.03. 11:00"]),
        ("DTSTART;TZID=Eastern Standard Time:20270322T090000", ["22.03. 14:00-22.03. 14:00"]),
        (
            'DTSTART;TZID="W. Europe Standard Time":20270322T090000|RRULE:FREQ=WEEKLY;COUNT=2',
            ["22.03. 09:00-22.03. 09:00", "29.03. 09:00-29.03. 09:00"],
        ),
        ("DTSTART;TZID=Customized Time Zone:20270329T090000", ["29.03. 10:00-29.03. 10:00"]),
        ("DTSTART:20270322T090000Z|STATUS:CANCELLED", []),
        ("DTSTART:20200322T090000Z", []),
        (
            "DTSTART;VALUE=DATE:19500401|RRULE:FREQ=YEARLY",
            ["01.04. 00:00-02.04. 00:00"] * 3,
        ),
        ("DTSTART:20270322T090000|GEO:nowhere|CREATED:never", ["22.03. 09:00-22.03. 09:00"]),
    ],
)
def test_an_event_has_its_local_times(lines: str, expected: list[str]) -> None:
    assert expected == times(event("1", "One", *lines.split("|")), OWN_ZONE)


def test_one_occurrence_is_cancelled() -> None:
    series = event("1", "One", "DTSTART:20270322T090000Z", "RRULE:FREQ=DAILY;COUNT=2")
    first = ("RECURRENCE-ID:20270322T090000Z", "DTSTART:20270322T090000Z", "STATUS:CANCELLED")
    assert ["23.03. 10:00-23.03. 10:00"] == times(series, event("1", "One", *first))


def test_single_events_may_share_a_uid() -> None:
    assert 2 == len(times(GOOD, GOOD.replace("0322", "0323")))


@pytest.mark.parametrize(
    "lines",
    [
        "DTSTART:soon",
        "LOCATION:No start",
        "DTSTART;TZID=Nowhere:20270322T090000",
        "DTSTART:20270322T090000Z|RRULE:FREQ=SOMETIMES",
        "DTSTART:20270322T090000Z|RRULE:FREQ=DAILY|EXDATE:never",
        "DTSTART:19700101T000000Z|RRULE:FREQ=SECONDLY",
        "DTSTART:20270322T090000Z|RRULE:FREQ=HOURLY;COUNT=2501",
        "DTSTART:20270322T090000Z|RRULE:FREQ=DAILY;INTERVAL=0",
    ],
)
def test_a_broken_or_endless_event_is_named_and_the_rest_is_read(lines: str, monkeypatch) -> None:
    monkeypatch.setattr(expansion, "_SECONDS_FOR_A_SERIES", 0.5)
    found = expand(calendar(event("bad", "Bad", *lines.split("|")), GOOD), NOW)
    assert (["Good"], ("Bad",)) == ([each.title for each in found.events], found.skipped)


def test_a_file_that_breaks_off_is_refused() -> None:
    with pytest.raises(Unreadable, match=Fault.CUT):
        expand(calendar(GOOD, GOOD)[:-30], NOW)


def test_too_many_events_are_refused(monkeypatch) -> None:
    monkeypatch.setattr(expansion, "MOST_EVENTS", 1)
    with pytest.raises(Unreadable, match=Fault.TOO_LARGE):
        expand(calendar(GOOD, GOOD), NOW)


@pytest.mark.parametrize("encoding", ["utf-8", "utf-8-sig", "utf-16", "cp1252"])
def test_other_encodings_are_read(encoding: str) -> None:
    text = calendar(GOOD.replace("Good", "Müll\\, 5 €")).encode(encoding)
    assert "Müll, 5 €" == expand(decoded(text), NOW).events[0].title


def test_a_line_may_be_folded_within_a_character() -> None:
    assert "Müll" == decoded(b"M\xc3\r\n \xbcll")


def test_a_title_is_one_short_line_without_control_characters() -> None:
    title = "A\\nB\x1b\u202e" + "c" * 500
    found = expand(calendar(GOOD.replace("Good", title)), NOW)
    assert "A B" + "c" * 197 == found.events[0].title


@pytest.mark.parametrize(
    ("address", "expected"),
    [
        (" webcal://example.org/a.ics ", ("https://example.org/a.ics", "", "")),
        ("example.org/dav", ("https://example.org/dav", "", "")),
        ("http://jo:p%40ss@example.org:5232/", ("http://example.org:5232/", "jo", "p@ss")),
    ],
)
def test_an_address_is_tidied(address: str, expected: tuple[str, str, str]) -> None:
    found = connection_of("Family", address, "", "", shared=False)
    assert expected == (found.url, found.user, found.secret)


@pytest.mark.parametrize(
    "address", ["", "file:///a.ics", "https://[", "my calendar", "http://a:b/"]
)
def test_other_addresses_are_refused(address: str) -> None:
    with pytest.raises(InvalidRequest, match="not a calendar's address"):
        connection_of("Family", address, "", "", shared=False)


def test_only_a_change_or_a_new_day_is_parsed_again() -> None:
    other = event("other", "Other", "DTSTART:20270323T090000Z")
    known = expand(calendar(GOOD, other), NOW).digest
    stamped = GOOD.replace("SUMMARY", "LAST-MODIFIED:20270320T110000Z\nSUMMARY")
    assert [0, 2, 1, 2, 2] == [
        len(expand(calendar(*parts), now, known).events)
        for parts, now in (
            ((other, stamped), NOW.replace(hour=13)),
            ((GOOD.replace("T09", "T10"), other), NOW),
            ((GOOD,), NOW),
            ((OWN_ZONE, GOOD, other), NOW),
            ((GOOD, other), NOW.replace(day=21)),
        )
    ]


def test_an_old_event_counts_if_its_duration_reaches_the_present() -> None:
    old = (event(x, x, "DTSTART:20250101T090000Z", f"DURATION:{x}") for x in ("PT1H", "P900D"))
    assert ["P900D"] == [each.title for each in expand(calendar(*old), NOW).events]
