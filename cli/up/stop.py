"""Stop the `up` of a Muster home from another command."""

import os
import signal
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress

from cli.up.claim import holder, lock_path
from fleet.errors import DeadlineExceeded
from fleet.host import locks
from fleet.host.processes import end_leftovers
from fleet.settings import Settings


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
