"""The encrypted files of a restic repository, which Muster reads and adds for a member's restic."""
