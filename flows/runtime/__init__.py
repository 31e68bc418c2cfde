"""What flows run on: hooks, locks, steps as tasks, registration and the fork server."""
