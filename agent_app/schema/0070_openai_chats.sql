-- Which conversation an OpenAI client's chat belongs to. `history` is a digest of the key and of
-- the user's messages so far.

CREATE TABLE openai_chats (
    conversation TEXT PRIMARY KEY,
    history TEXT NOT NULL
) STRICT;
CREATE INDEX openai_chats_history ON openai_chats (history);
