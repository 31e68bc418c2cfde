"""Progress output: one line per step, updated live on a terminal."""

import os
import sys
import threading
import time
from collections.abc import Iterator
from contextlib import contextmanager
from typing import IO, Any, cast

from rich.console import Console
from rich.text import Text


def open_console(file: IO[str] | None = None) -> Console:
    """Create a console that writes to the given file, or to standard output."""
    # In a file, tables must not be wrapped at a terminal's 80 columns.
    width = None if sys.stdout.isatty() else 200
    return Console(file=file, highlight=False, soft_wrap=False, width=width)


class _Output:
    """Standard output that never fails.

    Output goes to /dev/null when the terminal was closed, or when Ctrl-C ended the pipe's reader.
    """

    def __init__(self) -> None:
        self._stream = sys.stdout

    def __getattr__(self, name: str) -> Any:
        return getattr(self._stream, name)

    def write(self, text: str) -> int:
        try:
            return self._stream.write(text)
        except OSError:
            self._give_up()
            return len(text)

    def flush(self) -> None:
        try:
            self._stream.flush()
        except OSError:
            self._give_up()

    def _give_up(self) -> None:
        nowhere = os.open(os.devnull, os.O_WRONLY)
        os.dup2(nowhere, self._stream.fileno())
        os.close(nowhere)


class Reporter:
    """Prints progress to standard output. A terminal shows the current step live.

    Without a terminal, a long step prints a line every `line_seconds`. Reporting never raises on a
    closed output.
    """

    def __init__(self, console: Console | None = None, *, line_seconds: float = 15.0) -> None:
        self.console = console or open_console(cast(IO[str], _Output()))
        self.line_seconds = line_seconds

    def say(self, text: str, style: str = "") -> None:
        """Print a line."""
        self.console.print(Text(text, style=style))

    def print_plain(self, text: str) -> None:
        """Print a line as it is, with its own colours and without wrapping."""
        self.console.file.write(f"{text}\n")
        self.console.file.flush()

    @contextmanager
    def step(self, what: str) -> Iterator[Step]:
        """Report a step: `✓ what (1.2 s)` when it is done, `✗ …` if it raises."""
        step = Step(self, what)
        began = time.monotonic()
        try:
            with self._shown(step):
                yield step
        except BaseException:
            self.say(f"✗ {what} ({time.monotonic() - began:.1f} s)", "red")
            raise
        sign, style = ("✗", "red") if step.has_failed else ("✓", "")
        self.say(f"{sign} {step.what} ({time.monotonic() - began:.1f} s)", style)

    @contextmanager
    def _shown(self, step: Step) -> Iterator[None]:
        if self.console.is_terminal:
            with self.console.status(step):
                yield
            return
        self.say(f"• {step.what}")
        has_ended = threading.Event()

        def repeat() -> None:
            while not has_ended.wait(self.line_seconds):
                self.say(f"  {step}")

        lines = threading.Thread(target=repeat, daemon=True)
        lines.start()
        try:
            yield
        finally:
            has_ended.set()
            lines.join()


class Step:
    """A running step; `what` may be changed while it runs."""

    def __init__(self, reporter: Reporter, what: str) -> None:
        self.what = what
        self.has_failed = False
        self._reporter = reporter
        self._detail = ""
        self._began = time.monotonic()

    def failed(self, what: str) -> None:
        """Mark the step as failed without raising."""
        self.what = what
        self.has_failed = True

    def detail(self, text: str) -> None:
        """Set the text that is shown beside the step."""
        self._detail = text

    def __str__(self) -> str:
        seconds = f"{time.monotonic() - self._began:.0f} s"
        return f"{self.what}, {seconds}" + (f": {self._detail}" if self._detail else "")

    def __rich__(self) -> Text:
        return Text(str(self), no_wrap=True, overflow="ellipsis")
