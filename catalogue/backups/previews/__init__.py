"""The checks and texts of the previews of restores and moves."""
