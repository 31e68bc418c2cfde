"""`python -m flows.runtime.register`: create work pool, deployments and automation on the Prefect
server.

A second run changes nothing that is already correct. With `--wait`, it loads the flows while the
server is still starting.
"""

import atexit
import gc
import os
import sys
from functools import partial
from importlib import import_module

from clients.prefect.environment import prefect_environment
from fleet.home.settings import load_settings
from standalone.base.errors import MusterError
from standalone.base.polling import wait_until


def main() -> int:
    """Deploy everything; returns the exit code."""
    settings = load_settings()
    os.environ.update(prefect_environment(settings))
    # Prefect reads its variables when it is first imported.
    import httpx  # noqa: PLC0415

    from clients.http_check import answers  # noqa: PLC0415
    from flows.runtime import deployments  # noqa: PLC0415

    try:
        if "--wait" in sys.argv:
            import_module("flows.operations")
            is_up = partial(answers, f"{settings.prefect_url}/api/health")
            wait_until(is_up, timeout=settings.ready_timeout, what="Prefect's server", pause=0.2)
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
