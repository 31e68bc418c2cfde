"""Amounts, dates, passages and wishes for a reminder, as letters and people write them."""

from datetime import UTC, date, datetime
from decimal import Decimal

import pytest

from agent_app.documents.reading import Document
from agent_app.tools.attachments.values import amounts_in, days_in, invents
from agent_app.tools.drawer.deadlines import wish_in
from agent_app.tools.drawer.letters import date_of, passages_of
from agent_app.tools.drawer.periods import period_in
from fleet.base.times.placing import read_time

TODAY = date(2027, 1, 9)


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("Total £1,234.50.", [("1234.50", "GBP")]),
        ("1.234,50 € und 68 Euro", [("1234.50", "EUR"), ("68", "EUR")]),
        ("10.000.000 €, EUR 45,- oder 12,- €", [("10000000", "EUR"), ("45", "EUR"), ("12", "EUR")]),
        ("Credit -£20.00, then $3.5", [("-20.00", "GBP"), ("3.5", "USD")]),
        ("610 kWh on 12.03.2026 in Europe", []),
    ],
)
def test_amounts(text: str, expected: list[tuple[str, str]]) -> None:
    assert [(Decimal(v), sign) for v, sign in expected] == [e[:2] for e in amounts_in(text)]


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("by 15 February 2027.", ["2027-02-15"]),
        ("on March 3rd, 2027 or 2027-04-01", ["2027-03-03", "2027-04-01"]),
        ("bis zum 31.01.27 oder 2. März", ["2027-01-31", "2027-03-02"]),
        ("by 2 January", ["2028-01-02"]),
        ("03/04/2027, not 12/28/2027", ["2027-04-03", "2027-03-04", "2027-12-28"]),
        ("31.02.2027, 184.50 EUR, 134/220/40817", []),
    ],
)
def test_dates(text: str, expected: list[str]) -> None:
    assert expected == [str(each) for day in days_in(text) for each in day.readings(TODAY)]


@pytest.mark.parametrize(
    ("answer", "is_invented"),
    [
        ("Pay €1,184.50 by January 31, 2027.", False),
        ("Pay 1.148,50 €.", True),
        ("Pay by 30 January.", True),
        ("Pay by 31 January 2026.", True),
    ],
)
def test_an_answer_may_respell_a_figure_but_not_change_it(answer: str, is_invented: bool) -> None:
    assert is_invented == invents(answer, "Zahlen Sie 1.184,50 EUR bis zum 31.01.2027.")


def test_passages_are_sentences_and_rows_with_their_pages() -> None:
    first = "Lindau, 14.12.2026\n\nDr. Sommer bittet Sie, den Betrag bis zum Freitag, dem 15.\n"
    pages = (f"{first}Januar zu zahlen. Danke sehr.", "Gas | £5.00\nTotal | £6.00")
    passages = passages_of(Document("a.pdf", pages, frozenset({2})))
    assert [
        (1, False, "Lindau, 14.12.2026"),
        (1, False, "Dr. Sommer bittet Sie, den Betrag bis zum Freitag, dem 15. Januar zu zahlen."),
        (1, False, "Danke sehr."),
        (2, True, "Gas | £5.00"),
        (2, True, "Total | £6.00"),
    ] == [(each.page, each.is_recognised, each.text) for each in passages]
    assert date(2026, 12, 14) == date_of(passages, TODAY)


@pytest.mark.parametrize(
    ("text", "language", "expected"),
    [
        ("remind me of that", "en", "03-10 09:00"),
        ("remind me two days before", "en", "03-08 09:00"),
        ("remind me the day before at 6 pm", "en", "03-09 18:00"),
        ("erinnere mich eine Woche vorher daran", "de", "03-03 09:00"),
        ("remind me tomorrow to pay it", "en", None),
        ("remind me to call the dentist", "en", None),
        ("remind me an hour before the match", "en", None),
    ],
)
def test_a_deadline_request_is_read_only_if_it_needs_a_letters_date(
    text: str, language: str, expected: str | None
) -> None:
    wish, now = wish_in(text, language), datetime(2027, 1, 9, tzinfo=UTC)
    assert expected == (wish and f"{read_time(wish.when(date(2027, 3, 10), now), now):%m-%d %H:%M}")


def test_a_letterhead_is_not_joined_with_the_date_and_a_page_number_is_dropped() -> None:
    head = "Harcourt Property Management, 20 Castle Street, Leeds"
    body = "In line with the local index, the monthly rent for your flat rises to £947.00 from the"
    page = f"{head}\n18 December 2026\n{body}\n1st of April.\nPage 1 of 2"
    passages = passages_of(Document("a.pdf", (page, "")))
    assert [head, "18 December 2026", f"{body} 1st of April."] == [each.text for each in passages]


@pytest.mark.parametrize(
    ("text", "months"),
    [
        ("piano from October to December", [(2026, 10), (2026, 11), (2026, 12)]),
        ("piano between November and January", [(2026, 11), (2026, 12), (2027, 1)]),
        ("piano im März und Mai 2025", [(2025, 3), (2025, 5)]),
        ("piano last year", [(2026, month) for month in range(1, 13)]),
        ("piano in October", []),
    ],
)
def test_the_period_of_a_sum_is_read(text: str, months: list[tuple[int, int]]) -> None:
    period = period_in(text, TODAY)
    assert (months, "piano") == (sorted(period.months or ()), period.rest.split()[0])
