"""The agent's database, logs and debug records, and the redaction of secrets in them."""
