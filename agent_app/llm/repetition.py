"""Detects repetition loops, which are common in the answers of small models. Pure.

Valid texts repeat as well: tables, code, refrains, logs. So a repetition counts only when it goes
on without a break up to the end of the text, and the shorter the repeated part, the more copies it
takes. List numbers are ignored: ten numbered copies of one line are ten copies.
"""

import re
from collections.abc import Callable, Sequence
from itertools import pairwise

# Characters at the end of the answer that are looked at.
TAIL = 6_000
_ANCHOR = 12
_MOST_PERIODS = 24
# (length of the repeated part in characters, how many copies of it are a loop)
_COPIES = ((16, 24), (40, 8), (120, 5), (TAIL, 3))
_LINES = 10
"""The repeat threshold for lines that are not sentences, such as log lines."""
_NUMBERS = 40
"""The repeat threshold if only numbers differ; a list of 30 machines must pass."""
_PROSE, _NUMBERED = 40, 12
"""The thresholds of repeats and length for prose sentences that differ only in numbers."""
_SIGNS = 400
"""The minimum length of a loop without letters, such as rules, zeros or spaces."""
_CODE_FACTOR = 4
"""The factor by which code and tables may repeat more than prose."""
_SENTENCES, _DISTINCT, _SHORTEST = 16, 3, 12

_LIST_NUMBER = re.compile(r"^([ \t]*)\d+(?=[.):]\s)", re.MULTILINE)
_NUMBER = re.compile(r"\d+")
_SENTENCE = re.compile(r"[^.!?\n]+[.!?\n]*\s*")
_FENCE = re.compile(r"^\s*```", re.MULTILINE)
_CLOSING = ".!?…:;)”\"'*"


def before_repetition(text: str) -> int | None:
    """Return the offset where a repetition loop's first copy ends; None without a loop."""
    start = max(0, len(text) - TAIL)
    tail = text[start:]
    hedge_delay = _CODE_FACTOR if _is_formal(text, tail) else 1
    shown, places = _without(_LIST_NUMBER, tail)
    end = _loop(shown, lambda unit: _copies(unit) * hedge_delay)
    if end is not None:
        return _tidy(text, start + places(end))
    counted, _ = _without(_NUMBER, tail)
    if _loop(counted, lambda unit: _counted_copies(unit) * hedge_delay) is not None:
        return _tidy(text, len(text))  # the numbers differ, so none of it was said before
    end = None if hedge_delay > 1 else _sentences(tail)
    return None if end is None else _tidy(text, start + end)


def _loop(text: str, needed: Callable[[str], int]) -> int | None:
    """If the text ends in a loop, return the offset where its first copy ends."""
    anchor = text[-_ANCHOR:]
    if len(anchor) < _ANCHOR:
        return None
    place = len(text) - _ANCHOR
    for _ in range(_MOST_PERIODS):
        place = text.rfind(anchor, 0, place + _ANCHOR - 1)
        if place < 0:
            return None
        period = len(text) - _ANCHOR - place
        unit = text[-period:]
        copies = 1
        while text[-(copies + 1) * period : -copies * period] == unit:
            copies += 1
        if copies >= needed(unit):
            first = len(text) - copies * period
            while first > 0 and text[first - 1] == text[first - 1 + period]:
                first -= 1
            return first + period
    return None


def _copies(unit: str) -> int:
    """How many consecutive repeats of a fragment count as a loop."""
    if not any(sign.isalpha() for sign in unit):
        return max(_LINES, _SIGNS // len(unit))
    copies = next(copies for longest, copies in _COPIES if len(unit) <= longest)
    lines = unit.count("\n")
    is_line = lines == 1 and not re.search(r"[.!?]\s*\n", unit + unit)
    return max(copies, _LINES) if is_line else copies


def _counted_copies(unit: str) -> int:
    """How many repeats that differ only in numbers count as a loop. Counting from 1 to 100 does
    not.
    """
    is_prose = "\n" not in unit and len(unit) >= _PROSE
    return max(_copies(unit), _NUMBERED if is_prose else _NUMBERS, _SIGNS // len(unit))


def _sentences(text: str) -> int | None:
    """If a few sentences repeat in any order, return the offset after the last new one."""
    found = [match for match in _SENTENCE.finditer(text) if len(match[0].strip()) >= _SHORTEST]
    said = [" ".join(match[0].lower().split()) for match in found]
    few = set(said[-_SENTENCES:])
    if len(said) < _SENTENCES or len(few) > _DISTINCT:
        return None
    first = len(said) - _SENTENCES
    while first > 0 and said[first - 1] in few:
        first -= 1
    last_new = max(said.index(sentence, first) for sentence in few)
    return found[last_new].end()


def _is_formal(text: str, tail: str) -> bool:
    """Whether the answer ends within a block of code or in a table."""
    lines = tail.splitlines()
    in_table = len(lines) > 1 and all(line.lstrip().startswith("|") for line in lines[-2:])
    return in_table or len(_FENCE.findall(text)) % 2 == 1


def _without(hidden: re.Pattern[str], text: str) -> tuple[str, Callable[[int], int]]:
    """Mask the varying parts of a text; also return a mapping back to the original offsets."""
    pieces: list[str] = []
    spans: list[tuple[int, int]] = [(0, 0)]
    last = length = 0
    for match in hidden.finditer(text):
        digits = match.start() + (len(match[1]) if match.re.groups else 0)
        pieces += [text[last:digits], "0"]
        length += digits - last + 1
        last = match.end()
        spans.append((length, last))
    pieces.append(text[last:])
    return "".join(pieces), lambda place: _place(spans, place)


def _place(spans: Sequence[tuple[int, int]], place: int) -> int:
    for (shown, here), (later, _) in pairwise((*spans, (1 << 62, 0))):
        if place < later:
            return here + place - shown
    return place


def _tidy(text: str, end: int) -> int:
    """Adjust a cut offset to include closing punctuation and to avoid splitting a word."""
    while end < len(text) and text[end] in _CLOSING:
        end += 1
    return len(text[:end].rstrip())
