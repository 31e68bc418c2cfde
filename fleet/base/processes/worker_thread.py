"""The base of the API process's background threads."""

import threading
import time


class _StopSignal(threading.Event):
    """Notes when it was last checked: a loop that still asks whether to stop does not hang."""

    checked_at: float | None = None

    def is_set(self) -> bool:
        self.checked_at = time.monotonic()
        return super().is_set()

    def wait(self, timeout: float | None = None) -> bool:
        self.checked_at = None
        try:
            return super().wait(timeout)
        finally:
            self.checked_at = time.monotonic()


class WorkerThread:
    """Runs `_run` in a daemon thread. `_run` must return soon after `_stopping` is set."""

    def __init__(self, name: str, stop_timeout: float = 20.0) -> None:
        self.name = name
        self._stop_timeout = stop_timeout
        self._stopping = _StopSignal()
        self._has_crashed = False
        self._thread = threading.Thread(target=self._run_and_note, name=name, daemon=True)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        if self._thread.is_alive():
            self._thread.join(self._stop_timeout)

    def has_stopped(self, hang_seconds: float) -> bool:
        """Whether it has crashed, or has been in one round of its loop for `hang_seconds`."""
        since = self._stopping.checked_at
        hangs = since is not None and time.monotonic() - since > hang_seconds
        return self._has_crashed or (hangs and self._thread.is_alive())

    def _run_and_note(self) -> None:
        try:
            self._run()
        except BaseException:
            self._has_crashed = True
            raise

    def _run(self) -> None:
        raise NotImplementedError
