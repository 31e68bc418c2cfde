-- The household's changes of the last day, so that they can be undone. All entries of one `asker`
-- and `request` are one step. `before` and `after` are the row `row` of the table `subject`, as
-- JSON, or NULL where it did not exist. `at` is in seconds since 1970.

CREATE TABLE journal (
    id INTEGER PRIMARY KEY AUTOINCREMENT,
    asker TEXT NOT NULL,
    request TEXT NOT NULL,
    at REAL NOT NULL,
    subject TEXT NOT NULL,
    row INTEGER NOT NULL,
    before TEXT,
    after TEXT
) STRICT;
CREATE INDEX journal_by_step ON journal (asker, request);
CREATE INDEX journal_by_row ON journal (subject, row);

-- A list's key now ends with the signs of a name such as "C++" or "C#".
UPDATE list_items SET key = key
    || replace(hex(zeroblob(length(name) - length(replace(name, '+', '')))), '00', '+')
    || replace(hex(zeroblob(length(name) - length(replace(name, '#', '')))), '00', '#')
    WHERE name GLOB '*[A-Za-z][+#]*';
DELETE FROM list_mentions WHERE name GLOB '*[A-Za-z][+#]*';
