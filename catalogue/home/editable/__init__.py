"""Describe, validate and store changes of the settings that apply while Muster runs."""
