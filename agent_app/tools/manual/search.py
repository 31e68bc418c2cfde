"""Full-text search over the shipped documentation: BM25 in SQLite's FTS5, without a model."""

import math
import re
import sqlite3
import threading
import weakref
from collections import defaultdict
from collections.abc import Mapping, Sized
from functools import cache

from agent_app.intents.lexicon import lexicons, tokenize
from agent_app.tools.manual.pages import passages_of, read_page, route
from fleet.base.frozen import Frozen
from standalone.base.product import PRODUCT

_LONGEST_QUESTION = 2000
# The share of a question, weighted by the rarity of its words, that a passage must contain.
_LEAST_COVERAGE = 0.55
_HEADING_BONUS = 0.5
# A pasted error has names and addresses that no page contains, so a quoted run of words counts too.
_QUOTE_WORDS = 4
_ERROR_CODE = re.compile(r"\b[a-z]{3,}-[a-z][0-9][0-9a-f]\b")
_OPENING_BONUS = 1.2
# These pages mention everything, and explain how to do little.
_BACKGROUND = {
    "architecture",
    "benchmarks",
    "changelog",
    "glossary",
    "readme",
    "tested",
}
_BACKGROUND_WEIGHT = 0.4
# A guide comes before the other pages on its topic.
_PART_WEIGHTS = {"reference": 0.7, "design": 0.7}
# The table of contents, and pages for Muster's own developers.
_NOT_SEARCHED = {"index", "recipes", "stored-formats"}


class Passage(Frozen):
    """An excerpt of a manual page, in Markdown. `link` is its URL fragment in the web UI."""

    page: str
    title: str
    anchor: str
    text: str
    link: str


class Manual:
    """The manual's pages by name, with their search index. Thread-safe."""

    def __init__(self, texts: Mapping[str, str]) -> None:
        self.pages = {name: read_page(name, text, texts) for name, text in texts.items()}
        self._passages: list[Passage] = []
        self._weights: list[float] = []
        self._lock = threading.Lock()
        self._index = sqlite3.connect(":memory:", check_same_thread=False)
        weakref.finalize(self, self._index.close)
        self._index.execute(
            "CREATE VIRTUAL TABLE passages USING fts5(page, heading, text, tokenize=porter)"
        )
        for page in self.pages.values():
            if page.name in _NOT_SEARCHED:
                continue
            for section in page.sections:
                title = " › ".join(dict.fromkeys((page.title, section.title)))
                link = route(page.name, section.anchor)
                for at, (text, shown) in enumerate(passages_of(section)):
                    row = (f"{page.name} {page.title}", section.title, text)
                    self._index.execute("INSERT INTO passages VALUES (?, ?, ?)", row)
                    self._passages.append(
                        Passage(
                            page=page.name,
                            title=title,
                            anchor=section.anchor,
                            text=shown,
                            link=link,
                        )
                    )
                    self._weights.append(page_weight(page.name) * (1 if at else _OPENING_BONUS))

    def search(
        self, question: str, limit: int = 3, *, coverage: float = _LEAST_COVERAGE
    ) -> list[Passage]:
        """The best passage of each matching section, best first; [] if nothing matches well."""
        question = question[:_LONGEST_QUESTION]
        scores, covered, whole = defaultdict[int, float](float), defaultdict[int, float](float), 0.0
        for synonyms in concepts(question):
            hits: dict[int, float] = {}
            found = [*map(self._find, synonyms)]
            rarity = self._rarity({at for each in found for at in each})
            for each in found:
                # A rare synonym must not outrank the usual word.
                scale = rarity / self._rarity(each)
                for at, score in each.items():
                    hits[at] = max(score * scale, hits.get(at, 0))
            # BM25 saturates, so a column weight alone cannot favour the section about a word.
            for at in {at for word in synonyms for at in self._find(word, "heading:")}:
                hits[at] *= 1 + _HEADING_BONUS
            whole += rarity
            for at, score in hits.items():
                scores[at] += score
                covered[at] += rarity
        for quote in _quotes(question):
            covered.update(dict.fromkeys(self._find(quote), whole))
        ranked = sorted(
            (at for at in scores if covered[at] >= whole * coverage),
            key=lambda at: -scores[at] * covered[at] * self._weights[at],
        )
        best: dict[str, Passage] = {}
        for at in ranked:
            best.setdefault(self._passages[at].link, self._passages[at])
        return [*best.values()][:limit]

    def openings(self) -> list[Passage]:
        """The first passage of each section."""
        return [*{each.link: each for each in reversed(self._passages)}.values()][::-1]

    def programs_in(self, question: str) -> list[str]:
        """The glossary's entries for the programs that a question names."""
        rows = (each.text for each in self._passages if each.link == route("glossary", "programs"))
        words = {*re.findall(r"\w+(?:\.\w+)?", question[:_LONGEST_QUESTION].lower())}
        return [each for each in rows if each.partition(":")[0].lower() in words]

    def is_quoted(self, question: str) -> bool:
        """Whether the question quotes a page, as a pasted error message does."""
        return any(map(self._find, _quotes(question[:_LONGEST_QUESTION])))

    def _rarity(self, hits: Sized) -> float:
        return math.log(1 + (len(self._passages) + 1) / (len(hits) + 0.5))

    def _find(self, phrase: str, column: str = "") -> dict[int, float]:
        words = " ".join(re.findall(r"[^\W_]+", phrase))
        query = "SELECT rowid - 1, -bm25(passages, 2, 6, 1) FROM passages WHERE passages MATCH ?"
        with self._lock:
            return dict(self._index.execute(query, (f'{column}"{words}"',)))


@cache
def manual() -> Manual:
    """The manual that was shipped with this code. The first call reads and indexes it."""
    patterns = ("README.md", "CHANGELOG.md", "docs/**/*.md")
    paths = [path for pattern in patterns for path in sorted(PRODUCT.glob(pattern))]
    return Manual({path.stem.lower(): path.read_text("utf-8") for path in paths})


@cache
def page_weight(page: str) -> float:
    if page in _BACKGROUND:
        return _BACKGROUND_WEIGHT
    path = next(PRODUCT.glob(f"docs/*/{page}.md"), None)
    return _PART_WEIGHTS.get(path.parent.name, 1) if path else 1


def keywords(question: str) -> str:
    """The question's content words, in English as far as the glossary has them."""
    return " ".join(
        word for each in concepts(question[:_LONGEST_QUESTION]) for word in sorted(each)
    )


def concepts(question: str) -> list[frozenset[str]]:
    """The question's content words, each with its synonyms or translations."""
    readings = [tokenize(question, lexicon, ()) for lexicon in lexicons("manual")]
    tokens = min(readings, key=lambda reading: sum(token.tag == "word" for token in reading))
    found = defaultdict[int, set[str]](set)
    for token in tokens:
        if token.tag not in {"-", "ip"} and token.text[0].isalnum():
            found[token.at].add(token.value or token.tag)
    return [*dict.fromkeys(map(frozenset, found.values()))]


def _quotes(question: str) -> list[str]:
    """Extract exact search phrases: error codes, and word n-grams with at most one stopword."""
    words, english = re.findall(r"\w+", question.lower()), lexicons("manual")[0]
    runs = [words[at : at + _QUOTE_WORDS] for at in range(len(words) - _QUOTE_WORDS + 1)]
    telling = [run for run in runs if sum(english.get((word,)) == "-" for word in run) <= 1]
    return [*_ERROR_CODE.findall(question.lower()), *map(" ".join, telling)]
