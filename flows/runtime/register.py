"""`python -m flows.runtime.register`: create work pool, deployments and automation on the Prefect
server.

A second run changes nothing that is already correct.
"""

import atexit
import gc
import os
import sys

from clients.prefect.environment import prefect_environment
from fleet.home.settings import load_settings
from standalone.base.errors import MusterError


def main() -> int:
    """Deploy everything; returns the exit code. The server must be running."""
    settings = load_settings()
    os.environ.update(prefect_environment(settings))
    # Prefect reads its variables when it is first imported.
    import httpx  # noqa: PLC0415

    from flows.runtime import deployments  # noqa: PLC0415

    try:
        deployments.ensure_work_pool(settings)
        deployments.deploy(settings)
        deployments.ensure_automation(settings)
    except httpx.HTTPError as error:
        print(  # noqa: T201
            f"The Prefect server at {settings.prefect_url} refused the deployments: "
            f"{type(error).__name__}: {error}",
            file=sys.stderr,
        )
        return 1
    except MusterError as error:
        print(error, file=sys.stderr)  # noqa: T201
        return 1
    return 0


if __name__ == "__main__":
    gc.disable()  # the process ends within seconds, and most of them are imports
    atexit.register(gc.freeze)
    sys.exit(main())
