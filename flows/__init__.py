"""Prefect flows: one action per file, each readable as a runbook."""

import fleet  # noqa: F401 - turns telemetry off

# Released module names that have moved are found there.
__path__.append(f"{__path__[0]}/aliases")
