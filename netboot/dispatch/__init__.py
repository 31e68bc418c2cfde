"""Submit provisioning jobs to Prefect, and keep jobs and flow runs in sync."""
