"""The HTTP API: routes and middleware."""
