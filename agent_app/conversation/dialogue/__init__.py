"""Turns several requests, references and follow-ups into a plan, without a language model."""
