"""Run the long tests as one queue of files, which resumes on the same commit."""

import json
import math
import os
import signal
import subprocess
import sys
import time
from collections.abc import Iterator, Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path
from tempfile import NamedTemporaryFile

from cli.dev.junit import read_skips
from cli.dev.stages import Outcome, Stage

# Three laboratories overload two cores.
_WORKERS = 2
# These variables change which tests run, or what they do.
_OVERRIDES = ("PYTEST_ADDOPTS", "MUSTER_TEST_")


@contextmanager
def deferred_interrupt() -> Iterator[list[int]]:
    """Collect Ctrl-C in a list, and raise KeyboardInterrupt after the block.

    Ctrl-C reaches pytest too. Wait for its teardown, or its servers and machines would stay.
    """
    interrupts: list[int] = []
    handler = signal.signal(signal.SIGINT, lambda number, _: interrupts.append(number))
    try:
        yield interrupts
    finally:
        signal.signal(signal.SIGINT, handler)
    if interrupts:
        raise KeyboardInterrupt


@dataclass(frozen=True)
class LongQueue:
    """`reports` gets each stage's log, JUnit report and passed commit, and `times.jsonl`."""

    checkout: Path
    reports: Path
    environment: Mapping[str, str]

    def run(self, stages: Sequence[Stage], *, fresh: bool = False) -> list[Outcome]:
        """Run the stages that have not passed on this commit; with `fresh`, all of them."""
        self.reports.mkdir(parents=True, exist_ok=True)
        commit, seconds = self._commit(), self._last_seconds()
        if not commit:
            _print("Passes are not remembered: that needs a clean commit and no test variables.")
        for stage in stages if fresh else ():
            self._file(stage, "passed").unlink(missing_ok=True)
        done = {s: Outcome(s, True, 0.0, cached=True) for s in stages if self._passed(s, commit)}
        due = [stage for stage in stages if stage not in done]
        due.sort(key=lambda stage: -seconds.get(stage.name, math.inf))
        _print(f"{len(due)} to run, {len(done)} passed earlier. Logs: {self.reports}")

        def work(waiting: Iterator[Stage], worker: int) -> None:
            while not interrupts and (stage := next(waiting, None)):
                done[stage] = self._run_stage(stage, worker, commit)

        with deferred_interrupt() as interrupts, ThreadPoolExecutor(_WORKERS) as pool:
            for alone, workers in ((True, 1), (False, _WORKERS)):
                waiting = iter([stage for stage in due if stage.alone == alone])
                list(pool.map(work, [waiting] * workers, range(workers)))
        return [done[stage] for stage in stages]

    def _run_stage(self, stage: Stage, worker: int, commit: str | None) -> Outcome:
        report, log = self._file(stage, "xml"), self._file(stage, "log")
        report.unlink(missing_ok=True)
        _print(f"{stage.name}: started")
        is_unchanged, began = commit == self._commit(), time.monotonic()
        with log.open("w") as output, NamedTemporaryFile("r") as measured:
            meter = (sys.executable, "-m", "cli.dev.cpu_time", measured.name)
            status = subprocess.call(
                [*meter, *stage.command, *stage.paths, f"--junitxml={report}"],
                cwd=self.checkout,
                env={**self.environment, "LONG_QUEUE_WORKER": str(worker)},
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
            )
            wall, cpu = round(time.monotonic() - began, 1), float(measured.read() or 0)
        skips = read_skips(report)
        result = "failed" if status else "skipped" if skips else "passed"
        commit = commit if is_unchanged and commit == self._commit() else None
        if commit and result == "passed":
            self._file(stage, "passed").write_text(commit)
        record = {"file": stage.name, "commit": commit, "result": result, "wall": wall, "cpu": cpu}
        with (self.reports / "times.jsonl").open("a") as times:
            times.write(f"{json.dumps(record)}\n")
        _print(f"{log.read_text(errors='replace')}{stage.name}: {result}, {wall} s, CPU {cpu} s")
        return Outcome(stage, status == 0, wall, skips)

    def _commit(self) -> str | None:
        """The commit under test; None without git, or if files or variables deviate from it."""
        names = self.environment.keys() - {"MUSTER_TEST_METAL"}
        if any(name.startswith(_OVERRIDES) for name in names):
            return None
        with suppress(OSError, subprocess.CalledProcessError):
            if not self._git("status", "--porcelain", "--untracked-files=normal"):
                return self._git("rev-parse", "HEAD")
        return None

    def _git(self, *arguments: str) -> str:
        command = ["git", "--no-optional-locks", "--git-dir=.git", *arguments]
        done = subprocess.run(command, cwd=self.checkout, capture_output=True, check=True)
        return os.fsdecode(done.stdout).strip()

    def _passed(self, stage: Stage, commit: str | None) -> bool:
        stamp = self._file(stage, "passed")
        return stamp.exists() and stamp.read_text() == commit

    def _last_seconds(self) -> dict[str, float]:
        """The wall time of each stage's latest pass, on any commit."""
        times, seconds = self.reports / "times.jsonl", dict[str, float]()
        for line in times.read_text().splitlines() if times.exists() else ():
            with suppress(ValueError):  # truncated by a full disk or a crash
                if (record := json.loads(line))["result"] == "passed":
                    seconds[record["file"]] = record["wall"]
        return seconds

    def _file(self, stage: Stage, suffix: str) -> Path:
        return self.reports / f"{stage.name.removesuffix('.py').replace('/', '-')}.{suffix}"


def _print(text: str) -> None:
    sys.stdout.write(f"{text}\n")
    sys.stdout.flush()
