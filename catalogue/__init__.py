"""What Muster can do to machines and know about them, declared once.

Each file in `subjects/` declares the entries of one subject. Commands, tools, forms and Prefect
deployments are generated from them. The command line imports all subjects at every start, so they
import nothing slow at their top: no pydantic, no HTTP client.
"""

import fleet  # noqa: F401 - turns telemetry off
