"""Checks, findings, alerts and mutes in the registry."""
