"""Splits a sentence into words, with one placeholder for each time, list, number and unit. Pure."""

import re
from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass, replace
from datetime import UTC, datetime, timedelta
from enum import StrEnum
from functools import lru_cache

from agent_app.household.vocabulary import has, is_a, pattern
from agent_app.intents.normalize import number_words
from agent_app.intents.tokens import QUOTED, clean, unquoted
from agent_app.lists.words import SHOPPING, TODO, ListName
from agent_app.tools.units import is_unit
from fleet.base.messages import LANGUAGES, fold
from fleet.base.times.periods import read_period
from fleet.base.times.reading import read
from fleet.base.times.words import is_time_word

_WORD = re.compile(
    rf"(?P<quoted>{QUOTED.pattern})"
    r"|\d\d?\.\d\d?\.(?!\d)"  # 24.12.
    r"|(?:(?<=\bam )|(?<=\b(?:de[mnr]|vom|zum) ))\d\d?\.(?!\d)"  # am 24.
    r"|(?:(?<!\S)[-−]?\.?)?\d+(?:[:.,/]\d+)*"
    r"|[^\W\d_]+(?:['’](?!s\b|re\b)[^\W\d_]+)?|[°&]"
)
_LONGEST_TIME, _LONGEST_DAY, _LONGEST_NAME, _LONGEST_UNIT = 20, 6, 3, 3


class Mark(StrEnum):
    """The placeholders. Words are in lower case, so none is mistaken for one."""

    TIME = "TIME"
    DAY = "DAY"
    LENGTH = "LENGTH"
    NUMBER = "NUMBER"
    UNIT = "UNIT"
    LIST = "LIST"
    QUOTE = "QUOTE"


TIMES = (Mark.TIME, Mark.DAY, Mark.LENGTH)


@dataclass(frozen=True)
class Piece:
    """A word or a placeholder, from `start` to `end` of the sentence.

    `value` is a time with its preposition, or a list's name as the tools take it.
    """

    word: str
    start: int
    end: int
    value: str = ""


Pieces = Sequence[Piece]
_Found = tuple[int, Pieces] | None
"""The position after some words, and the pieces that replace them."""


@dataclass(frozen=True)
class Sentence:
    source: str
    pieces: Pieces
    language: str

    @classmethod
    def of(cls, text: str, language: str) -> Sentence:
        source = clean(text, keep="\n")
        sentence = cls(source, [p for p in _words(source) if not is_a(p.word, "asides")], language)
        for find in (_list_at, _time_at, _amount_at):
            sentence = replace(sentence, pieces=[*_marked(sentence, find)])
        return sentence

    @property
    def masked(self) -> str:
        return spelt(self.pieces)

    @property
    def is_question(self) -> bool:
        """Whether it ends in a question mark, and is no polite order."""
        own = fold(unquoted(self.source)).rstrip(" !")
        return own.endswith("?") and not has(own, "requesting")

    def said(self, pieces: Pieces) -> str:
        """The text from the first piece to the last, with the signs that cling, as in "3%"."""
        if not pieces:
            return ""
        start, end = pieces[0].start, pieces[-1].end
        before, after = self.source[:start], self.source[end:]
        start, end = (
            len(before.rstrip("([<#$€£@*_~")),
            len(self.source) - len(after.lstrip(")]>%+*€_~")),
        )
        return self.source[start:end]

    def gap(self, at: int) -> str:
        """What stands between a piece and the one before it."""
        is_inner = 0 < at < len(self.pieces)
        return self.source[self.pieces[at - 1].end : self.pieces[at].start] if is_inner else " "

    def may_cut(self, at: int) -> bool:
        """Whether a value may begin or end at `at`: inside "Eiertimer", but not "ready-to-eat"."""
        return bool(re.search(r"[\s,:;]", self.gap(at))) or is_a(
            self.pieces[at].word, "compounds", "clitics"
        )


def spelt(pieces: Pieces) -> str:
    return " ".join(piece.word for piece in pieces)


def plain_words(text: str) -> list[str]:
    """A text's words, without placeholders."""
    return [piece.word for piece in _words(text, quotes=False)]


def example_words(text: str) -> list[str]:
    """The words of an example, which has its placeholders already."""
    pieces = (p for p in _words(text) if not is_a(p.word, "asides"))
    return [raw if (raw := text[p.start : p.end]) in Mark else p.word for p in pieces]


