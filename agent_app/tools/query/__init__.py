"""The tool `query_fleet`: questions about the registry, health and history."""
