"""Run long work of `up` in a process of its own, log its output, and show the last line."""

import os
import subprocess
import time
from collections.abc import Sequence

from fleet.base.processes.stall_timeout import activity_of
from fleet.home.settings import Settings
from runtime.terminal.progress import Step
from runtime.up.environment import environment
from runtime.up.supervisor import tail
from standalone.base.errors import SetupFailed
from standalone.base.polling import StallTimeout
from standalone.base.product import PRODUCT

_POLL_SECONDS = 0.2
_LINES = 500


class BackgroundCommand:
    """A running command, tagged in its environment so that `up` stops it on shutdown."""

    def __init__(self, settings: Settings, command: Sequence[str], *, name: str) -> None:
        """Start the command; its output goes to `<name>.log`."""
        settings.logs_dir.mkdir(parents=True, exist_ok=True)
        self._log = settings.logs_dir / f"{name}.log"
        with self._log.open("wb") as output:
            self._process = subprocess.Popen(
                list(command),
                stdin=subprocess.DEVNULL,
                stdout=output,
                stderr=subprocess.STDOUT,
                cwd=PRODUCT,
                env=environment(settings, os.environ),
                start_new_session=True,
            )

    def wait(self, step: Step | None, *, timeout: float, mark: str = "") -> None:
        """Wait for the command, and show the last line of its log that contains `mark`.

        Raises SetupFailed, with the end of the log, when the command fails or makes no progress for
        `timeout` seconds.
        """
        patience = StallTimeout(
            lambda: activity_of(self._process.pid, [self._log]), timeout=timeout
        )
        while self._process.poll() is None:
            if patience.is_over():
                self._process.terminate()
                raise self._failed(f"It made no progress for {timeout:.0f} s")
            if step is not None:
                step.detail(self._last_line(mark))
            time.sleep(_POLL_SECONDS)
        if self._process.returncode != 0:
            raise self._failed(f"It ended with status {self._process.returncode}")

    def _last_line(self, mark: str) -> str:
        lines = tail(self._log, _LINES).splitlines()
        return next((line.strip(" *") for line in reversed(lines) if line and mark in line), "")

    def _failed(self, what: str) -> SetupFailed:
        return SetupFailed(
            f"{what}:\n{tail(self._log, 12)}", remedy=f"The whole log is {self._log}."
        )
