"""What the launcher runs before Muster has its own Python."""
