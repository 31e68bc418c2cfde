"""Measurements of voice: latency, accuracy and safety."""
