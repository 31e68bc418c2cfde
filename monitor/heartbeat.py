"""Call the heartbeat URL, so that an outside service notices when Muster stops watching."""

import logging
from collections.abc import Callable
from urllib.error import HTTPError, URLError
from urllib.request import Request, urlopen

from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.settings import Settings

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 60.0
_FIRST_RETRY_SECONDS = 5.0
# Healthchecks.io ignores more than five calls a minute.
_RETRY_SECONDS = 20.0
_TIMEOUT_SECONDS = 10.0


class Heartbeat(WorkerThread):
    """`error` is why two calls in a row failed; empty if all is well; None before a result."""

    def __init__(self, settings: Settings, is_monitoring: Callable[[], bool]) -> None:
        super().__init__("heartbeat", stop_timeout=2.0)
        self._settings, self._url = settings, settings.heartbeat_url
        self._is_monitoring = is_monitoring
        self._has_failed = False
        self.error: str | None = None if self._url else ""

    def beat(self) -> float:
        """Call the URL if the monitor works. Returns the seconds until the next call."""
        if (url := self._settings.heartbeat_url) != self._url:
            self._url, self._has_failed, self.error = url, False, None if url else ""
        if self._url is None:
            return _FIRST_RETRY_SECONDS
        if not self._is_monitoring():
            return _FIRST_RETRY_SECONDS
        error = _call(self._url.get_secret_value())
        is_first_failure = bool(error) and not self._has_failed
        self._has_failed = bool(error)
        if is_first_failure:
            logger.warning("the heartbeat failed: %s", error)
            return _FIRST_RETRY_SECONDS
        self.error = error
        return _RETRY_SECONDS if error else _EVERY_SECONDS

    def _run(self) -> None:
        while not self._stopping.wait(self.beat()):
            pass


def _call(url: str) -> str:
    """Why the call failed, without the URL, which httpx would log. Empty on success."""
    try:
        request = Request(url, headers={"User-Agent": "Muster"})  # noqa: S310 - validated setting
        with urlopen(request, timeout=_TIMEOUT_SECONDS) as answer:  # noqa: S310 - the same
            # Healthchecks.io answers with status 200 for a check that does not exist.
            return "not found" if answer.read(64).startswith(b"OK (not found)") else ""
    except HTTPError as error:
        error.close()
        return f"HTTP {error.code}"
    except Exception as error:
        return type(error.reason if isinstance(error, URLError) else error).__name__
