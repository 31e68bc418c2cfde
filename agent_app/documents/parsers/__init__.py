"""The parsers of untrusted files. They run in the sandbox, which has no other module of Muster."""
