"""Keep alerts and their entries in TODO.md up to date, and queue the messages that are due."""

import logging
import time
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from sqlalchemy.exc import SQLAlchemyError

from fleet.applications import known_secrets
from fleet.base.processes.worker_thread import WorkerThread
from fleet.health import alerts, current
from fleet.health.alerts import Alert
from fleet.health.outbox import Outbox
from fleet.health.rules import muster
from fleet.health.stored import alerts as stored
from fleet.health.stored import watches
from fleet.home import todo
from fleet.home.settings import Settings
from fleet.machines.registry.database import Registry
from monitor import delivery
from monitor.sender import Sender
from standalone.base.errors import MusterError

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 10.0
_STALE_SECONDS = 60.0


class Notifier(WorkerThread):
    """Decides what each target must learn; its `senders` deliver that.

    While the registry fails, as on a full disk, it continues from memory.
    """

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("notifier")
        self._settings = settings
        self._registry = registry
        self._urls, self._language = settings.notify_urls, delivery.language(settings)
        self._started_at = datetime.now(UTC)
        self._found = current.Snapshot(self._started_at, [], [], [])
        self._worked_at: float | None = None
        self._is_saved = True
        self._alerts, self.senders = self._load()

    @property
    def _timing(self) -> alerts.Timing:
        return alerts.Timing(
            delay=self._settings.scaled_wait(self._settings.notify_delay),
            recovery=self._settings.scaled_wait(self._settings.notify_recovery_delay),
        )

    def start(self) -> None:
        super().start()
        for sender in self.senders:
            sender.start()

    def stop(self) -> None:
        super().stop()
        for sender in self.senders:
            sender.stop()

    def is_monitoring(self) -> bool:
        """Whether the conditions were computed lately, and none says that the monitor fails."""
        return self._worked_at is not None and time.monotonic() - self._worked_at < _STALE_SECONDS

    def notify(self, now: datetime) -> None:
        """Update the alerts once and queue the notifications that are due."""
        self._follow_settings()
        found, known = self._read(now)
        redact = known_secrets.redactor(self._settings)
        by_id = {each.id: each for each in found.findings}
        shown = {alerts.key_of(by_id[c.id]): c for c in found.conditions() if not c.muted_until}
        # What is muted, not due or a consequence gets no new alert, but is not resolved either.
        tracked = shown.keys() | {each.key for each in known if each.closed_at is None}
        present = {
            key: finding.message("en")
            for finding in by_id.values()
            if (key := alerts.key_of(finding)) in tracked and finding.kind != "approval"
        }
        advanced = list(alerts.advance(known, present, now, self._timing))
        # The owner has given these machines up: that is no news, and their old advice is void.
        lost = {key: each for key, each in shown.items() if each.kind == "machine_lost"}
        void = {alerts.key_of(by_id[name]) for each in lost.values() for name in each.consequences}
        audible = [each for each in advanced if each.closed_at or each.key in shown.keys() - lost]
        due = alerts.due(audible, now, self._timing)
        self._alerts = alerts.marked(advanced, due, has_targets=bool(self.senders))
        if self.senders:
            own = shown.values() if self._language == "en" else found.conditions(self._language)
            link = self._settings.flow_run_url if self._settings.shared_page_url else None
            has_lasted = partial(self._timing.has_lasted, now=now)
            news = alerts.news(
                self._alerts,
                due,
                own,
                by_id,
                self._language,
                link,
                has_lasted=has_lasted,
                redact=redact,
            )
            for sender in self.senders:
                sender.queue(news)
        self._save(known)
        try:
            listed = [each for each in advanced if each.key in shown or each.key not in void]
            new, staying = alerts.todo_entries(listed, shown, now, self._timing)
            gone = todo.no_longer_found(alerts.HEALTH, staying, now)
            todo.update(self._settings.todo_file, new, gone, redact)
        except (OSError, MusterError) as error:
            logger.warning("cannot update TODO.md: %s", error)
        self._worked_at = None if muster.is_blind(found.findings, now) else time.monotonic()

    def _load(self) -> tuple[list[Alert], list[Sender]]:
        targets = delivery.targets(self._settings)
        with self._registry.read() as session:
            known, saved = stored.listing(session), stored.outboxes(session)
        # Earlier releases had no outboxes, and sent each alert to all targets.
        told = {} if saved else {alerts.id_of(e.key): e.line for e in known if e.notified}
        self._removed = saved.keys() - {each.id for each in targets}
        return known, [
            Sender(each, self._registry, saved.get(each.id, Outbox(told=told)), self._language)
            for each in targets
        ]

    def _follow_settings(self) -> None:
        """Start senders for new targets and stop those of removed ones. Others keep their queue."""
        wanted = self._settings.notify_urls, delivery.language(self._settings)
        if wanted == (self._urls, self._language):
            return
        self._urls, self._language = wanted
        former, senders = {each.route.id: each for each in self.senders}, list[Sender]()
        for target in delivery.targets(self._settings):
            if sender := former.pop(target.id, None):
                sender.retarget(target, self._language)
            else:
                sender = Sender(target, self._registry, Outbox(), self._language)
                if self._thread.is_alive():
                    sender.start()
            senders.append(sender)
        self.senders[:] = senders  # the watch of Muster itself shares this list
        for sender in former.values():
            sender.stop()
        self._removed = {*self._removed, *former} - {each.route.id for each in senders}

    def _read(self, now: datetime) -> tuple[current.Snapshot, list[Alert]]:
        """The findings and the alerts. Without the registry, only Muster's own findings are new."""
        try:
            with self._registry.read() as session:
                found = current.snapshot(session, self._settings, now, started_at=self._started_at)
                known = stored.listing(session)
        except (SQLAlchemyError, OSError) as error:
            logger.warning("cannot read the conditions: %s", type(error).__name__)
            if not (watched := watches.unsaved(self._registry.engine)):
                raise
            own = [finding for watch in watched for finding in watch.findings]
            findings = muster.explained([*self._found.findings, *own])
            return replace(self._found, at=now, findings=findings), self._alerts
        self._found = found
        if self._is_saved:
            return found, known
        # The API adds and deletes approvals, so the registry says which of them exist.
        unsaved = {each.key: each for each in self._alerts}
        approvals = [unsaved.get(each.key, each) for each in known if each.expires_at]
        return found, [*(each for each in self._alerts if not each.expires_at), *approvals]

    def _save(self, known: list[Alert]) -> None:
        """Store the outboxes first: an alert may be marked as notified only once it is queued."""
        was_saved, self._is_saved = self._is_saved, False
        if not all(sender.save() for sender in self.senders):
            return
        try:
            with self._registry.write() as session:
                stored.forget_outboxes(session, self._removed)
                stored.store(session, known if was_saved else stored.listing(session), self._alerts)
        except SQLAlchemyError as error:
            logger.warning("cannot store the alerts: %s", type(error).__name__)
        else:
            self._is_saved = True

    def _run(self) -> None:
        every = min(self._settings.health_every or _EVERY_SECONDS, _EVERY_SECONDS)
        while not self._stopping.wait(every):
            try:
                self.notify(datetime.now(UTC))
            except Exception:
                logger.exception("the notifier failed and will retry")
