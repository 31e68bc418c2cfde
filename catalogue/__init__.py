"""What Muster can do to machines and know about them, declared once.

The files of each subject's folder declare its entries. Commands, tools, forms and Prefect
deployments are generated from them. The command line imports those files at every start, so they
import nothing slow at their top: no pydantic, no HTTP client. What is slow lies in `previews/`.
"""

import fleet  # noqa: F401 - turns telemetry off
