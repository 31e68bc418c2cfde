"""Threads of the API process that watch the fleet: health, Nomad jobs, alerts and power."""
