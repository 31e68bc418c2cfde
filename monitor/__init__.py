"""Threads of the API process that watch the fleet: health, Nomad jobs, alerts and power."""

import fleet  # noqa: F401 - turns telemetry off
