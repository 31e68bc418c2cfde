"""Conversation handling: answers user messages one turn at a time."""
