"""Rooms in which Muster listens and speaks."""
