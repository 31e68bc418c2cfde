"""Build the laboratory's base system, in a process of its own.

`up` runs this module while Prefect's server starts, and stops it like any other child. The
launcher starts it earlier, with few packages installed, and gives the id of a process to end with.
"""

import os
import select
import sys
import threading

from fleet.base.processes.descriptors import pidfd_open
from fleet.home.settings import load_settings
from lab.image import ensure_base
from standalone.base.errors import MusterError


def main() -> int:
    """Print each step, or the reason for a failure, to standard output."""
    try:
        ensure_base(load_settings(), progress=lambda step: print(step, flush=True))  # noqa: T201
    except MusterError as error:
        print(error)  # noqa: T201
        return 1
    return 0


def _end_with(process: int) -> None:
    select.select([process], [], [])
    os._exit(1)


if __name__ == "__main__":
    for pid in sys.argv[1:]:
        threading.Thread(target=_end_with, args=(pidfd_open(int(pid)),), daemon=True).start()
    sys.exit(main())
