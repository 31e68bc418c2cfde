"""Figures, not verdicts: each module measures one thing and prints what it saw."""

import fleet  # noqa: F401 - turns telemetry off
