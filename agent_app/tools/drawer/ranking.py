"""Decides which letter answers a question, and with which passages. Pure."""

import math
from collections.abc import Collection, Mapping, Sequence
from dataclasses import dataclass
from datetime import date
from itertools import accumulate

from agent_app.memory.vectors import Vectors
from agent_app.tools.attachments.values import has_kind
from agent_app.tools.drawer.letters import Letter, Passage
from agent_app.tools.drawer.words import Asked, Term, pattern, searchable

Weights = Mapping[Term, float]

# Among its first passages, those that are no sentences name a letter's sender and subject.
_HEAD, _LONGEST_TITLE = 10, 90
# Characters: of a quotation, of a neighbour in it, and of the opening that stands for a letter.
_QUOTED, _NEIGHBOUR, _OPENING = 480, 200, 900
# A rival has this share of the best score. An equal has nearly all of it.
_RIVAL_PASSAGE, _RIVAL_LETTER, _EQUAL = 0.85, 0.92, 0.97
# What a value gains from the words beside it, which are patterns of words.yaml.
_CUES = {"amount": {"total": 0.45, "price": 0.25}, "date": {"deadline": 0.15}}
_MAIN = 0.5
# So many kinds of text have these that finding one proves little.
_VAGUE = frozenset({"count", "person", "place"})


@dataclass(frozen=True)
class Hit:
    """A letter's answer. `ranked` are its passages, best first. `quoted` starts on that page.

    `coverage` is the weighted share of the question's words that the letter has. `known` and
    `unknown` count its subjects, and the head has those that are `named`. The question's things
    that the letter does not mention are `missing`.
    """

    letter: Letter
    passages: Sequence[Passage]
    ranked: Sequence[Passage]
    quoted: Sequence[Passage]
    score: float
    coverage: float
    known: int
    unknown: int
    named: int
    missing: Sequence[str]
    has_value: bool

    @property
    def is_only_named(self) -> bool:
        """Whether the question names the letter, and nothing in it."""
        return self.named == self.known > 0


def weights_of(asked: Asked, having: Mapping[Term, Collection[int]], total: int) -> Weights:
    """Weigh the question's terms, rare ones highest. An unmatched compound is left to its parts."""
    return {
        term: term.weight * math.log(2 + total / max(1, len(having[term])))
        for term in asked.terms
        if having[term] or not term.has_parts
    }


def likeliest(
    weights: Weights, having: Mapping[Term, Collection[int]], newest: Sequence[int], most: int
) -> list[int]:
    """The letters with the most weight of the words. Equal ones keep their order in `newest`."""
    scores = dict.fromkeys(newest, 0.0)
    for term, weight in weights.items():
        for letter in having[term]:
            scores[letter] += weight
    return [*filter(scores.get, sorted(scores, key=scores.__getitem__, reverse=True)[:most])]


def hit_in(
    letter: Letter,
    passages: Sequence[Passage],
    asked: Asked,
    weights: Weights,
    vector: Vectors | None,
) -> Hit:
    """Score a letter and its passages for a question.

    `vector` is the question's, scaled by how far the embedding model can be trusted.
    """
    name, total = searchable(letter.name.rpartition(".")[0]), sum(weights.values()) or 1
    whole = name + "".join(each.words for each in passages)
    head = name + "".join(each.words for each in passages[:_HEAD] if _is_title(each))
    found = {term: share for term in weights if (share := term.found_in(whole))}
    in_head = {term: term.found_in(head) for term in found}
    rows = {term: [term.found_in(each.words) for each in passages] for term in found}
    subjects = [term for term in asked.subjects if term in found]
    excused = [t for t in asked.subjects if t in weights and t not in found and asked.may_lack(t)]
    details = [rows[term] for term in subjects if not in_head[term]]

    near = [_cosine(each, vector) for each in passages]
    values = _values(letter, passages, asked)
    words = _word_scores(rows, {t: weights[t] for t in found}, in_head, len(passages))
    # "How much is the gas bill?" asks for its total, and not for the row "Gas used".
    totals = [asked.kinds[:1] == ("amount",) and _is_total(each) for each in passages]
    mains = [0 if details else _MAIN * each for each in totals]
    scores = [sum(parts) for parts in zip(words, near, values, mains, strict=True)]
    order = sorted(range(len(passages)), key=lambda at: -scores[at])
    best = order[0]

    def share_of(shares: Mapping[Term, float]) -> float:
        return sum(weights[term] * share for term, share in shares.items()) / total

    together = {t: max(in_head[t], *rows[t][max(0, best - 1) : best + 2]) for t in found}
    score = share_of(found) + 0.3 * (share_of(in_head) + share_of(together))
    is_whole = not (details or asked.kinds)
    # A word that occurs only once may be what is asked for, even in the head.
    once = [_best_of(rows[term], order) for term in subjects if sum(rows[term]) == 1]
    further = [
        *(at for at in order[1:3] if scores[at] >= _RIVAL_PASSAGE * scores[best]),
        *(_best_of(row, order) for row in (values, totals, *details)),
        *(at for at in once if passages[at].page == passages[best].page),
    ]
    return Hit(
        letter,
        passages,
        ranked=[passages[at] for at in order],
        quoted=_opening(passages) if is_whole else _quotation(passages, best, further),
        score=score + 0.5 * max(near) + 0.25 * values[best],
        coverage=share_of(found) / (1 - share_of(dict.fromkeys(excused, 1)) or 1),
        known=len(subjects),
        unknown=len(asked.subjects) - len(subjects) - len(excused),
        named=len(subjects) - len(details),
        missing=[n for n, own in asked.things.items() if not own <= {t.word for t in found}],
        has_value=values[best] > 0,
    )


