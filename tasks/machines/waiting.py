"""Wait for a machine or a server to reach a state."""

import time
from collections.abc import Callable
from typing import TypeVar

from fleet.errors import DeadlineExceeded, MusterError

T = TypeVar("T")

_POLL_SECONDS = 2.0


def wait_until(check: Callable[[], T | None], seconds: float, problem: str, remedy: str) -> T:
    """Poll until `check` returns something true, and return that. Raises DeadlineExceeded.

    Errors count as "not yet": machines and servers that are starting fail in many ways.
    """
    deadline, pause = time.monotonic() + seconds, _POLL_SECONDS / 8
    while True:
        cause = ""
        try:
            if found := check():
                return found
        except MusterError as error:
            cause = f" {error.detail}"
        if time.monotonic() > deadline:
            raise DeadlineExceeded(f"{problem} after {seconds:.0f} s.{cause}", remedy=remedy)
        time.sleep(pause)
        pause = min(2 * pause, _POLL_SECONDS)
