"""Steps on the cluster's members and jobs."""