def answering(hits: Sequence[Hit], asked: Asked) -> list[Hit]:
    """The best letter, and its rival if it has one. Of equal letters, the newest comes first."""
    if not (ranked := sorted(hits, key=lambda each: -each.score)):
        return []
    best = ranked[0]
    close = [e for e in ranked if e.score >= _RIVAL_LETTER * best.score and e.known >= best.known]
    equal = [e for e in close if asked.has("newest") or e.score >= _EQUAL * best.score]
    first = max(equal, key=lambda each: each.letter.dated or date.min)
    return [first, *(each for each in close if each is not first)][: 1 if first.missing else 2]


def _best_of(has: Sequence[float], order: Sequence[int]) -> int:
    """The index of the best passage with a non-zero `has`, or else of the best of all."""
    return next((at for at in order if has[at]), order[0])


def _quotation(passages: Sequence[Passage], best: int, further: Sequence[int]) -> list[Passage]:
    """The best passage with as many of its neighbours, and of the further ones, as fit."""
    chosen, page = {passages[best]}, passages[best].page

    def around(*steps: int) -> list[Passage]:
        near = (passages[best + step] for step in steps if 0 <= best + step < len(passages))
        return [each for each in near if each.page == page and len(each.text) <= _NEIGHBOUR]

    others = [passages[at] for at in further if at != best]
    for each in [*others[:1], *around(1, -1), *others[1:]]:
        if sum(len(known.text) for known in {*chosen, each}) <= _QUOTED:
            chosen.add(each)
    return sorted(chosen, key=lambda each: (each.page != page, each.number))


def _opening(passages: Sequence[Passage]) -> Sequence[Passage]:
    sizes = accumulate(len(each.text) for each in passages)
    return passages[: sum(size <= _OPENING for size in sizes)]


def _word_scores(
    rows: Mapping[Term, Sequence[float]], weights: Weights, in_head: Weights, count: int
) -> list[float]:
    """Score each passage by the question's words that it has, plus a share of its neighbours'.

    The share finds answers that repeat no word of the question, such as "It costs £52".
    """
    # A word that names the letter, or fills it, says little about the place in it.
    local = {
        term: weights[term] * (0.2 if in_head[term] else 1) / math.sqrt(max(1, sum(row)))
        for term, row in rows.items()
    }
    most = (sum(local.values()) + sum(weights.values())) / 2 or 1
    own = [sum(local[t] * rows[t][at] for t in rows) / most for at in range(count)]
    before, after = [0, *own], [*own[1:], 0]
    return [own[at] + 0.4 * before[at] + 0.15 * after[at] for at in range(count)]


def _is_title(passage: Passage) -> bool:
    is_short = len(passage.text) <= _LONGEST_TITLE and not passage.text.endswith(".")
    return is_short and not has_kind("amount", passage.text)


def _values(letter: Letter, passages: Sequence[Passage], asked: Asked) -> list[float]:
    """Score each passage by whether it has the kind of value that is asked for.

    The letter's own date scores less, since it seldom answers "when".
    """
    values = [_value(each, asked) for each in passages]
    if letter.dated and "date" in asked.kinds:
        values[next((e.number for e in passages if has_kind("date", e.text)), 0)] /= 4
    return values


def _value(passage: Passage, asked: Asked) -> float:
    """What a passage gains by having the kind of value that is asked for."""
    kind = next((kind for kind in asked.kinds if has_kind(kind, passage.text)), None)
    if kind is None:
        return 0
    cues = [gain for cue, gain in _CUES.get(kind, {}).items() if pattern(cue).search(passage.words)]
    is_partial = kind == "amount" and pattern("partial").search(passage.words)
    gain = (0.4 if kind in _VAGUE else 1) * (1 if kind == asked.kinds[0] else 0.8)
    return gain + (0 if is_partial else max(cues, default=0))


def _is_total(passage: Passage) -> bool:
    is_called_so = pattern("total").search(passage.words) and has_kind("amount", passage.text)
    return bool(is_called_so) and not pattern("partial").search(passage.words)


def _cosine(passage: Passage, vector: Vectors | None) -> float:
    return 0 if vector is None or passage.vector is None else max(0, float(passage.vector @ vector))
