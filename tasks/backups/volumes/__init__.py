"""Back up and restore the host volumes of Nomad jobs."""
