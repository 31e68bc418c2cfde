"""Keep alerts and their entries in TODO.md up to date, and send the messages that are due."""

import logging
from collections.abc import Mapping
from datetime import UTC, datetime, timedelta

from fleet import todo
from fleet.conditions import current
from fleet.conditions.model import Condition
from fleet.health import alerts
from fleet.host.worker_thread import WorkerThread
from fleet.redaction import Redactor
from fleet.registry import alerts as stored
from fleet.registry.database import Registry
from fleet.settings import Settings
from monitor import delivery

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 10.0
_RETRY_AFTER = timedelta(minutes=1)


class Notifier(WorkerThread):
    """Sends notifications in its own thread, so slow mail does not delay health checks."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("notifier")
        self._settings = settings
        self._registry = registry
        self._timing = alerts.Timing(
            delay=timedelta(seconds=settings.notify_delay),
            recovery=timedelta(seconds=settings.notify_recovery_delay),
        )
        self._failed_at: datetime | None = None
        self._started_at = datetime.now(UTC)

    def notify(self, now: datetime) -> None:
        """Update the alerts once and send the notifications that are due."""
        with self._registry.read() as session:
            found = current.snapshot(session, self._settings, now, started_at=self._started_at)
        by_id = {each.id: each for each in found.findings}
        shown = {alerts.key_of(by_id[c.id]): c for c in found.conditions() if not c.muted_until}
        with self._registry.write() as session:
            known = stored.listing(session)
            # What is muted, not due or a consequence gets no new alert, but is not resolved either.
            tracked = shown.keys() | {each.key for each in known if each.closed_at is None}
            present = {
                key: finding.message("en")
                for finding in by_id.values()
                if (key := alerts.key_of(finding)) in tracked and finding.kind != "approval"
            }
            advanced = list(alerts.advance(known, present, now, self._timing))
            stored.store(session, known, advanced)
        try:
            new, staying = alerts.todo_entries(advanced, shown, now, self._timing)
            gone = todo.no_longer_found(alerts.HEALTH, staying, now)
            todo.update(self._settings.todo_file, new, gone)
        except OSError as error:
            logger.warning("cannot update TODO.md: %s", error)
        audible = [each for each in advanced if each.closed_at or each.key in shown]
        is_paused = self._failed_at and abs(now - self._failed_at) < _RETRY_AFTER
        if not is_paused and (due := alerts.due(audible, now, self._timing)):
            self._send(due, shown, now)

    def _send(
        self, due: list[alerts.Alert], shown: Mapping[alerts.Key, Condition], now: datetime
    ) -> None:
        title, body = alerts.message(due, shown)
        is_warning = any(alert.closed_at is None for alert in due)
        results = delivery.send(self._settings, title, Redactor()(body), is_warning=is_warning)
        for each in results:
            if not each.delivered:
                logger.warning(
                    "notification URL %d (%s) failed; check it with `muster notify test`",
                    each.number,
                    each.service,
                )
        if any(each.delivered for each in results):
            with self._registry.write() as session:
                stored.mark_sent(session, due)
        else:
            self._failed_at = now

    def _run(self) -> None:
        every = min(self._settings.health_every or _EVERY_SECONDS, _EVERY_SECONDS)
        while not self._stopping.wait(every):
            try:
                self.notify(datetime.now(UTC))
            except Exception:
                logger.exception("the notifier failed and will retry")
