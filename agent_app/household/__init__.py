"""Reads requests about timers, reminders, lists, the clock, dates and units, in free wording."""
