"""Provide llama.cpp: a prebuilt package, or a build from source."""
