"""Make, check and restore backups of a Muster home."""
