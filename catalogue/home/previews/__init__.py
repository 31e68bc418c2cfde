"""The checks and texts of the previews of changes to Muster itself."""
