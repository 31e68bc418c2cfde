"""The day's plan: the calendars' events and the reminders together."""
