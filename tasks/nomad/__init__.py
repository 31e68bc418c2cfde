"""Work on Nomad jobs."""
