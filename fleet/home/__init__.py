"""Muster's own state: its settings, keys, certificates, stored files and TODO.md."""
