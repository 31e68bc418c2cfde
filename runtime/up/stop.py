"""Stop the `up` of a Muster home from another command."""

import os
import signal
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress

from fleet.base.processes.marked import end_leftovers
from fleet.home.settings import Settings
from runtime.claim import holder, lock_path
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded


@contextmanager
def stopped(settings: Settings) -> Iterator[None]:
    """Stop `up` as Ctrl-C does, wait for all its processes, and keep another from starting."""
    if running := holder(settings):
        with suppress(ProcessLookupError):
            os.kill(running.pid, signal.SIGTERM)
    with ExitStack() as held:
        timeout = settings.start_timeout
        try:
            held.enter_context(locks.hold(lock_path(settings), what="this home", timeout=timeout))
        except DeadlineExceeded:
            raise DeadlineExceeded(
                f"`muster up` still runs on {settings.home} after {timeout:.0f} s.",
                remedy="Stop it with Ctrl-C in its terminal, then try again.",
            ) from None
        end_leftovers(settings.home)
        yield
