INSERT INTO aside SELECT 'letters', id, 'letters' FROM letters;
INSERT INTO aside SELECT 'letter_passages', rowid, NULL FROM letter_passages;
INSERT INTO aside SELECT 'letter_words', rowid, NULL FROM letter_words;

DROP TABLE letter_words;
DROP TABLE letter_passages;
DROP TABLE letters;
