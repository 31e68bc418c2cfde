-- A reminder's `owner` is a named key's requester, `room:NAME`, or empty for Muster's owner.
-- `owner_key` and `sender_key` are the ids of the named keys, so that a later key of that name gets
-- nothing. Where they are NULL, the agent fills in the present keys.
-- A single ring that `is_local` keeps its time of day when the site's zone changes.

ALTER TABLE reminders ADD COLUMN owner_key TEXT;
ALTER TABLE reminders ADD COLUMN sender_key TEXT;
ALTER TABLE reminders ADD COLUMN is_local INTEGER NOT NULL DEFAULT 0;

-- "In 20 minutes" was counted from an instant, and so is no whole minute.
UPDATE reminders SET is_local = 1
    WHERE kind = 'reminder' AND NOT is_message AND due_at = 60 * CAST(due_at / 60 AS INTEGER);

-- Operators and rooms shared their reminders. Each goes to its recipient, to its room, or to the
-- operator whom the journal or the audit shows to have set it. The rest stays with the owner.
UPDATE reminders SET owner = CASE
    WHEN recipient = 'owner' THEN ''
    WHEN recipient != '' THEN 'operator:' || recipient
    WHEN conversation GLOB 'room-?*' THEN 'room:' || substr(conversation, length('room-') + 1)
    ELSE (
        SELECT iif(setter GLOB 'operator:*', setter, '') FROM (SELECT coalesce(
            (
                SELECT asker FROM journal
                WHERE subject = 'reminders' AND row = reminders.id AND before IS NULL
            ),
            (
                SELECT iif(count(DISTINCT requester) = 1, requester, NULL) FROM tool_calls
                WHERE tool IN ('set_reminder', 'set_timer') AND outcome = 'ok'
                AND tool_calls.conversation = reminders.conversation
                AND instr(arguments, reminders.text)
            )
        ) AS setter)
    )
END WHERE owner = '';
UPDATE reminders SET recipient = '' WHERE sender = '';

-- An undo would write the shared owner back.
DELETE FROM journal WHERE subject = 'reminders';
