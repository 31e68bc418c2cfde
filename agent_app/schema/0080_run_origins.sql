-- Where a watched run was asked for. The page keeps its own buttons' runs out of the chat.

ALTER TABLE watched_runs ADD COLUMN origin TEXT NOT NULL DEFAULT 'chat';
