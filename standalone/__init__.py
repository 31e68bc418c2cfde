"""What Debian's own Python runs, so it stays at 3.11 and imports nothing else of Muster."""
