"""Applications: jobs that run a Compose file."""
