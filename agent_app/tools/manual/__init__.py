"""The tool `search_manual`: passages of the shipped documentation."""
