"""`python -m runtime.local_model.serve`: serve a language model on this host, under `up`'s
supervisor.

This process fetches or builds llama.cpp, fetches the model, and serves it on loopback. Its status
is in `expert.json` (fleet.models.local_expert). If something is missing, such as a compiler or the
network, it reports that and tries again. Only SIGTERM ends it, together with everything it started.
On a control node it stands by while a Nomad job serves the same model there.
"""

import signal
import socket
import sys
import time
from pathlib import Path

import psutil

from fleet.base.processes import marked
from fleet.home.settings import Settings, load_settings
from fleet.models.choice import read_host
from fleet.models.description import Model
from fleet.models.local_expert import (
    LocalExpertState,
    choice_path,
    lock_path,
    read_choice,
    status_path,
)
from runtime.local_model.cluster_jobs import ModelJobs
from runtime.packages import ensure_toolchain
from runtime.terminal.progress import Reporter
from standalone.base import locks
from standalone.base.errors import DeadlineExceeded, MusterError, SetupFailed
from tasks.base.cache import Progress
from tasks.models import model_files, own_models
from tasks.models.download_policy import mark_home
from tasks.models.llama_cpp import llama_engine
from tasks.models.local.server import ModelServer, idle_timeout, prefix_options, server_command
from tasks.models.local.status import ModelDownload, StatusWriter, retry_delay
from tasks.models.local.vision import VisionServer

_LOCK_SECONDS = 5.0
_POLL_SECONDS, _SETTLED_POLL_SECONDS = 0.1, 1.0
_FIRST_SETUP_RETRY, _LAST_SETUP_RETRY = 30.0, 3600.0
_FIRST_RESTART, _LAST_RESTART = 1.0, 60.0
# A server that ran this long counts as working.
_STABLE_SECONDS = 60.0
_MAX_RESTARTS = 8
_HANDOVER_SECONDS = 5.0
_LONGEST_ANSWER = 600.0


def main() -> int:
    """Serve until SIGTERM. Returns 1 if another process already serves this Muster home."""
    settings = load_settings()
    signal.signal(signal.SIGTERM, _end)
    lock = locks.hold(lock_path(settings.home), what="The local expert", timeout=_LOCK_SECONDS)
    try:
        with lock:
            mark_home(settings)
            # Readers trust this file while the lock is held, so remove one left by a crash.
            status_path(settings.home).unlink(missing_ok=True)
            LocalExpert(settings).run()
    except DeadlineExceeded as error:
        _log(str(error))
    except KeyboardInterrupt:
        return 130
    return 1


