"""Parts a turn into a request and a remark beside it: "pause it, the oven isn't hot yet". Pure."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace

from agent_app.household.sentence import TIMES, Pieces, Sentence, spelt
from agent_app.household.vocabulary import has, has_in, is_a, pattern

_LONGEST_TURN, _SUBJECT_WORDS = 40, 4


@dataclass(frozen=True)
class Parted:
    request: Sentence
    aside: Pieces

    @property
    def may_matter(self) -> bool:
        """Whether the remark could change the request, so that the owner must say."""
        is_timed = any(piece.word in TIMES for piece in self.aside)
        return is_timed or has(spelt(self.aside), "keeping", "doubting")

    @property
    def is_joined(self) -> bool:
        """Whether "and" stands between the two, so that the remark is hardly a reason."""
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


def _ends_with_a_remark(sentence: Sentence, at: int) -> bool:
    """A remark needs a subject and a verb, or it could be one more item."""
    aside = sentence.pieces[at:]
    words, opening = spelt(aside), spelt(aside[1:_SUBJECT_WORDS])
    if pattern("keeping").match(words):
        return True
    has_verb = any(has_in(sentence.language, opening, k) for k in ("stating_verbs", "speakers"))
    is_apart = _has_pause(sentence, at) or is_a(aside[0].word, "determiners")
    is_statement = pattern("speakers", "reasons").match(words) or (is_apart and has_verb)
    return bool(is_statement and aside[1:]) and _is_a_remark(aside)


def _begins_with_a_remark(sentence: Sentence, at: int) -> bool:
    """Without a comma, "I asked you not to | cancel it" must stay in one piece."""
    aside, following = sentence.pieces[:at], sentence.pieces[at].word
    words, kinds = spelt(aside), ("stating_verbs", "likely_verbs", "speakers", "negations")
    if not any(has_in(sentence.language, words, kind) for kind in kinds):
        return False
    if not aside[1:] or has(words, "orders") or not _is_a_remark(aside):
        return False
    if _has_pause(sentence, at) or is_a(following, "therefore"):
        return True
    is_unfinished = is_a(aside[-1].word, "harmless", "speakers", "leaning")
    is_order = is_a(following, "orders", "imperatives")
    return is_order and not (is_unfinished or has(words, "negations"))


def _has_pause(sentence: Sentence, at: int) -> bool:
    return bool(re.search(r"[,;.!?–—]| - ", sentence.gap(at)))


def _is_a_remark(aside: Pieces) -> bool:
    """Whether words are no condition, exception, report or request of their own."""
    words = spelt(aside)
    is_request = pattern("orders", "imperatives", "inquiring").match(words)
    is_weighty = has(words, "conditions", "exceptions", "further", "reporting", "fleet")
    return not (is_request or is_weighty or has(words, "requesting", "subjects"))
