"""People's words become a safe full-text query."""

import sqlite3
from collections.abc import Iterator
from contextlib import closing

import pytest
from hypothesis import given
from hypothesis import strategies as st

from agent_app.memory.frequencies import Frequencies
from agent_app.memory.text import all_of, any_of, significant_words, words
from fleet.base.plain_text import storable

HOSTILE = st.one_of(
    st.text(),
    st.text(alphabet="\"'*^:(){}[]-+ \\NEAR AND OR NOT text rowid \0\ud800;--"),
    st.from_regex(r'"?[a-zé_]{0,5}"? (AND|OR|NOT|NEAR\() "?\*?', fullmatch=True),
)


@pytest.fixture(scope="module")
def connection() -> Iterator[sqlite3.Connection]:
    with closing(sqlite3.connect(":memory:", isolation_level=None)) as opened:
        opened.row_factory = sqlite3.Row
        opened.executescript(
            "CREATE VIRTUAL TABLE memory_text USING fts5"
            " (text, tokenize = 'unicode61 remove_diacritics 2');"
            "CREATE VIRTUAL TABLE memory_words USING fts5vocab (memory_text, row);"
            "INSERT INTO memory_text (text) VALUES ('Der Lüfter von node-3 heult'),"
            " ('the disk of node-3 is new'), ('naïve café')"
        )
        yield opened


@pytest.mark.parametrize(
    ("text", "expected"),
    [
        ("The fan, the FAN!", ["The", "fan"]),
        ("Lüfter lufter", ["Lüfter"]),
        ("node_3 node-3", ["node", "3"]),
        ("e\u0301te\u0301", ["été"]),
        ("'; DROP TABLE memories; --", ["DROP", "TABLE", "memories"]),
        ("", []),
        ('"*^():', []),
    ],
)
def test_words_come_once(text: str, expected: list[str]) -> None:
    """Words come without signs, each once whatever its case and accents."""
    assert expected == words(text)


@given(HOSTILE)
def test_no_text_breaks_a_query(connection: sqlite3.Connection, text: str) -> None:
    """Whatever is typed, both kinds of query are taken by SQLite."""
    found = words(text)
    Frequencies().of(connection, found)
    for expression in (any_of(found), all_of(found)):
        if expression:
            connection.execute(
                "SELECT rowid FROM memory_text WHERE memory_text MATCH ? ORDER BY rank",
                (expression,),
            ).fetchall()


@given(st.text(st.characters(max_codepoint=0x24F, categories=("L", "Nd", "P", "Z"))))
def test_what_is_stored_is_found(connection: sqlite3.Connection, text: str) -> None:
    """A stored text in Latin letters is found by each of its own words."""
    found = words(text)
    connection.execute("BEGIN")
    try:
        connection.execute("INSERT INTO memory_text (rowid, text) VALUES (9, ?)", (storable(text),))
        for word in found:
            hits = connection.execute(
                "SELECT rowid FROM memory_text WHERE memory_text MATCH ?", (all_of([word]),)
            ).fetchall()
            assert 9 in [hit["rowid"] for hit in hits]
    finally:
        connection.execute("ROLLBACK")


@pytest.mark.parametrize(
    ("text", "rows"),
    [("luf", [1]), ("NODE 3 dis", [2]), ("node", [1, 2]), ("cafe", [3]), ("node cafe", [])],
)
def test_all_of_wants_every_word(
    connection: sqlite3.Connection, text: str, rows: list[int]
) -> None:
    """A listing's query finds beginnings of words, and wants them all."""
    hits = connection.execute(
        "SELECT rowid FROM memory_text WHERE memory_text MATCH ? ORDER BY rowid",
        (all_of(words(text)),),
    )
    assert rows == [hit["rowid"] for hit in hits]


@pytest.mark.parametrize(
    ("counts", "total", "expected"),
    [
        ({"the": 60_000, "fan": 40}, 100_000, ["fan"]),
        ({"the": 60_000, "of": 70_000}, 100_000, ["the"]),
        ({"a": 900, "b": 90, "c": 800}, 100_000, ["b", "c"]),
        ({"the": 3, "fan": 1}, 4, ["fan", "the"]),
        ({"strange": 0, "the": 60_000}, 100_000, ["the", "strange"]),
        ({}, 0, []),
    ],
)
def test_common_words_tell_nothing(counts: dict[str, int], total: int, expected: list[str]) -> None:
    """Rare words are searched; common ones only when there is no other; rows are bounded."""
    assert expected == significant_words(list(counts), counts, total)


def test_counts_follow_the_memories(connection: sqlite3.Connection) -> None:
    """Words are counted again once many more memories are there."""
    frequencies = Frequencies()
    assert ({"NÖDE": 2}, 3) == frequencies.of(connection, ["NÖDE"])
    connection.execute("BEGIN")
    connection.executemany("INSERT INTO memory_text (text) VALUES (?)", [("node",)] * 10)
    assert ({"node": 12}, 13) == frequencies.of(connection, ["node"])
    connection.execute("ROLLBACK")
    assert ({"node": 2}, 3) == frequencies.of(connection, ["node"])
