"""Recognise and synthesise speech, on this computer or on a server."""
