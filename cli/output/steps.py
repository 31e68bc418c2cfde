"""The progress of a command that can also print JSON."""

import sys
from collections.abc import Callable, Iterator
from contextlib import AbstractContextManager, contextmanager


def shown_steps(*, as_json: bool) -> Callable[[str], AbstractContextManager[Callable[[str], None]]]:
    """A function that shows a named step while it runs; beside JSON, on standard error."""
    from cli.output.progress import Reporter, open_console

    reporter = Reporter(open_console(sys.stderr) if as_json else None)

    @contextmanager
    def step(name: str) -> Iterator[Callable[[str], None]]:
        with reporter.step(name) as running:
            yield running.detail

    return step
