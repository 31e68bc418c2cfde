"""Submit provisioning jobs to Prefect, and keep both in agreement."""
