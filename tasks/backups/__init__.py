"""Make, check and restore backups of the home and of volumes."""
