-- A series that no cron expression describes keeps only its next ring.

UPDATE reminders SET cron = cron_of(rule, moved_to, due_at, zone) WHERE rule IS NOT NULL;
INSERT INTO aside SELECT 'reminders', id, 'series' FROM reminders
    WHERE rule IS NOT NULL AND cron IS NULL AND due_at IS NOT NULL;
INSERT INTO aside SELECT 'reminders', id, 'paused-timers' FROM reminders
    WHERE seconds_left IS NOT NULL;
DELETE FROM reminders WHERE seconds_left IS NOT NULL;

ALTER TABLE reminders DROP COLUMN rule;
ALTER TABLE reminders DROP COLUMN moved_to;
ALTER TABLE reminders DROP COLUMN seconds_left;
ALTER TABLE reminders DROP COLUMN is_alarm;
ALTER TABLE reminders DROP COLUMN rung_until;
