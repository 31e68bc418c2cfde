-- A reminder that was set for another person has the `recipient`'s name, and its `sender` is the
-- requester that set it. A message is such a reminder that rings at once.

ALTER TABLE reminders ADD COLUMN sender TEXT NOT NULL DEFAULT '';
ALTER TABLE reminders ADD COLUMN recipient TEXT NOT NULL DEFAULT '';
ALTER TABLE reminders ADD COLUMN is_message INTEGER NOT NULL DEFAULT 0;
