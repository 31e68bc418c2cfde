"""The flow runtime: hooks, locks, steps as tasks, registration and the fork server."""
