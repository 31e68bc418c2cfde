"""Muster's certificate authority, and file encryption."""
