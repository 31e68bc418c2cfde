"""Wait for a machine or a server to reach a state."""

from collections.abc import Callable

from standalone.base import polling
from standalone.base.errors import MusterError

_POLL_SECONDS = 2.0


def wait_until[T](check: Callable[[], T | None], seconds: float, problem: str, remedy: str) -> T:
    """`polling.wait_until` for machines and servers, which fail in many ways while they start."""
    return polling.wait_until(
        check,
        timeout=seconds,
        problem=problem,
        remedy=remedy,
        ignore=(MusterError,),
        pause=_POLL_SECONDS,
    )
