"""Programs that Muster sends to machines, and runs there."""
