DROP TABLE journal;

UPDATE list_items SET key = rtrim(key, '+#') WHERE name GLOB '*[A-Za-z][+#]*';
DELETE FROM list_mentions WHERE name GLOB '*[A-Za-z][+#]*';
