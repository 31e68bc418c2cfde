-- `rule` repeats a reminder, as RFC 5545 text. It replaces `cron`, which `reminders/rows.py` converts
-- and then empties. `moved_to` lists the single rings of a series that are outside its rule, as ISO
-- times in JSON; one without an offset is a local time. A paused timer has `seconds_left` and no
-- `due_at`. `rung_until` is the start of the last ring, and outlasts its dismissal.

ALTER TABLE reminders ADD COLUMN rule TEXT;
ALTER TABLE reminders ADD COLUMN moved_to TEXT NOT NULL DEFAULT '[]';
ALTER TABLE reminders ADD COLUMN seconds_left INTEGER;
ALTER TABLE reminders ADD COLUMN is_alarm INTEGER NOT NULL DEFAULT 0;
ALTER TABLE reminders ADD COLUMN rung_until REAL;
