"""Deploy Nomad jobs."""
