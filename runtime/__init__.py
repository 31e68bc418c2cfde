"""How Muster's processes start and are supervised."""

import fleet  # noqa: F401 - turns telemetry off
