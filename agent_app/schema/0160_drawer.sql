-- The drawer's letters. Each one's file is agent/drawer/<sha256>. `dated` is the letter's own date.

CREATE TABLE letters (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    name TEXT NOT NULL UNIQUE,
    sha256 TEXT NOT NULL UNIQUE,
    bytes INTEGER NOT NULL,
    pages INTEGER NOT NULL,
    dated TEXT,
    kept_at TEXT NOT NULL,
    embedded_by TEXT
) STRICT;
CREATE INDEX letters_by_date ON letters (dated, id);

-- A sentence, or a row of a table. `words` is its text as it is searched, and `vector` is
-- little-endian float16 of length 1.
CREATE TABLE letter_passages (
    letter INTEGER NOT NULL REFERENCES letters (id) ON DELETE CASCADE,
    number INTEGER NOT NULL,
    page INTEGER NOT NULL,
    is_recognised INTEGER NOT NULL,
    text TEXT NOT NULL,
    words TEXT NOT NULL,
    vector BLOB,
    PRIMARY KEY (letter, number)
) STRICT;

-- Each letter's words, under its id. Trigrams also find a word inside a German compound.
CREATE VIRTUAL TABLE letter_words USING fts5 (words, tokenize = "trigram");
