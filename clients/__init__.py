"""One client for each service that Muster talks to: Prefect, Consul, and Muster's own API."""

import fleet  # noqa: F401 - turns telemetry off
