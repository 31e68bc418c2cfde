"""The household's calendars: download them, list their events, and keep local copies."""
