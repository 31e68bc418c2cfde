"""`python -m runtime.up.migrate_registry`: create or migrate the registry in a process of its own.

Otherwise `up` would keep SQLAlchemy and Alembic in memory for as long as it runs.
"""

import atexit
import gc
import json
import os
import subprocess
import sys
from pathlib import Path

from fleet.base.processes.stall_timeout import activity_of
from fleet.home.settings import Settings, load_settings
from standalone.base.errors import SetupFailed
from standalone.base.failure_output import cause_in
from standalone.base.polling import StallTimeout
from standalone.base.product import PRODUCT

_LOOK_SECONDS = 1.0


def make_registry(settings: Settings) -> Path | None:
    """Create or migrate the registry in a child process. Raises SetupFailed.

    Returns the registry's pre-migration backup.
    """
    with subprocess.Popen(
        [sys.executable, "-m", "runtime.up.migrate_registry"],
        cwd=PRODUCT,
        env=os.environ | settings.to_environment(),
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.PIPE,
        text=True,
    ) as process:
        output, errors = _output_of(process, settings.start_timeout)
    if process.returncode == 0:
        sys.stderr.write(errors)  # its warnings
        return Path(output) if output else None
    try:
        told = json.loads(output)
        error = SetupFailed(told["detail"], remedy=told["remedy"])
    except ValueError, KeyError, TypeError:
        error = SetupFailed(f"The registry could not be opened: {cause_in(errors)}")
    raise error


def _output_of(process: subprocess.Popen[str], timeout: float) -> tuple[str, str]:
    """The output of the process. Raises SetupFailed after `timeout` seconds without progress."""
    patience = StallTimeout(lambda: activity_of(process.pid), timeout=timeout)
    while True:
        try:
            return process.communicate(timeout=_LOOK_SECONDS)
        except subprocess.TimeoutExpired:
            if patience.is_over():
                process.kill()
                raise SetupFailed(
                    f"Opening the registry made no progress for {timeout:.0f} s "
                    "(MUSTER_START_TIMEOUT).",
                    remedy="Check its disk, or the database server in MUSTER_DATABASE_URL.",
                ) from None


def main() -> int:
    """Open the configured registry; print any failure as JSON."""
    from fleet.machines.registry.database import open_registry

    try:
        registry = open_registry(load_settings().registry_url)
    except SetupFailed as error:
        sys.stdout.write(json.dumps({"detail": error.detail, "remedy": error.remedy}))
        return 1
    registry.close()
    sys.stdout.write(str(registry.saved or ""))
    return 0


if __name__ == "__main__":
    gc.set_threshold(200_000)  # most of its time is imports
    atexit.register(gc.freeze)
    sys.exit(main())
