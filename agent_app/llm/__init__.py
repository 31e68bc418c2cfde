"""Requests to one model server: request adapters, stream parsing and sampling."""
