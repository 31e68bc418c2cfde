"""Watch Muster itself: its programs, threads, registry, files and notifications."""

import logging
import os
import time
from collections.abc import Sequence
from contextlib import closing, suppress
from datetime import UTC, datetime, timedelta

import httpx
from sqlalchemy.exc import SQLAlchemyError

from clients.errors import NotFound
from clients.prefect.client import Prefect
from fleet.base.processes import marked
from fleet.base.processes.worker_thread import WorkerThread
from fleet.health.rule import apply
from fleet.health.rules.muster import RULES, WATCH
from fleet.health.rules.own_state import Files, Own, Program
from fleet.health.stored import watches
from fleet.home import live_runs
from fleet.home.settings import Settings
from fleet.machines.registry import health, machines
from fleet.machines.registry.database import Registry
from fleet.rooms import records as rooms
from fleet.rooms.overview import ShownRoom, overview
from monitor import own_files
from monitor.heartbeat import Heartbeat
from monitor.progress import Progress
from monitor.sender import Sender
from monitor.watcher import Watcher
from standalone.base.errors import MusterError
from standalone.base.redaction import Redactor
from standalone.base.remote_text import sanitize

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 5.0
_TIMEOUT_SECONDS = 5.0
_FILES_EVERY = timedelta(seconds=30)
_VALID_SECONDS = 70.0
_HEARTBEAT_SLACK = timedelta(seconds=5)
_HANG_SECONDS = 300.0
_ANSWERS = Program("answers")


class _Probe(Prefect):
    """A client with a short timeout and no retries."""

    pauses = ()
    timeout = _TIMEOUT_SECONDS


class SelfWatch(WorkerThread):
    """A thread that applies the rules of the watch "muster" every few seconds."""

    def __init__(
        self,
        settings: Settings,
        registry: Registry,
        *,
        threads: Sequence[WorkerThread],
        senders: Sequence[Sender],
        heartbeat: Heartbeat,
        watcher: Watcher | None = None,
    ) -> None:
        super().__init__("self-watch", stop_timeout=2.0)
        self._settings, self._registry = settings, registry
        self._threads, self._senders, self._heartbeat = threads, senders, heartbeat
        self._watcher = watcher
        self._prefect = Progress(settings, "prefect server")
        self._worker = Progress(settings, "worker start", "flows.runtime.register")
        self._agent = Progress(settings, "agent_app.app")
        # `up` and systemd's units set the mark. An API that was started alone has no agent.
        self._expects_agent = settings.agent and marked.HOME_MARK in os.environ
        self._started_at = self._asked_at = self._worker_due = datetime.now(UTC)
        self._files: Files | None = None
        self._files_at: datetime | None = None
        self._registry_error = ""
        self._is_pool_paused: bool | None = None
        with registry.read() as session:
            earlier = [each for each in watches.listing(session) if each.name == WATCH]
        self._findings = [finding for each in earlier for finding in each.findings]

    def look(self, prefect: Prefect, http: httpx.Client, now: datetime) -> None:
        """Observe once and record the findings, in memory if the registry cannot be written."""
        server, worker = self._ask_prefect(prefect, now)
        threads = (*self._threads, *self._senders)
        view = Own(
            now=now,
            settings=self._settings,
            prefect=server,
            worker=worker,
            agent=self._ask_agent(http),
            stopped_threads=tuple(e.name for e in threads if e.has_stopped(_HANG_SECONDS)),
            routes=tuple(each.route for each in self._senders),
            heartbeat_error=self._heartbeat.error,
            watcher_error=self._watcher.error if self._watcher else "",
            registry_error=self._registry_error,
            files=self._look_at_files(now),
            is_pool_paused=self._is_pool_paused,
            runs=live_runs.read(self._settings.locks_dir),
            clock=time.monotonic(),
            rooms=self._look_at_rooms(),
        )
        self._findings = apply(RULES, view, self._findings, now)
        watch = watches.Watch(
            name=WATCH,
            valid_until=watches.deadline(now, _VALID_SECONDS),
            findings=tuple(self._findings),
        )
        try:
            watches.save(self._registry, watch)
            self._registry_error = ""
        except SQLAlchemyError as error:
            reason = str(getattr(error, "orig", None) or type(error).__name__)
            self._registry_error = sanitize(Redactor()(reason.partition("\n")[0]))

    def _ask_prefect(self, prefect: Prefect, now: datetime) -> tuple[Program, Program]:
        """The states of Prefect's server and of the worker."""
        # The two queries are costly, and the worker cannot be overdue yet.
        if self._asked_at < now < self._worker_due and prefect.healthy():
            return _ANSWERS, _ANSWERS
        self._asked_at = self._worker_due = now
        try:
            worker = prefect.latest_worker()
            self._is_pool_paused = prefect.is_pool_paused()
        except NotFound:  # the pool has not been created yet
            worker = None
        except MusterError as error:
            self._worker.postpone()
            return _silent(self._prefect, error.detail), Program("unknown")
        self._prefect.answered()
        if worker is None:
            return _ANSWERS, _silent(self._worker, "no worker has registered")
        seen_at = worker.last_heartbeat_time
        interval = timedelta(seconds=worker.heartbeat_interval_seconds or 30)
        if seen_at < self._started_at or now - seen_at > interval + _HEARTBEAT_SLACK:
            return _ANSWERS, _silent(self._worker, f"last heartbeat at {seen_at:%F %T}Z")
        self._worker.answered()
        self._worker_due = seen_at + interval + _HEARTBEAT_SLACK
        return _ANSWERS, _ANSWERS

    def _ask_agent(self, http: httpx.Client) -> Program:
        if self._expects_agent:
            url = f"{self._settings.agent_url}/healthz"
            try:
                http.get(url).raise_for_status()
            except httpx.HTTPError as error:
                return _silent(self._agent, f"{url}: {type(error).__name__}")
            self._agent.answered()
        return _ANSWERS

    def _look_at_files(self, now: datetime) -> Files | None:
        if self._registry_error or not self._files_at or abs(now - self._files_at) >= _FILES_EVERY:
            with suppress(OSError, SQLAlchemyError):  # the last look stays valid
                with self._registry.read() as session:
                    fleet = health.watched(session)
                self._files, self._files_at = own_files.look(self._settings, fleet), now
        return self._files

    def _look_at_rooms(self) -> list[ShownRoom] | None:
        """The rooms, without those whose machine is down on purpose."""
        with suppress(MusterError, OSError, SQLAlchemyError):
            if not rooms.read(self._settings):
                return []
            with self._registry.read() as session:
                fleet = machines.listing(session)
            resting = {each.name for each in fleet if each.health.downtime}
            return [each for each in overview(self._settings, fleet) if each.on not in resting]
        return None

    def _run(self) -> None:
        http = httpx.Client(timeout=_TIMEOUT_SECONDS, trust_env=False)
        with http, closing(_Probe(self._settings)) as prefect:
            while not self._stopping.is_set():
                try:
                    self.look(prefect, http, datetime.now(UTC))
                except Exception:
                    logger.exception("checking Muster itself failed and will be retried")
                self._stopping.wait(_EVERY_SECONDS)


def _silent(progress: Progress, evidence: str) -> Program:
    return Program("unknown") if progress.is_excused() else Program("silent", evidence)
