"""Perform the catalogue's operations, whatever their subject."""
