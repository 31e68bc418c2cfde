"""Read a Compose file, and turn it into the release that a machine runs."""
