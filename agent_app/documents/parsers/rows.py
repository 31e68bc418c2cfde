"""Puts a table's values back beside their labels. Pure.

A PDF gives its text in the order of drawing, and many bills draw all labels before the amounts.
Reading the whole page by position would instead interleave two columns of prose.
"""

import re
from collections import defaultdict, deque

_GAP = re.compile(r" {3,}")
_VALUE_WORDS = 4


def has_lone_values(text: str) -> bool:
    """Whether several lines are short enough to be a table's cells."""
    return sum(0 < len(line.split()) <= _VALUE_WORDS for line in text.split("\n")) > 1


def with_rows(text: str, layout: str) -> str:
    """`text`, with each short line moved behind the line that `layout` shows to its left.

    Only whole lines move, so a poor layout cannot lose or change a word.
    """
    lines = text.split("\n")
    unused: defaultdict[str, deque[int]] = defaultdict(deque)
    for number, line in enumerate(lines):
        unused[_key(line)].append(number)
    rows = [_GAP.split(row.strip()) for row in layout.split("\n") if row.strip()]
    moved: set[int] = set()
    for place, cells in enumerate(rows):
        numbers = _lines_of(cells, unused)
        near = rows[max(place - 1, 0) : place + 2]
        if len(numbers) > 1 and not any(_ends_in_prose(each) for each in near):
            lines[numbers[0]] = " | ".join(lines[each].strip() for each in numbers)
            moved.update(numbers[1:])
    return "\n".join(line for number, line in enumerate(lines) if number not in moved)


def _lines_of(cells: list[str], unused: defaultdict[str, deque[int]]) -> list[int]:
    """Take the lines that a row consists of, as far as it does. One line can span several cells."""
    numbers: list[int] = []
    while cells:
        spans = ((end, unused[_key("".join(cells[:end]))]) for end in range(len(cells), 0, -1))
        end, found = next((span for span in spans if span[1]), (0, None))
        if found is None:
            break
        numbers.append(found.popleft())
        cells = cells[end:]
    return numbers


def _ends_in_prose(cells: list[str]) -> bool:
    return len(cells) > 1 and len(cells[-1].split()) > _VALUE_WORDS


def _key(text: str) -> str:
    return "".join(text.split())
