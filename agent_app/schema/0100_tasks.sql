-- Diagnoses and proposed changes. `task` holds the fields of `Task`, as JSON. How far a change has
-- come is in `approvals` and `watched_runs`. A task `is_open` while Muster owes its follow-up.

CREATE TABLE tasks (
    id TEXT PRIMARY KEY,
    conversation TEXT NOT NULL,
    at TEXT NOT NULL,
    run TEXT,
    is_open INTEGER NOT NULL,
    task TEXT NOT NULL
) STRICT;
CREATE INDEX tasks_by_conversation ON tasks (conversation, at);
CREATE INDEX tasks_by_age ON tasks (is_open, at);
