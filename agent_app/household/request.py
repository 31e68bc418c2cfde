"""A sentence read as one intent, with an account of the words that its call has used. Pure."""

from collections.abc import Iterable
from dataclasses import dataclass, field
from itertools import groupby

from agent_app.household.frames import Frames, positions
from agent_app.household.reading import CHANGES, Reading, Situation, Waiting, call_of
from agent_app.household.sentence import Mark, Piece, Pieces, Sentence, spelt
from agent_app.household.vocabulary import has, is_a
from agent_app.markdown_text import literal
from fleet.base.messages import join_and, translate

_QUALIFIER_WORDS = 4
_COUNTED = frozenset({Mark.TIME, Mark.DAY, Mark.LENGTH, Mark.NUMBER})


@dataclass
class Request:
    """A sentence read as one intent. `span` is the position of its free value.

    The other pieces are the frame. `is_grounded` is set once the value is found to name something
    that exists.
    """

    sentence: Sentence
    situation: Situation
    frames: Frames
    span: range
    is_grounded: bool = False
    _taken: set[Piece] = field(default_factory=set)

    @property
    def inside(self) -> Pieces:
        return self.sentence.pieces[self.span.start : self.span.stop]

    @property
    def value(self) -> str:
        return self.sentence.said(self.inside)

    @property
    def is_value_first(self) -> bool:
        return bool(self.span) and self.span.start == 0

    @property
    def frame(self) -> Pieces:
        return [piece for at, piece in enumerate(self.sentence.pieces) if at not in self.span]

    def says(self, *kinds: str) -> bool:
        """Whether the frame has a word of these classes."""
        return has(spelt(self.frame), *kinds)

    def take(self, *marks: Mark, most: int | None = None) -> Pieces:
        """The frame's placeholders of these kinds, which then count as read."""
        found = [p for p in self.frame if p.word in marks and p not in self._taken][:most]
        self._taken.update(found)
        return found

    def take_one(self, *marks: Mark) -> Piece | None:
        """The first placeholder of the first of these kinds that the frame has."""
        return next((piece for mark in marks for piece in self.take(mark, most=1)), None)

    def call(self, tool: str, **arguments: object) -> Reading:
        return Reading((call_of(tool, self.sentence.language, **arguments),))

    def ask(self, reading: Reading, waiting: Waiting, key: str, **values: object) -> Reading:
        return reading.asking(waiting, translate(key, self.sentence.language, **values))

    def refuse(self, reading: Reading, places: Iterable[int]) -> Reading:
        return self.ask(reading, Waiting.NOTHING, "household-unread", words=self.quoted(places))

    def answer(self, reading: Reading) -> Reading:
        """Return a question's reading, or ask back if it ignores words for another day or time."""
        unread = {*self.unread(reading)}
        places = [
            at
            for at, piece in enumerate(self.sentence.pieces)
            if at not in self.span
            and piece not in self._taken
            and (piece.word in _COUNTED or (at in unread and is_a(piece.word, "dating_words")))
        ]
        if not places:
            return reading
        return self.ask(
            reading, Waiting.NOTHING, "reminder-period-unread", words=self.quoted(places)
        )

    def unread(self, reading: Reading) -> list[int]:
        """The positions in the frame that neither the examples nor the call account for."""
        pieces = self.sentence.pieces
        words = [piece.word for piece in pieces]
        found = set(self.frames.unexplained(words, self.span))
        if any(call.tool in CHANGES for call in reading.calls):
            marks = (at for at, piece in enumerate(pieces) if piece.word in Mark)
            found |= {at for at in marks if at not in self.span and pieces[at] not in self._taken}
        # The examples have "if it isn't there", but "if it rains" is unread as a whole.
        for at in positions(words, "conditions", "exceptions") - {*self.span}:
            found |= {at} if found.intersection(range(at, at + _QUALIFIER_WORDS)) else set()
        further = min(positions(words, "further") - {0, 1, 2, *self.span}, default=len(words))
        found |= {*range(further, len(words))} - {*self.span}
        reason = min(positions(words, "reasons") - {*self.span}, default=len(words))
        rest = spelt(pieces[reason:])
        is_idle = not has(rest, "exceptions", "conditions", "subjects", "further")
        return sorted(at for at in found if at < reason or not is_idle or words[at] in Mark)

    def quoted(self, places: Iterable[int]) -> str:
        return quoted(self.sentence, places)


def quoted(sentence: Sentence, places: Iterable[int]) -> str:
    """The stretches of a sentence that have these positions, in quotation marks."""
    wanted, language = set(places), sentence.language
    # A stretch goes on over up to two words that were read.
    joined = wanted | {at + n for at in wanted for n in (1, 2) if wanted & {at + n + 1, at + 3}}
    stretches = groupby(enumerate(sentence.pieces), lambda each: each[0] in joined)
    texts = (sentence.said([piece for _, piece in run]) for is_in, run in stretches if is_in)
    return join_and([translate("quoted", language, text=literal(t)) for t in texts], language)
