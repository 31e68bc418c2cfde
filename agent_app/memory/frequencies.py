"""Document frequencies: how many memories contain a word."""

import sqlite3
from collections.abc import Sequence

from agent_app.memory.text import bare

_MOST_KNOWN = 10_000


class Frequencies:
    """Word counts, cached until the number of memories grows by 10 %.

    Counting a common word reads its whole posting list, and every question has common words. Use
    only in the store's thread.
    """

    def __init__(self) -> None:
        self._known: dict[str, int] = {}
        self._newest = 0
        self._total = 0

    def of(
        self, connection: sqlite3.Connection, words: Sequence[str]
    ) -> tuple[dict[str, int], int]:
        """Return the words' counts and the number of memories, both accurate to 10 %."""
        newest = connection.execute("SELECT max(id) FROM memory_text_docsize").fetchone()[0] or 0
        added = newest - self._newest
        if not 0 <= added <= self._total // 10 or len(self._known) > _MOST_KNOWN:
            total = connection.execute("SELECT count(*) FROM memory_text_docsize").fetchone()[0]
            self._known, self._newest, self._total = {}, newest, total
        asked = {word: bare(word) for word in words}
        new = [term for term in asked.values() if term not in self._known]
        marks = ", ".join("?" * len(new))
        found = connection.execute(
            f"SELECT term, doc FROM memory_words WHERE term IN ({marks})",  # noqa: S608 - marks
            tuple(new),
        )
        self._known |= dict.fromkeys(new, 0) | {row["term"]: row["doc"] for row in found}
        return {word: self._known[term] for word, term in asked.items()}, self._total
