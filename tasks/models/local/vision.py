"""Serve a model that only describes pictures, beside this host's chat model."""

from collections.abc import Callable

from fleet.home.settings import Settings
from fleet.models.description import Model
from fleet.models.local_expert import LocalExpertState, status_path
from standalone.base.errors import SetupFailed
from tasks.models.local.server import ModelServer
from tasks.models.local.status import ModelDownload, StatusWriter


class VisionServer:
    """Downloads, starts and restarts `model` without blocking. None stops it."""

    def __init__(self, settings: Settings, start: Callable[[Model], ModelServer]) -> None:
        self.model: Model | None = None
        self._settings, self._start = settings, start
        self._download = ModelDownload(settings)
        self._status = StatusWriter(settings, "vision")
        self._server: ModelServer | None = None

    def poll(self) -> None:
        """Take the next step towards serving the model, and report the state."""
        if self._status.model != self.model:
            self.stop()
            self._status.model = self.model
        server, download, report = self._server, self._download, self._status.report
        if (model := self.model) is None:
            return
        if server is None:
            if download.is_here(model):
                self._server = self._start(model)
            elif download.problem and download.percent is None:
                report(LocalExpertState.UNAVAILABLE, what=download.problem, reason=download.problem)
            else:
                what = f"fetching {model.name}"
                report(LocalExpertState.FETCHING, what=what, percent=download.percent)
        elif server.process.poll() is not None:
            download.failed(SetupFailed(f"The server of {model.title} ended. {server.cause()}"))
            self._server = None
        elif server.is_ready():
            report(LocalExpertState.SERVING, what=f"serving {model.name}", server=server)
        else:
            report(LocalExpertState.STARTING, what=f"starting {model.name}")

    def stop(self) -> None:
        """End the server, and remove its status."""
        if self._server is not None:
            self._server.end()
        self._server, self._status = None, StatusWriter(self._settings, "vision")
        status_path(self._settings.home, "vision").unlink(missing_ok=True)
