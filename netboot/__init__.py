"""The API for machines and operators, and the outbox that submits provisionings to Prefect."""

import fleet  # noqa: F401 - turns telemetry off
