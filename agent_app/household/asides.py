"""Splits a turn into a request and a side remark: "pause it, the oven isn't hot yet". Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import takewhile

from agent_app.household.sentence import TIMES, Mark, Pieces, Sentence, spelt
from agent_app.household.vocabulary import has, has_in, is_a, pattern

_LONGEST_TURN, _SUBJECT_WORDS = 40, 4


@dataclass(frozen=True)
class Parted:
    request: Sentence
    aside: Pieces

    @property
    def may_matter(self) -> bool:
        """Whether the remark could change the request, so that the owner must be asked."""
        is_timed = any(piece.word in TIMES for piece in self.aside)
        words = spelt(_without_interjections(self.aside))
        return is_timed or has(words, "keeping", "doubting")

    @property
    def is_idle(self) -> bool:
        """Whether the remark is only "oh, by the way" or the like."""
        return not _without_interjections(self.aside)

    @property
    def is_vague(self) -> bool:
        """Whether the remark is no clear statement, and so may specify which things are meant."""
        words = spelt(_without_interjections(self.aside))
        signs = ("likely_verbs", "commenting", "negations", "statement_openers")
        return bool(words) and not _states(words, self.request.language, *signs)

    @property
    def is_joined(self) -> bool:
        """Whether "and" joins the request and the remark, which is then unlikely to be a reason."""
        if self.is_idle:
            return False
        is_first = self.aside[0].start < self.request.pieces[0].start
        before, after = (self.aside, self.request.pieces)[:: 1 if is_first else -1]
        return is_a(before[-1].word, "adding") or is_a(after[0].word, "adding")

    @property
    def may_ask_more(self) -> bool:
        """Whether the remark may be a request of its own."""
        return self.is_joined or has(spelt(self.aside), "wishing")


def partings(sentence: Sentence) -> Iterator[Parted]:
    """The ways to leave out a statement at the sentence's end, or at its beginning."""
    pieces = sentence.pieces
    for at in range(1, len(pieces)) if len(pieces) <= _LONGEST_TURN else ():
        first, rest = pieces[:at], pieces[at:]
        if _ends_with_a_remark(sentence, at):
            source = sentence.source[: rest[0].start]
            yield Parted(replace(sentence, source=source, pieces=first), rest)
        if _begins_with_a_remark(sentence, at):
            request = [piece for piece in rest if not is_a(piece.word, "therefore")]
            yield Parted(replace(sentence, pieces=request or rest), first)


def without_idle_end(sentence: Sentence) -> Iterator[Sentence]:
    """The sentence, and then what is left of it without a closing remark that cannot matter."""
    yield sentence
    for parted in partings(sentence):
        is_last = parted.aside[-1] is sentence.pieces[-1]
        if is_last and not (parted.may_matter or parted.may_ask_more or parted.is_vague):
            yield parted.request


def pointing_back(sentence: Sentence) -> Iterator[tuple[Sentence, Sentence]]:
    """The ways to part "we need tea and jam | put them on the list"."""
    pieces = sentence.pieces
    for at in range(2, len(pieces)) if len(pieces) <= _LONGEST_TURN else ():
        if pattern("pointing_back").match(spelt(pieces[at:])):
            first = pieces[:at]
            while first[1:] and is_a(first[-1].word, "joints", "therefore"):
                first = first[:-1]
            before = replace(sentence, source=sentence.source[: first[-1].end], pieces=first)
            yield before, replace(sentence, pieces=pieces[at:])


def _ends_with_a_remark(sentence: Sentence, at: int) -> bool:
    """Whether the words from `at` on are a remark.

    They must look like a statement, or they could be one more item.
    """
    aside, language = sentence.pieces[at:], sentence.language
    # A verb behind the next comma is another clause's.
    inner = takewhile(lambda n: not _has_pause(sentence, at + n), range(1, _SUBJECT_WORDS))
    words, opening = spelt(aside), spelt(aside[1 : 1 + len([*inner])])
    last = sentence.pieces[at - 1]
    if pattern("keeping").match(words) or is_a(words, "afterthoughts"):
        return True
    has_verb = any(has_in(language, opening, kind) for kind in ("stating_verbs", "speakers"))
    has_verb |= has_in(language, opening, "commenting") and bool(aside[2:])
    if _has_pause(sentence, at):
        is_statement = has_verb or _states(words, language, "commenting")
    else:
        is_complete = last.word in {Mark.LIST, *TIMES} or is_a(last.word, "nouns")
        is_statement = has_verb and has_in(language, aside[0].word, "determiners")
        is_statement |= is_complete and has_in(language, spelt(aside[1:2]), "stating_verbs")
    # After "the shopping list", "for the cake" is no part of the list's name.
    is_statement |= bool(last.word == Mark.LIST and last.value and is_a(aside[0].word, "purposes"))
    is_statement |= bool(pattern("speakers", "reasons", "statement_openers").match(words))
    return is_statement and bool(aside[1:]) and _is_a_remark(sentence, aside)


def _begins_with_a_remark(sentence: Sentence, at: int) -> bool:
    """Whether the words before `at` are a remark.

    Without a comma, "I asked you not to | cancel it" must not be split.
    """
    aside, following = sentence.pieces[:at], spelt(sentence.pieces[at:])
    if not _is_a_remark(sentence, aside):
        return False
    is_paused, core = _has_pause(sentence, at), _without_interjections(aside)
    is_order = pattern("orders", "imperatives", "requesting").match(following)
    if not core:
        is_last = not pattern("interjections").match(following)
        return is_last and not is_a(aside[-1].word, "negations")
    words, language = spelt(core), sentence.language
    is_statement = _states(words, language, "likely_verbs", "commenting", "negations")
    if not core[1:] or (not is_statement and pattern("qualifying").match(words)):
        return False
    if is_paused or pattern("therefore").match(following):
        return True
    if not is_statement and pattern("also_past").match(following):
        return False  # "Aunt Jo | set a timer"
    is_negated = has(words, "negations") and not has(words, "negated_states")
    is_unfinished = is_a(core[-1].word, "leaning", "determiners", "speakers", "negations")
    is_next = is_a(core[-1].word, "settled") and is_statement and pattern("nouns").match(following)
    return bool(is_order or is_next) and not (is_unfinished or is_negated)


def _states(words: str, language: str, *signs: str) -> bool:
    return any(has_in(language, words, kind) for kind in ("stating_verbs", "speakers", *signs))


def _has_pause(sentence: Sentence, at: int) -> bool:
    return bool(re.search(r"[,;.!?–—\n]| - ", sentence.gap(at)))


def _without_interjections(pieces: Pieces) -> Pieces:
    while hit := pattern("interjections").match(spelt(pieces)):
        pieces = pieces[len(hit[0].split()) :]
    return pieces


def _is_a_remark(sentence: Sentence, aside: Pieces) -> bool:
    """Whether words are no condition, exception, report or request of their own."""
    core = _without_interjections(aside)
    words = spelt(core)
    if pattern("inquiring").match(words) and not pattern("statement_openers").match(words):
        return False
    # The "call" of "I forgot to call Jo" orders nothing.
    for at, piece in enumerate(core):
        is_first = not at or is_a(core[at - 1].word, "joints", "therefore")
        is_first = is_first or _has_pause(sentence, sentence.pieces.index(piece))
        if is_first and pattern("orders", "imperatives").match(spelt(core[at:])):
            return False
    is_weighty = has(words, "conditions", "exceptions", "further", "reporting", "fleet")
    return not (is_weighty or has(words, "requesting", "subjects"))
