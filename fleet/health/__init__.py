"""Machine health: the models, and the rules for status and alerts. No I/O."""