def _words(source: str, *, quotes: bool = True) -> Iterator[Piece]:
    for hit in _WORD.finditer(source):
        word, (start, end) = re.sub("['’]", "", fold(hit[0])), hit.span()
        tails = (at for at in range(3, len(word) - 3) if is_a(word[at:], "compounds"))
        if hit["quoted"]:
            yield from [Piece(Mark.QUOTE, start, end)] if quotes else _words(hit[0][1:-1])
        elif is_a(word, "contractions"):
            yield from (Piece(word[:-1], start, end - 1), Piece(word[-1], end - 1, end))
        elif "timer" in word and (at := next(tails, None)):
            middle = end - len(word[at:])
            yield from (Piece(word[:at], start, middle), Piece(word[at:], middle, end))
        else:
            yield Piece(word, start, end)


def _marked(sentence: Sentence, find: Callable[[Sentence, int], _Found]) -> Iterator[Piece]:
    at = 0
    while at < len(sentence.pieces):
        piece = sentence.pieces[at]
        found = None if piece.word in Mark else find(sentence, at)
        at, pieces = found or (at + 1, [piece])
        yield from pieces


def _list_at(sentence: Sentence, at: int) -> _Found:
    """A list's name that begins here: "grocery list", "Anna's wish list", "list called Rome"."""
    pieces = sentence.pieces
    before, ahead = spelt(pieces[max(0, at - 1) : at]), spelt(pieces[at : at + 10])
    for key in (SHOPPING, TODO):
        if hit := pattern(f"{key}_list").match(f"{before} {ahead}", len(before) + 1):
            end, name = at + len(hit[0].split()), ListName(key).title(sentence.language)
            return end, [Piece(Mark.LIST, pieces[at].start, pieces[end - 1].end, name)]
    name = _name_at(sentence, at)
    noun = at + len(name)
    if noun == len(pieces) or not is_a(pieces[noun].word, "list_nouns"):
        return None
    # Without "the" or "my", only the last word is the name: "add socks packing list".
    is_introduced = (
        is_a(before, "determiners", "indefinite", "no_names") or "s" in spelt(name).split()
    )
    is_part = any(
        _list_at(sentence, inner) for inner in range(at + 1, noun) if _is_known(pieces, inner)
    )
    if (name[1:] and not is_introduced) or is_part or not sentence.may_cut(at):
        return None
    return _named_list(sentence, at, noun)


def _is_known(pieces: Pieces, at: int) -> bool:
    return bool(pattern("shopping_list", "todo_list").match(spelt(pieces[at : at + 3])))


def _named_list(sentence: Sentence, at: int, noun: int) -> _Found:
    pieces, end = sentence.pieces, noun + 1
    before, after = spelt(pieces[max(0, at - 3) : at]), spelt(pieces[end : end + 1])
    value = sentence.said(pieces[at:end])
    is_bare = fold(value) in {"list", "liste"}
    is_verb = not is_a(
        before.rpartition(" ")[2], "determiners", "indefinite", "no_names", "time_leads"
    )
    if has(spelt(pieces[at:end]).replace("liste", ""), "fleet") or has(
        before.rpartition(" ")[2], "nouns"
    ):
        return end, pieces[at:end]
    if is_bare and fold(value) == "list" and is_verb and (after or not before):
        return None
    if is_bare and is_a(after, "list_called", "list_of"):
        first = end + 1 + is_a(spelt(pieces[end + 1 : end + 2]), "determiners")
        name = _name_at(sentence, first)
        is_advice = (
            is_a(after, "list_of") and has(before, "indefinite") and not has(before, "creating")
        )
        if is_advice or has(spelt(pieces[end : first + 2]), "fleet", "nouns"):
            return None
        if name and not is_time_word(name[0].word):
            value, end, is_bare = f"{sentence.said(name)} {value}", first + len(name), False
    return end, [Piece(Mark.LIST, pieces[at].start, pieces[end - 1].end, "" if is_bare else value)]


def _name_at(sentence: Sentence, at: int) -> Pieces:
    """The words from here on that may be part of a list's name."""
    others = ("harmless", "determiners", "indefinite", "no_names", "list_nouns", "questions")
    name: list[Piece] = []
    for piece in sentence.pieces[at : at + _LONGEST_NAME + 1]:
        if name and re.search(r"[,;:\n]", sentence.gap(at + len(name))):
            break
        is_other = is_a(piece.word, *others, "exceptions", "conditions")
        if is_other and not (is_a(piece.word, "list_names") or (name and piece.word == "s")):
            break
        name.append(piece)
    return name


