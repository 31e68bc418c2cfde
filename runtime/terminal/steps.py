"""The progress of a command that can also print JSON."""

import sys
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from typing import TYPE_CHECKING

if TYPE_CHECKING:
    from runtime.terminal.progress import Reporter
    from tasks.backups.work import Steps


def shown_steps(*, as_json: bool) -> Steps:
    """A function that shows a named step while it runs; beside JSON, on standard error."""
    from runtime.terminal.progress import Reporter, open_console

    return steps_of(Reporter(open_console(sys.stderr) if as_json else None))


def steps_of(reporter: Reporter) -> Steps:
    @contextmanager
    def step(name: str) -> Iterator[Callable[[str], None]]:
        with reporter.step(name) as running:
            yield running.detail

    return step
