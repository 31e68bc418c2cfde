"""The registry: the database and rules of machines, tokens, grants, provisionings and events."""
