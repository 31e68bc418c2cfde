"""The support bundle: one pseudonymised text for a bug or hardware report."""
