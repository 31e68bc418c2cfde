"""Understand sentences that match no template, by their similarity to examples."""
