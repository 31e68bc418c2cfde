"""Tools that start, explain, retry and cancel flow runs."""
