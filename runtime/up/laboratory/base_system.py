"""Build the laboratory's base system, in a process of its own.

`up` runs this module while Prefect's server starts, and stops it like any other child.
"""

import sys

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


if __name__ == "__main__":
    sys.exit(main())
