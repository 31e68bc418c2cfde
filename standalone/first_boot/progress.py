"""Run steps until all are done, and show them on a console. Needs only the standard library."""

import os
import select
import subprocess
import sys
import time
from collections import deque
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path

from standalone.base.atomic_files import atomic_write
from standalone.first_boot.terminal import LOGIN_HINT, ROWS, Terminal, plain, wrapped

TITLE = "Muster is setting up this PC"
_FIRST_PAUSE, _LONGEST_PAUSE = 15, 600
_MANY = 3
_START_OVER = " If this goes on, install this PC from the stick again."


class Stuck(Exception):
    """A step cannot go on now. The text says why, and what the owner can do.

    With `is_waiting`, the cause is outside this PC, and another attempt costs little.
    """

    def __init__(self, text: str, *, is_waiting: bool = False) -> None:
        super().__init__(text)
        self.is_waiting = is_waiting


@dataclass(frozen=True)
class Step:
    """A step with a `record` is not repeated once it is done; the others run in each attempt."""

    title: str
    work: Callable[["Progress"], None]
    record: str = ""


def pause_after(failures: int) -> int:
    """Seconds until the next attempt. Pure."""
    return min(_FIRST_PAUSE * 2**failures, _LONGEST_PAUSE)


def page(titles: Sequence[str], at: int, state: str, output: Sequence[str], foot: str) -> list[str]:
    """The steps with the state of the one `at`, and the output that fits below them. Pure."""
    marks = ["done"] * at + [" >> "] + ["    "] * len(titles)
    head = [TITLE, "", *(f"  {mark}  {title}" for mark, title in zip(marks, titles, strict=False))]
    head += ["", *wrapped([state]), ""]
    room = ROWS - len(head) - 2
    shown = wrapped(output)[-room:]
    return [*head, *shown, *[""] * (room + 1 - len(shown)), foot]


class Progress:
    """The steps' records are files in `folder`. What their programs print is also logged."""

    def __init__(self, terminal: Terminal, steps: Sequence[Step], folder: Path) -> None:
        self._terminal, self._steps, self._folder = terminal, steps, folder
        self._output = deque[str](maxlen=ROWS)
        self._at, self._began = 0, time.monotonic()

    def complete(self) -> None:
        """Return when all steps are done, however many attempts that takes."""
        self._log(TITLE)
        failures = 0
        while True:
            try:
                return self._attempt()
            except (Stuck, OSError) as stuck:
                is_waiting = isinstance(stuck, Stuck) and stuck.is_waiting
                self._log(str(stuck))
                advice = _START_OVER if failures >= _MANY and not is_waiting else ""
                self.pause(f"{stuck}{advice}", pause_after(0 if is_waiting else failures))
                failures += not is_waiting

    def pause(self, why: str, seconds: float, then: str = "Next attempt") -> None:
        """Show `why` for so long, or until somebody presses Enter."""
        self._terminal.forget_keys()
        end = time.monotonic() + seconds
        while (left := end - time.monotonic()) > 0:
            self._show(why, f"{then} in {left:.0f} s.   Enter: now")
            if b"\n" in self._terminal.keys(min(left, 1)):
                return

    def run(self, *command: str, environment: Mapping[str, str] | None = None) -> bool:
        """Run a program, and show what it prints. Returns whether it succeeded."""
        with subprocess.Popen(
            command,
            stdin=subprocess.DEVNULL,
            stdout=subprocess.PIPE,
            stderr=subprocess.STDOUT,
            env={**os.environ, **(environment or {})},
            start_new_session=True,  # without the console, so nothing can ask a question there
        ) as process:
            pipe, rest = process.stdout.fileno() if process.stdout else -1, b""
            while True:
                self.show_work()
                if select.select([pipe], [], [], 1)[0]:
                    if not (read := os.read(pipe, 65536)):
                        break
                    *lines, rest = (rest + read).split(b"\n")
                    self._note(lines)
                elif process.poll() is not None:  # a daemon has inherited the pipe
                    break
            self._note([rest])
        return process.returncode == 0

    def show_work(self) -> None:
        minutes = int(time.monotonic() - self._began) // 60
        state = f"Working for {minutes} min. After a power cut, this goes on by itself."
        self._show(state, "When it is done, this screen shows how to open Muster.")

    def _attempt(self) -> None:
        self._output.clear()
        for at, step in enumerate(self._steps):
            record = self._folder / f"{step.record}.done"
            if step.record and record.exists():
                continue
            self._at = at
            self._log(f"Step: {step.title}")
            self.show_work()
            step.work(self)
            if step.record:
                self._flush()  # a record must not outlive the step's files
                atomic_write(record, "")

    def _flush(self) -> None:
        self.run("sync", "--file-system", str(self._folder))

    def _note(self, lines: Sequence[bytes]) -> None:
        for line in filter(None, (plain(each.decode(errors="replace")) for each in lines)):
            self._output.append(line)
            self._log(line)

    def _show(self, state: str, foot: str) -> None:
        titles = [step.title for step in self._steps]
        self._terminal.show(page(titles, self._at, state, self._output, f"{foot}   {LOGIN_HINT}"))

    def _log(self, line: str) -> None:
        sys.stderr.write(f"{line}\n")
