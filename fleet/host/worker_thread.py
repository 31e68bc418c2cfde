"""The base of the API process's background threads."""

import threading


class WorkerThread:
    """Runs `_run` in a daemon thread. `_run` must return soon after `_stopping` is set."""

    def __init__(self, name: str, stop_timeout: float = 20.0) -> None:
        self._stop_timeout = stop_timeout
        self._stopping = threading.Event()
        self._thread = threading.Thread(target=self._run, name=name, daemon=True)

    def start(self) -> None:
        self._thread.start()

    def stop(self) -> None:
        self._stopping.set()
        if self._thread.is_alive():
            self._thread.join(self._stop_timeout)

    def _run(self) -> None:
        raise NotImplementedError
