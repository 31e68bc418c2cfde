-- What the latest conversations are about: the fields of `Thread`, as JSON.

CREATE TABLE threads (
    conversation TEXT PRIMARY KEY,
    state TEXT NOT NULL
) STRICT;
