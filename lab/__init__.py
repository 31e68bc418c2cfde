"""Simulated machines: Debian 13 in systemd-nspawn, each in its own network namespace."""

import fleet  # noqa: F401 - turns telemetry off