def _time_at(sentence: Sentence, at: int) -> _Found:
    """The longest time that begins here. Its prepositions stay words."""
    pieces = sentence.pieces
    if is_a(spelt(pieces[at : at + 2]), "one_further"):
        unit = pieces[at + 1]
        return at + 2, [pieces[at], replace(unit, word=Mark.LENGTH, value=f"1 {unit.word}")]
    for end in range(at + _reach(pieces[at : at + _LONGEST_TIME]), at, -1):
        span = pieces[at:end]
        if _may_be_time(sentence, at, end) and (mark := _kind_of_time(sentence, span)):
            core = _without_leads(span)
            if is_a(spelt(core), "no_times") or is_a(spelt(span), "greetings"):
                return None
            time = Piece(mark, core[0].start, core[-1].end, sentence.said(span))
            return end, [*span[: -len(core)], time, *_direction(sentence.said(core), time)]
    return None


def _without_leads(time: Pieces) -> Pieces:
    """A time without "at" or "for". The "a" of "a week" counts, and stays."""
    while time[1:] and is_a(time[0].word, "time_leads"):
        is_counting = is_a(time[0].word, "indefinite") and is_a(time[1].word, "no_times")
        if is_counting or is_a(spelt(time[1:]), "no_times"):
            break
        time = time[1:]
    return time


def _reach(pieces: Pieces) -> int:
    """How many leading words may belong to one time, including the name of a time zone."""
    for at, piece in enumerate(pieces):
        is_zone = at and has(spelt(pieces[at + 1 : at + 1 + _LONGEST_NAME]), "zones")
        if not (_is_of_times(piece.word) or is_zone):
            return at
    return len(pieces)


@lru_cache(maxsize=4096)
def _is_of_times(word: str) -> bool:
    return word[0].isnumeric() or is_time_word(word) or is_a(word, "time_leads", "time_parts")


def _may_be_time(sentence: Sentence, at: int, end: int) -> bool:
    pieces = sentence.pieces
    last, following = pieces[end - 1].word, spelt(pieces[end : end + 1])
    is_clock = (
        (last == "am" or is_a(last, "zones")) and end - at > 1 and _has_number(pieces[at:end])
    )
    if (is_a(last, "time_ends") and not is_clock) or any(p.word in Mark for p in pieces[at:end]):
        return False
    if not sentence.may_cut(at) or not (
        sentence.may_cut(end) or following == "s" or sentence.gap(end) == "-"
    ):
        return False
    # In "add 2 minutes to 5 minute timer", the second number begins a time of its own.
    return not (_is_number(last) and following and _length(f"{last} {following}"))


def _has_number(pieces: Pieces) -> bool:
    return any(_is_number(piece.word) for piece in pieces)


def _kind_of_time(sentence: Sentence, span: Pieces) -> Mark | None:
    text = sentence.said(span)
    if (said := read(text)) and said.is_length:
        return Mark.LENGTH
    if said and said.lasting and not said.repeats:
        return None  # "the timer for 5 minutes by 1 minute"
    if said and said.shift and has(spelt(span), "seconding"):
        return None  # "at 6 and again 10 minutes later" is not 6:10
    if said and said.is_bare:
        is_one_number = len([p for p in span if not is_a(p.word, "time_leads")]) == 1
        return Mark.TIME if said.has_clock and (":" in text or not is_one_number) else None
    if said:
        return Mark.TIME if said.has_clock or said.repeats else Mark.DAY
    is_period = len(span) <= _LONGEST_DAY and read_period(text, datetime.now(UTC))
    return Mark.DAY if is_period else None


def _length(text: str) -> timedelta | None:
    return said.length if (said := read(text)) else None


def _direction(text: str, time: Piece) -> Pieces:
    """The "more" of "5 more minutes" or "an hour later", and the "less" of their opposites."""
    if not (said := read(text)) or not said.is_added or said.length is None:
        return []
    return [Piece("more" if said.length > timedelta(0) else "less", time.end, time.end)]


def _is_number(word: str) -> bool:
    is_spelt = any((word,) in number_words(language) for language in LANGUAGES)
    return (word.lstrip("-−.")[:1].isnumeric() and " " not in word) or (
        is_spelt and not is_a(word, "no_times")
    )


def _amount_at(sentence: Sentence, at: int) -> _Found:
    pieces = sentence.pieces
    if _is_number(pieces[at].word):
        return at + 1, [replace(pieces[at], word=Mark.NUMBER)]
    if is_a(spelt(pieces[at : at + 2]), "verb_like_a_unit"):
        return None
    for end in range(min(len(pieces), at + _LONGEST_UNIT), at, -1):
        span = pieces[at:end]
        if not is_a(spelt(span), "no_units") and is_unit(sentence.said(span), sentence.language):
            return end, [Piece(Mark.UNIT, span[0].start, span[-1].end)]
    return None
