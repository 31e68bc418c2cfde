"""`muster up`: start everything, keep it running, and stop it in order."""
