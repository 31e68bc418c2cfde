"""Cuts a document into passages, and finds those that a question is about. Pure."""

import math
import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from functools import cache
from itertools import pairwise

from agent_app.documents.reading import Document
from fleet.base.messages import fold, word_list

_PASSAGE = 600
# Without its ending, a word also finds its other forms and the compounds that it is part of.
_ENDING = re.compile(r"(?<=\w{4})(ations?|ungen|ung|ing|ed|en|es|er|st|[est])$")
_SHORTEST_PART = 4
# A passage that scores less than this share of the best is not worth its reading time.
_LEAST_SHARE = 0.4
_SYNONYM_WEIGHT = 0.6


@dataclass(frozen=True, order=True)
class Passage:
    """`number` counts through the document, from 0. `page` counts from 1."""

    number: int
    page: int
    text: str


def passages_of(document: Document) -> list[Passage]:
    pieces = [(n, text) for n, page in enumerate(document.pages, 1) for text in _cut(page)]
    return [Passage(number, *piece) for number, piece in enumerate(pieces)]


def length(passages: Sequence[Passage]) -> int:
    """The passages' size in bytes, which follows their tokens more closely than letters do."""
    return sum(len(each.text.encode()) for each in passages)


def joined(passages: Sequence[Passage]) -> str:
    """The passages' text, with a mark where some are left out."""
    after_gaps = {b for a, b in pairwise(passages) if b.number - a.number > 1}
    return "\n".join(("[…]\n" if each in after_gaps else "") + each.text for each in passages)


def in_parts(passages: Sequence[Passage], size: float) -> list[list[Passage]]:
    """Consecutive passages, in parts of at most `size` bytes if no passage is larger."""
    parts: list[list[Passage]] = []
    for each in passages:
        if not parts or length([*parts[-1], each]) > size:
            parts.append([])
        parts[-1].append(each)
    return parts


def best_passages(passages: Sequence[Passage], words: Sequence[str], size: float) -> list[Passage]:
    """The passages with the rarest of these words, up to `size` bytes, in the document's order."""
    scores = [0.0] * len(passages)
    texts = [fold(each.text) for each in passages]
    for word in words:
        own, alike = _pattern([word]), _pattern([word, *_synonyms().get(stem(word), ())])
        hits = {at: len(found) for at, text in enumerate(texts) if (found := alike.findall(text))}
        for at, count in hits.items():
            weight = 1 if own.search(texts[at]) else _SYNONYM_WEIGHT
            scores[at] += weight * math.log(1 + len(texts) / len(hits)) * count / (count + 0.5)
    least = _LEAST_SHARE * max(scores)
    fitting = [each for each, score in zip(passages, scores, strict=True) if score > least]
    ranked = sorted(fitting, key=lambda each: -scores[each.number])
    return sorted(in_parts(ranked, size)[0]) if ranked else []


def keywords(question: str, name: str) -> list[str]:
    """The words that say what is asked, without the file's name."""
    idle = words_of("idle", "files", "reading", "pointing")
    said = re.findall(r"\w\w+|\d", fold(question).replace(fold(name), " "))
    return [*dict.fromkeys(word for word in said if word not in idle)]


def is_summary(question: str, name: str) -> bool:
    """Whether it asks about a file as a whole: "what does it say?", unlike "what is that?"."""
    words = {*re.findall(r"\w+", fold(question))}
    is_whole = not words or fold(name) in fold(question) or words & words_of("files", "reading")
    return bool(is_whole) and not keywords(question, name)


@cache
def words_of(*kinds: str) -> frozenset[str]:
    """The words of these lists in attachments.ftl, in all languages."""
    return frozenset(fold(w) for kind in kinds for w in word_list(f"attachment-words-{kind}"))


def share_found(words: Sequence[str], document: Document) -> float:
    """How many of the words, or of their synonyms, the document has; 0 if there are none."""
    text = fold("\n".join(document.pages))
    patterns = (_pattern([word, *_synonyms().get(stem(word), ())]) for word in words)
    return sum(bool(each.search(text)) for each in patterns) / max(1, len(words))


def _cut(text: str) -> Iterator[str]:
    """Pieces that end with a paragraph, or else a sentence, a line or a word."""
    start = 0
    while len(text) - start > _PASSAGE:
        ends = (
            text.rfind(mark, start + _PASSAGE // 3, start + _PASSAGE) + len(mark)
            for mark in ("\n\n", ".\n", "\n", ". ", " ")
        )
        end = next((each for each in ends if each > start + 1), start + _PASSAGE)
        if piece := text[start:end].strip("\n").rstrip():
            yield piece
        start = end
    if piece := text[start:].strip("\n"):
        yield piece


def stem(word: str) -> str:
    return _ENDING.sub("", word)


def _pattern(words: Sequence[str]) -> re.Pattern[str]:
    def part(root: str) -> str:
        if root.isdigit():
            return rf"(?<!\d){root}(?!\d)"
        is_short = len(root) < _SHORTEST_PART and root.isalpha()
        return rf"\b{root}(?:s|e|en|ing|ment|able)?\b" if is_short else re.escape(root)

    return re.compile("|".join(part(stem(word)) for word in words))


@cache
def _synonyms() -> dict[str, list[str]]:
    """Each stem's group. The languages share the groups, since a letter may be in either."""
    keys = (f"attachment-words-{topic}" for topic in word_list("attachment-topics", "en"))
    groups = [[*map(fold, word_list(key))] for key in keys]
    return {stem(word): group for group in groups for word in group}
