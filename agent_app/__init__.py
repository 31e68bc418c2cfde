"""The agent: a pipecat pipeline that manages the machines through chat and voice."""

import fleet  # noqa: F401 - turns telemetry off
