"""Watches a conversation's flow runs and reports their outcomes."""
