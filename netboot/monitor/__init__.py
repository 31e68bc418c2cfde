"""Health checks and notifications. Both run as threads of the API process."""
