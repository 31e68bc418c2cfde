"""Submit provisionings to Prefect, and keep provisionings and flow runs in sync."""
