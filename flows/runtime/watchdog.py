"""Publish a run's progress, and fail a run that makes none.

Prefect's own timeouts limit the total time, which would end a long backup that is working.
"""

import logging
import os
import signal
import threading
import time
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager

import psutil

from fleet.applications.known_secrets import redactor
from fleet.base.processes import marked
from fleet.base.processes.stall_timeout import Traffic
from fleet.home import live_runs
from fleet.home.live_runs import LiveRun
from fleet.home.settings import Settings
from standalone.base import progress
from standalone.base.errors import DeadlineExceeded
from standalone.base.remote_text import sanitize
from tasks.base.retry import Log

_LOOK_SECONDS = 5.0
_ENDING_SECONDS = 5.0
_LONGEST_LINE = 200
_RUN_LOGGERS = ("prefect.flow_runs", "prefect.task_runs")


@contextmanager
def watched(settings: Settings, run_id: str, name: str, log: Log) -> Iterator[None]:
    """Watch the block and its steps. Raises DeadlineExceeded in it after the step timeout."""
    with progress.tracked("") as root, ExitStack() as stack:
        watchdog, handler = _Watchdog(settings, run_id, name, root, log), _LogAsProgress()
        for logger in map(logging.getLogger, _RUN_LOGGERS):
            logger.addHandler(handler)
            stack.callback(logger.removeHandler, handler)
        if watchdog.can_interrupt:
            before = signal.signal(signal.SIGUSR2, watchdog.interrupt)
            stack.callback(signal.signal, signal.SIGUSR2, before)
        watchdog.start()
        stack.callback(watchdog.join)
        stack.callback(watchdog.done.set)
        yield


class _LogAsProgress(logging.Handler):
    def emit(self, record: logging.LogRecord) -> None:
        try:
            progress.report(record.getMessage(), is_logged=True)
        except TypeError, ValueError:
            self.handleError(record)


class _Watchdog(threading.Thread):
    def __init__(
        self, settings: Settings, run_id: str, name: str, root: progress.Step, log: Log
    ) -> None:
        super().__init__(name="watchdog", daemon=True)
        self.done = threading.Event()
        self.can_interrupt = threading.current_thread() is threading.main_thread()
        self._settings, self._run_id, self._root, self._log = settings, run_id, root, log
        self._timeout = settings.step_timeout or settings.run_timeout + settings.lock_timeout
        self._redact = redactor(settings)
        self._shown = LiveRun(name=self._clean(name), step="", moved_at=root.moved_at)
        self._interrupted_at: float | None = None
        self._error: DeadlineExceeded | None = None
        live_runs.write(settings.locks_dir, run_id, self._shown)

    def run(self) -> None:
        traffic = Traffic(os.getpid())
        while not self.done.wait(min(_LOOK_SECONDS, self._timeout / 4)):
            steps, now = self._root.innermost(), time.monotonic()
            if traffic.is_flowing():
                for step in steps:
                    step.moved_at = now
            self._publish(steps)
            # Machines that are worked on side by side may finish first.
            moved_at = max(step.moved_at for step in steps)
            if now - max(moved_at, self._interrupted_at or 0) > self._timeout:
                self._end(steps, is_stuck=moved_at < (self._interrupted_at or 0))

    def interrupt(self, *_: object) -> None:
        """The signal handler, which raises in the flow's own thread."""
        if self._error and not self.done.is_set():
            raise self._error

    def _timeout_of(self, step: progress.Step) -> DeadlineExceeded:
        name = self._clean(step.name) or self._shown.name
        output = " | ".join(map(self._clean, step.output[-2:]))
        return DeadlineExceeded(
            f"“{name}” made no progress for {self._timeout:.0f} s."
            + (f" Its last output: {output.rstrip('.')}." if output else ""),
            remedy="Check what it waits for, then retry. To wait longer, raise step_timeout.",
        )

    def _publish(self, steps: list[progress.Step]) -> None:
        for step in steps:
            lines, step.unlogged = step.unlogged, ()
            for line in lines:
                self._log.info("%s", self._clean(f"{step.name}: {line}" if step.name else line))
        slowest = min(steps, key=lambda step: step.moved_at)
        latest = LiveRun(
            name=self._shown.name,
            step=self._clean(slowest.name),
            moved_at=slowest.moved_at,
            output=tuple(map(self._clean, slowest.output)),
        )
        if latest != self._shown:
            self._shown = latest
            live_runs.write(self._settings.locks_dir, self._run_id, latest)

    def _end(self, steps: list[progress.Step], *, is_stuck: bool) -> None:
        """Fail the step, so that the flow cleans up. If that had no effect, crash the run."""
        self._interrupted_at = time.monotonic()
        for step in steps:
            self._error = step.timeout = self._timeout_of(step)
        children = psutil.Process().children(recursive=True)
        if self.can_interrupt and not is_stuck:
            signal.pthread_kill(threading.main_thread().ident or 0, signal.SIGUSR2)
        marked.end(children, grace=_ENDING_SECONDS)
        if is_stuck:
            signal.raise_signal(signal.SIGKILL)

    def _clean(self, line: str) -> str:
        return sanitize(self._redact(line), _LONGEST_LINE)
