"""`./muster`: the user-facing commands, and the supervisor behind `up`."""

import fleet  # noqa: F401 - turns telemetry off
