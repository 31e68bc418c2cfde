"""A kept letter, and how its text is cut into passages. Pure."""

import re
import textwrap
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from datetime import date, datetime

from agent_app.documents.reading import Document
from agent_app.memory.vectors import Vectors
from agent_app.tools.attachments.values import days_in, month_name
from agent_app.tools.drawer.words import searchable
from fleet.base.frozen import Frozen

_LONGEST = 400
# A line that the margin has broken has this share of the page's longest, within these bounds.
_FULL_SHARE, _FULL_LINE, _ALWAYS_FULL = 0.7, 45, 70
_HEAD = 12
# Not after "Dr.", "No." or the "15." of a date.
_SENTENCE_END = re.compile(
    r"(?:(?<=[^\W\d]{4}[.!?])|(?<=\b[a-zA-Z]{3}[.!?])(?<![A-Z][a-z][a-z]\.)|(?<=\d{4}\.)"
    r"|(?<=[.,:]\d\d\.)(?<!\d\.\d\d\.)|(?<=[€)]\.)|(?<=Uhr\.)|(?<=\b[a-z]{2}\.)(?<!ca\.))"
    r" (?=[^\W\d])"
)
_ROW = re.compile(r"^(?:[-•*]|\d+[.)]) (?![A-Z]\w+ \d{4})|^[^:.]{1,35}: | \| |\S {3,}\S|\t")


class Letter(Frozen):
    """`dated` is the date in its head, if it has one."""

    id: int
    name: str
    bytes: int
    pages: int
    dated: date | None
    kept_at: datetime

    @property
    def day(self) -> date:
        return self.dated or self.kept_at.date()


@dataclass(frozen=True)
class Passage:
    """A sentence or table row of a letter. `number` counts from 0, and `page` from 1.

    `is_recognised` is true if the text comes from OCR.
    """

    number: int
    page: int
    is_recognised: bool
    text: str
    words: str
    vector: Vectors | None = field(default=None, compare=False)


def passages_of(document: Document) -> list[Passage]:
    pieces = [(n, text) for n, page in enumerate(document.pages, 1) for text in _cut(page, n)]
    return [
        Passage(number, page, page in document.recognised, text, _words_of(text))
        for number, (page, text) in enumerate(pieces)
    ]


def date_of(passages: Sequence[Passage], today: date) -> date | None:
    """The first whole date in a short line of the head that is not in the future."""
    short = (each.text for each in passages[:_HEAD] if len(each.text) < _FULL_LINE)
    days = (day for text in short for day in days_in(text) if day.year)
    return next((each for day in days for each in day.readings(today)[:1] if each <= today), None)


def _words_of(text: str) -> str:
    """The searchable text plus its dates' months and years: "the March bill" must find 01.03.27."""
    days = (f"{month_name(day.month)} {day.year or ''}" for day in days_in(text))
    return searchable(" ".join([text, *days]))


def _cut(page: str, number: int) -> Iterator[str]:
    """Cut a page into passages, omitting a footer such as "2 / 3" or "Page 2 of 3"."""
    footer = rf"\n *(?:[A-Z]\w+ )?{number} ?(?:/|of|von) ?\d{{1,3}}$"
    for paragraph in _unwrapped(re.sub(footer, "", page)):
        for sentence in _SENTENCE_END.split(" ".join(paragraph.split())):
            yield from textwrap.wrap(sentence, _LONGEST, break_on_hyphens=False)


def _unwrapped(page: str) -> Iterator[str]:
    """The page's lines, joined where only the margin, or a label's colon, has broken them."""
    joined: list[str] = []
    lines = [each.strip() for each in page.splitlines()]
    full = min(max(_FULL_SHARE * max(map(len, lines), default=0), _FULL_LINE), _ALWAYS_FULL)
    for line in lines:
        last = joined[-1] if joined else ""
        is_wrapped = len(last) >= full and not (_ROW.search(line) or " | " in last)
        is_open = last.endswith(":") or (line[:1].islower() and not last.endswith(","))
        if joined and not (line and (is_wrapped or is_open)):
            yield " ".join(joined)
            joined = []
        joined += [line] if line else []
    yield " ".join(joined)