class LocalExpert:
    """Serves an available model while downloading a better one; restarts servers that exit."""

    def __init__(self, settings: Settings) -> None:
        self._settings = settings
        self._status = StatusWriter(settings)
        self._engine: list[str] = []
        self._server: ModelServer | None = None
        self._next: ModelServer | None = None
        # Replaced servers that still finish their requests, with the time of the change.
        self._old: list[tuple[float, ModelServer]] = []
        self._crashes = 0
        self._better = ModelDownload(settings)
        self._seen: object = None
        self._chosen_at = 0
        self._host = read_host()
        self._vision = VisionServer(settings, self._start)
        self._jobs = ModelJobs(settings)

    def run(self) -> None:
        """Set up and serve forever; after a failure, wait and start over."""
        failures = 0
        self._vision.stop()
        self._jobs.start()
        try:
            while True:
                try:
                    self._seen = None
                    self._reload_choice()
                    self._set_up()
                    failures = 0
                    while True:
                        self._poll()
                        is_settled = self._server and self._server.url and not self._next
                        time.sleep(_SETTLED_POLL_SECONDS if is_settled else _POLL_SECONDS)
                except (MusterError, OSError) as error:
                    failures += 1
                    delay = retry_delay(failures, first=_FIRST_SETUP_RETRY, last=_LAST_SETUP_RETRY)
                    self._stop_servers()
                    self._status.unavailable(error, delay)
                    time.sleep(delay)
        finally:
            self._stop_servers()
            children = psutil.Process().children(recursive=True)  # such as pip from a download
            marked.end(children, grace=_HANDOVER_SECONDS, at_once=True)

    def _reload_choice(self) -> None:
        """Choose again if the user's files have changed, or a model was refused."""
        home, refused = self._settings.home, self._better.refused
        files = (choice_path(home), choice_path(home, "vision"), own_models.own_path(home))
        changed = [_changed_at(path) for path in files]
        if self._chosen_at != changed[0]:  # choosing again is how the user retries
            self._chosen_at = changed[0]
            refused.clear()
        if self._seen == (seen := (changed, [*refused])):
            return
        self._seen = seen
        host, models = read_host(), own_models.known_models(self._settings)
        # A model's memory is free once another server replaces it; a job's model is loaded already.
        loaded = [m for m in models if m.name in self._jobs.models]
        loaded += [self._server.model] if self._server and not self._server.is_sleeping() else []
        free = host.memory + sum(model.memory for model in loaded)
        self._host = host.model_copy(update={"memory": free})
        self._status.choice = own_models.wanted(self._settings, self._host, refused)
        self._vision.model = {m.name: m for m in models}.get(read_choice(home, "vision") or "")
        self._update_offers()

    def _update_offers(self) -> None:
        status, refused = self._status, self._better.refused
        status.offers = own_models.offers(self._settings, self._host, status.wanted, refused)

    def _set_up(self) -> None:
        """Start serving the chosen model or, until that is downloaded, the best that is here."""
        first = wanted = self._status.wanted
        is_stand_in = wanted.name == model_files.read_catalogue().stand_in
        if not (is_stand_in or model_files.is_local(self._settings, wanted)):
            models = own_models.known_models(self._settings)
            first = own_models.best_local(self._settings, models, self._host).model
        try:
            self._prepare(first)
        except MusterError:
            if wanted == first:
                raise
            first = wanted
            self._prepare(first)
        self._crashes = 0
        self._server = self._start(first)

    def _prepare(self, model: Model) -> None:
        """Fetch the model file and llama.cpp if they are missing."""
        self._status.model = model

        def reporting(state: LocalExpertState) -> Progress:
            return lambda what, percent: self._status.report(state, what=what, percent=percent)

        model_files.fetch(self._settings, model, reporting(LocalExpertState.FETCHING))
        self._engine = llama_engine.prepare(
            self._settings,
            reporting(LocalExpertState.BUILDING),
            install_tools=lambda: ensure_toolchain(Reporter()),
        )

    def _start(self, model: Model) -> ModelServer:
        port = 0 if model == self._vision.model else self._settings.local_expert_port
        _require_port(port)
        file = model_files.model_path(self._settings, model)
        idle = self._settings.local_expert_idle_timeout
        if idle is None:
            is_stand_in = model.name == model_files.read_catalogue().stand_in
            idle = idle_timeout(model, is_stand_in=is_stand_in, available=self._host.memory)
        prefixes = prefix_options(self._settings.cache_dir / "prefixes" / file.stem)
        return ModelServer(server_command(model, self._engine, file, port, idle) + prefixes, model)

    def _poll(self) -> None:
        """Check all model servers once, and restart, replace or stop them as needed."""
        server = self._server
        if server is None or server.process.poll() is not None:
            self._restart(server)
            return
        if not server.is_ready():
            if server.age > self._settings.ready_timeout:
                raise DeadlineExceeded(
                    f"llama-server had not loaded its model after {server.age:.0f} s."
                )
            self._status.report(LocalExpertState.STARTING, what="starting llama-server")
            return
        self._follow_choice()
        if self._next is None and self._is_left_to_job(server.model):
            self._stand_by(server)
            return
        self._switch_model(server)
        self._old = [each for each in self._old if not _has_finished(*each)]
        self._status.serving(self._server or server, self._better)

    def _follow_choice(self) -> None:
        try:
            self._reload_choice()
        except MusterError as error:  # keep the old choice
            _log(str(error))
        self._vision.poll()

    def _is_left_to_job(self, model: Model) -> bool:
        """Whether a Nomad job serves this model here, and no better one is ready to replace it."""
        wanted, served = self._status.wanted, self._jobs.models
        if wanted.name in served:
            return True
        return model.name in served and not self._better.is_here(wanted)

    def _stand_by(self, server: ModelServer) -> None:
        """Free the server's memory for as long as a Nomad job does its work, then serve again."""
        self._old.append((time.monotonic(), server))
        self._server = None
        while self._is_left_to_job(server.model):
            wanted = self._status.wanted
            self._status.model = wanted if wanted.name in self._jobs.models else server.model
            self._status.report(LocalExpertState.STANDBY, what="a Nomad job serves the model")
            self._old = [each for each in self._old if not _has_finished(*each)]
            time.sleep(_SETTLED_POLL_SECONDS)
            self._follow_choice()
        self._set_up()

    def _restart(self, server: ModelServer | None) -> None:
        """Restart a model server that has exited.

        Raises SetupFailed after a crash loop; `run` then verifies the model file and llama.cpp.
        """
        model = server.model if server else self._status.wanted
        lived = server.age if server else 0.0
        status = server.process.returncode if server else None
        self._crashes = 1 if lived > _STABLE_SECONDS else self._crashes + 1
        reason = f"llama-server ended (status {status}) after {lived:.0f} s"
        if self._crashes > _MAX_RESTARTS:
            cause = server.cause() if server else ""
            raise SetupFailed(f"{reason}, several times in a row. {cause}".strip())
        self._status.report(LocalExpertState.STARTING, what=reason, reason=reason)
        time.sleep(retry_delay(self._crashes, first=_FIRST_RESTART, last=_LAST_RESTART))
        self._server = self._start(model)

    def _switch_model(self, server: ModelServer) -> None:
        """Fetch and start the chosen model, and switch to it once it can answer."""
        wanted = self._status.wanted
        if self._next is not None:
            if self._next.model != wanted or self._next.process.poll() is not None:
                if self._next.model == wanted:
                    self._better.failed(SetupFailed(f"{wanted.title} could not be started."))
                self._next.end()
                self._next = None
            elif self._next.is_ready():
                self._old.append((time.monotonic(), server))
                self._server, self._next, self._crashes = self._next, None, 0
                self._update_offers()
        elif wanted != server.model and self._better.is_here(wanted):
            if self._settings.local_expert_port:  # a fixed port allows only one server
                server.end()
                self._server = self._start(wanted)
            else:
                self._next = self._start(wanted)

    def _stop_servers(self) -> None:
        self._vision.stop()
        for server in (self._server, self._next, *(old for _, old in self._old)):
            if server is not None:
                server.end()
        self._server, self._next, self._old = None, None, []


def _has_finished(since: float, server: ModelServer) -> bool:
    """Stop a replaced server once its requests have drained; return whether it stopped."""
    waited = time.monotonic() - since
    # The agent reads the server's address once a second.
    if waited < _HANDOVER_SECONDS or (waited < _LONGEST_ANSWER and not server.is_idle()):
        return False
    server.end()
    return True


def _changed_at(path: Path) -> int:
    try:
        return path.stat().st_mtime_ns
    except OSError:
        return 0


def _require_port(port: int) -> None:
    """Raise SetupFailed if the port cannot be used. 0 means any free one."""
    try:
        with socket.create_server(("127.0.0.1", port)):
            pass
    except OSError as error:
        raise SetupFailed(
            f"The local expert cannot listen on port {port} of loopback: {error.strerror}.",
            remedy="Choose another port: MUSTER_LOCAL_EXPERT_PORT=N.",
        ) from error


def _end(*_: object) -> None:
    # A second signal must not interrupt the clean-up.
    signal.signal(signal.SIGTERM, signal.SIG_IGN)
    raise SystemExit(0)


def _log(line: str) -> None:
    print(line, flush=True)  # noqa: T201


if __name__ == "__main__":
    sys.exit(main())
