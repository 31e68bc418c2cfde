"""Write the progress of a download or a build to a run's log."""

import time
from collections.abc import Callable

from tasks.base.retry import Log

_TELL_EVERY = 5.0


def logged_progress(log: Log, clock: Callable[[], float] = time.monotonic) -> Callable[..., None]:
    """A callback that logs each new step at once, and percentages every few seconds."""
    told, last = clock() - _TELL_EVERY, ""

    def progress(what: str, percent: int | None) -> None:
        nonlocal told, last
        is_due = (percent or 0) >= 100 or clock() - told >= _TELL_EVERY  # noqa: PLR2004
        if what != last if percent is None else is_due:
            log.info("%s%s", what, "" if percent is None else f" ({percent} %)")
            told = clock()
        last = what

    return progress
