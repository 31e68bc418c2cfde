-- In earlier versions, operators and rooms share their reminders. The recipient and the
-- conversation tell the next update whose they are.

UPDATE reminders SET recipient = substr(owner, length('operator:') + 1) WHERE owner GLOB 'operator:*';
UPDATE reminders SET owner = '' WHERE owner GLOB 'operator:*' OR owner GLOB 'room:*';
DELETE FROM journal WHERE subject = 'reminders';

ALTER TABLE reminders DROP COLUMN owner_key;
ALTER TABLE reminders DROP COLUMN sender_key;
ALTER TABLE reminders DROP COLUMN is_local;
