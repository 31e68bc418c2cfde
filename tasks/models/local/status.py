"""Report the local model's status, and download a better model in the background."""

import threading
import time
from contextlib import suppress
from datetime import UTC, datetime

from clients.errors import ServiceUnreachable
from fleet.home.settings import Settings
from fleet.models.choice import Choice
from fleet.models.description import Model
from fleet.models.fit import gigabytes
from fleet.models.local_expert import (
    LocalExpertState,
    LocalExpertStatus,
    ModelOffer,
    Role,
    write_status,
)
from standalone.base.errors import MusterError, SetupFailed
from tasks.base.pip_download import DownloadFailed
from tasks.models import model_files
from tasks.models.local.server import ModelServer

_FIRST_RETRY, _LAST_RETRY = 60.0, 3600.0


def retry_delay(failures: int, *, first: float, last: float) -> float:
    """Return the exponential backoff delay in seconds, capped at `last`. Pure."""
    return min(last, first * 2.0 ** min(max(0, failures - 1), 20))


class Pace:
    """Estimates the remaining time from the progress so far."""

    def __init__(self) -> None:
        self._first: tuple[float, int] | None = None
        self._last = 0

    def left(self, percent: int | None, now: float) -> int | None:
        """Seconds left at `percent`; None while there is nothing to estimate from."""
        if percent is None:
            self._first = None
            return None
        if self._first is None or percent < self._last:
            self._first = (now, percent)
        self._last = percent
        began, first = self._first
        if percent <= first:
            return None
        return round((100 - percent) * (now - began) / (percent - first))


class ModelDownload:
    """Downloads the chosen model in a thread, with retries, while another model is served."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._model: Model | None = None
        self._fetched: Model | None = None
        self._thread: threading.Thread | None = None
        self._error: MusterError | OSError | None = None
        self._failures, self._retry_at = 0, 0.0
        self.percent: int | None = None
        self.problem = ""
        """What went wrong with the last download; empty if nothing did."""
        self.refused: dict[str, str] = {}
        """The models that failed for another reason than the network, with that reason."""

    def is_here(self, model: Model) -> bool:
        """Return whether the model is downloaded; start or retry the download as needed."""
        if model != self._model:
            self._model, self.problem, self._failures, self._retry_at = model, "", 0, 0.0
        if self._thread is not None:
            if self._thread.is_alive():
                return False
            self._thread, error, self._error, self.percent = None, self._error, None, None
            if self._fetched == model:
                if error is None:
                    self.problem, self._failures = "", 0
                    self.refused.pop(model.name, None)
                    return True
                self.failed(error)
        if time.monotonic() >= self._retry_at:
            self._fetched = model
            self._thread = threading.Thread(target=self._fetch, args=(model,), daemon=True)
            self._thread.start()
        return False

    def failed(self, error: MusterError | OSError) -> None:
        """Record a failure and schedule the next try, with a growing delay."""
        is_network = isinstance(error, ServiceUnreachable) or type(error) is DownloadFailed
        if self._model and not is_network:
            self.refused[self._model.name] = str(getattr(error, "detail", error))
        self._failures += 1
        delay = retry_delay(self._failures, first=_FIRST_RETRY, last=_LAST_RETRY)
        self._retry_at = time.monotonic() + delay
        self.problem = f"{error} Next try in {delay / 60:.0f} min."

    def _fetch(self, model: Model) -> None:
        try:
            model_files.fetch(self._settings, model, self._note)
        except (MusterError, OSError) as error:
            self._error = error

    def _note(self, _what: str, percent: int | None) -> None:
        self.percent = percent
        if self._fetched != self._model and threading.current_thread() is self._thread:
            raise SetupFailed("Another model was chosen.")


def explain(choice: Choice, serving: Model, problem: str) -> str:
    """Explain why the model `serving` is in use, and its limitations. Pure."""
    if choice.model == serving:
        return f"{choice.why} {serving.lacks}".rstrip()
    size = gigabytes(choice.model.download_bytes)
    if problem:
        state = f"{choice.model.title} ({size}) is not here: {problem} Meanwhile"
    else:
        state = f"{choice.why} Until its {size} are here,"
    return f"{state} {serving.title} answers. {serving.lacks}".rstrip()


class StatusWriter:
    """Writes the status when it changes, and logs a line at every 10 % of progress."""

    def __init__(self, settings: Settings, role: Role = "expert") -> None:
        self._role: Role = role
        self._settings = settings
        self._last: LocalExpertStatus | None = None
        self._logged = ""
        self._pace = Pace()
        self.choice: Choice | None = None
        self.offers: tuple[ModelOffer, ...] = ()
        self.model: Model | None = None
        """The model being served, or being prepared if none is served yet."""

    @property
    def wanted(self) -> Model:
        """The chosen model."""
        assert self.choice is not None, "nothing was chosen yet"  # noqa: S101
        return self.choice.model

    def serving(self, server: ModelServer, better: ModelDownload) -> None:
        """Report the model being served, and the download progress of the chosen model."""
        self.model = server.model
        coming = None if self.wanted == server.model or better.problem else self.wanted
        what = f"serving {server.model.name} at {server.url}"
        self.report(
            LocalExpertState.SERVING,
            what=f"{what}, fetching {coming.name}" if coming else what,
            percent=better.percent if coming else None,
            server=server,
            coming=coming,
            problem=better.problem,
        )

    def unavailable(self, error: MusterError | OSError, delay: float) -> None:
        """Report what went wrong, and when the next try is."""
        detail = error.detail if isinstance(error, MusterError) else str(error)
        remedy = error.remedy if isinstance(error, MusterError) else ""
        again = f"Next try in {delay:.0f} s."
        self.report(
            LocalExpertState.UNAVAILABLE,
            what=f"unavailable: {detail} {remedy} {again}",
            reason=detail,
            remedy=remedy or None,
        )

    def report(
        self,
        state: LocalExpertState,
        *,
        what: str,
        percent: int | None = None,
        reason: str | None = None,
        remedy: str | None = None,
        server: ModelServer | None = None,
        coming: Model | None = None,
        problem: str = "",
    ) -> None:
        """Write the status if it changed."""
        last, model = self._last, self.model
        since = last.since if last is not None and last.state is state else datetime.now(UTC)
        left = self._pace.left(percent, time.monotonic())
        if last is not None and percent is not None and percent == last.percent:
            left = last.seconds_left
        fetched = coming or (model if state is LocalExpertState.FETCHING else None)
        status = LocalExpertStatus(
            state=state,
            model=model.name if model else self._settings.local_expert_model,
            since=since,
            percent=percent,
            seconds_left=left,
            reason=reason,
            remedy=remedy,
            url=server.url if server else None,
            key=server.key if server else None,
            sleeping=server.is_sleeping() if server else False,
            context=model.context if model else None,
            domains=model.domains if model else (),
            tools=model.tools if model else False,
            offers=self.offers,
            why=explain(self.choice, model, problem) if self.choice and model else None,
            coming=coming.title if coming else None,
            download_bytes=fetched.download_bytes if fetched else None,
        )
        if status != last:
            # If the disk is full, the log still has it, and the next change tries again.
            with suppress(OSError):
                write_status(self._settings.home, status, self._role)
                self._last = status
        line = what if percent is None else f"{what} {percent // 10 * 10} %"
        if line != self._logged:
            self._logged = line
            print(line, flush=True)  # noqa: T201
