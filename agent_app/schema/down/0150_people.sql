-- Earlier versions show operators every conversation and reminder, and trust a reminder's text.

CREATE TEMP VIEW personal AS SELECT 'person-????????????.*' AS pattern;

INSERT INTO aside SELECT 'messages', id, 'personal-messages' FROM messages, personal
    WHERE conversation GLOB pattern;
INSERT INTO aside SELECT 'summaries', summaries.rowid, NULL FROM summaries, personal
    WHERE conversation GLOB pattern;
INSERT INTO aside SELECT 'tool_calls', id, NULL FROM tool_calls, personal
    WHERE conversation GLOB pattern;
INSERT INTO aside SELECT 'reminders', id, 'personal-reminders' FROM reminders
    WHERE owner GLOB 'household:*' OR sender GLOB 'household:*';

DELETE FROM messages WHERE conversation GLOB (SELECT pattern FROM personal);
DELETE FROM summaries WHERE conversation GLOB (SELECT pattern FROM personal);
DELETE FROM tool_calls WHERE conversation GLOB (SELECT pattern FROM personal);
DELETE FROM list_mentions WHERE conversation GLOB (SELECT pattern FROM personal);
DELETE FROM threads WHERE conversation GLOB (SELECT pattern FROM personal);
DELETE FROM reminders WHERE owner GLOB 'household:*' OR sender GLOB 'household:*';
DROP VIEW personal;

ALTER TABLE reminders DROP COLUMN sender;
ALTER TABLE reminders DROP COLUMN recipient;
ALTER TABLE reminders DROP COLUMN is_message;
