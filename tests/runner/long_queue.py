"""Run entries of `long` and `metal` side by side, and record their passes."""

import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import FIRST_COMPLETED, Future, ThreadPoolExecutor, wait
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from datetime import UTC, datetime
from pathlib import Path
from tempfile import NamedTemporaryFile

import psutil

from standalone.base.errors import InvalidRequest
from tests.runner import checkout, passes
from tests.runner.entries import Entry
from tests.runner.inputs import Inputs
from tests.runner.junit import read_skips
from tests.runner.selection import MAX_WORKERS, Standing, admit
from tests.runner.stages import LONG, Outcome, Stage


@contextmanager
def deferred_interrupt() -> Iterator[list[int]]:
    """Collect Ctrl-C in a list, and raise KeyboardInterrupt after the block.

    Ctrl-C reaches pytest too. Wait for its teardown, or its servers and machines would stay.
    SIGTERM counts as Ctrl-C.
    """
    interrupts: list[int] = []

    def note(number: int, _: object) -> None:
        interrupts.append(number)
        if interrupts == [signal.SIGTERM]:  # a second interrupt would end the teardown
            _interrupt_children()

    handlers = {number: signal.signal(number, note) for number in (signal.SIGINT, signal.SIGTERM)}
    try:
        yield interrupts
    finally:
        for number, handler in handlers.items():
            signal.signal(number, handler)
    if interrupts:
        raise KeyboardInterrupt


def _interrupt_children() -> None:
    """Those that a terminal's Ctrl-C would reach."""
    for child in psutil.Process().children(recursive=True):
        with suppress(ProcessLookupError):
            if os.getpgid(child.pid) == os.getpgrp():
                os.kill(child.pid, signal.SIGINT)


@dataclass(frozen=True)
class LongQueue:
    """Runs the tests of `folder` with `python`. `reports` gets each entry's log and JUnit report.

    `ledger` is the checkout that records the passes; with None, nothing is recorded.
    """

    folder: Path
    python: Path
    reports: Path
    environment: Mapping[str, str]
    ledger: Path | None
    options: tuple[str, ...] = ()
    cores: int = len(os.sched_getaffinity(0))

    def run(self, due: Sequence[Standing]) -> list[Outcome]:
        """Start the entries in this order, as far as the cores allow."""
        self.reports.mkdir(parents=True, exist_ok=True)
        waiting, started = list(due), dict[Standing, Future[Outcome]]()
        workers: dict[int, Standing] = {}
        with deferred_interrupt() as interrupts, ThreadPoolExecutor(MAX_WORKERS) as pool:
            while waiting and not interrupts:
                workers = {n: each for n, each in workers.items() if not started[each].done()}
                if chosen := admit(waiting, list(workers.values()), self.cores):
                    waiting.remove(chosen)
                    workers[free := min({*range(MAX_WORKERS)} - workers.keys())] = chosen
                    started[chosen] = pool.submit(self._run_entry, chosen.entry, free)
                else:
                    wait([started[each] for each in workers.values()], None, FIRST_COMPLETED)
        return [started[each].result() for each in due]

    def _run_entry(self, entry: Entry, worker: int) -> Outcome:
        report, log = self._file(entry, "xml"), self._file(entry, "log")
        report.unlink(missing_ok=True)
        _print(f"{entry.name}: started")
        # Installations print their progress every half minute.
        selects = ("--capture=no",) if entry.is_metal else ("-m", LONG)
        pytest = (str(self.python.with_name("pytest")), "--durations=10", "-n0", *selects)
        stage = Stage(entry.name, (*pytest, *self.options), entry.files)
        before, began = self._state(entry), time.monotonic()
        with log.open("w") as output, NamedTemporaryFile("r") as measured:
            meter = (self.python, "-m", "tests.runner.cpu_time", measured.name)
            status = subprocess.call(
                [*meter, *stage.command, *stage.paths, f"--junitxml={report}"],
                cwd=self.folder,
                env={**self.environment, "LONG_QUEUE_WORKER": str(worker)},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
            )
            wall, cpu = round(time.monotonic() - began, 1), float(measured.read() or 0)
        skips = read_skips(report)
        result = "failed" if status else "skipped" if skips else "passed"
        _print(f"{log.read_text(errors='replace')}{entry.name}: {result}, {wall} s, CPU {cpu} s")
        if self.ledger and before and (after := self._state(entry)):
            digest, commit = before
            if digest != after[0]:
                _print(f"{entry.name}: not recorded, because its inputs were edited meanwhile")
            elif result == "passed":
                now = datetime.now(UTC).replace(microsecond=0)
                passed = passes.Pass(digest=digest, commit=commit, at=now, wall=wall, cpu=cpu)
                passes.record(self.ledger, entry.name, passed)
            elif status == 1:  # a test failed; pytest has other codes for Ctrl-C and its own errors
                passes.void(self.ledger, entry.name, digest)
        return Outcome(stage, status == 0, wall, skips)

    def _state(self, entry: Entry) -> tuple[str, str] | None:
        """The digest of the entry's inputs and the commit; None without git."""
        with suppress(InvalidRequest):
            return Inputs(self.folder).digest(entry), checkout.commit(self.folder)
        return None

    def _file(self, entry: Entry, suffix: str) -> Path:
        return self.reports / f"{entry.name.removesuffix('.py').replace('/', '-')}.{suffix}"


def _print(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()
