"""One external system per file: plain functions that do the work and return frozen values."""

import fleet  # noqa: F401 - turns telemetry off
