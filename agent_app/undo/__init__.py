"""One undo for the household: a journal of changed rows that knows no subject."""
