"""Prefect flows: one action per file, each readable as a runbook."""

import fleet  # noqa: F401 - turns telemetry off
