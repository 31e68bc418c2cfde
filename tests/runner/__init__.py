"""What `muster test` runs: its stages, and the queue of long tests."""
