"""Changes to a running machine: commands, packages and power."""
