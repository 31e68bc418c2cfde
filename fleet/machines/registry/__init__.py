"""The registry: the database of machines, tokens, grants, jobs and events, and their rules."""
