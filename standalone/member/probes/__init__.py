"""Scripts that run on a machine as root and print JSON."""
