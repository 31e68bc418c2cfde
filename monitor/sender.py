"""Deliver one target's outbox in a thread of its own, so that a slow service delays no other."""

import logging
import threading
import time
from collections.abc import Sequence
from datetime import UTC, datetime, timedelta

from sqlalchemy.exc import SQLAlchemyError

from fleet.base.finding import Finding
from fleet.base.messages import translate
from fleet.base.processes.worker_thread import WorkerThread
from fleet.health import alerts, outbox
from fleet.health.outbox import Line, Message, News, Outbox
from fleet.health.rules.own_notifications import notification_failing
from fleet.health.rules.own_state import Route
from fleet.health.stored import alerts as stored
from fleet.machines.registry.database import Registry
from monitor import delivered
from monitor.delivery import Target

logger = logging.getLogger(__name__)

_POLL_SECONDS = 1.0
_HANG_SECONDS = 30.0
# After this many failures in a row, the message itself may be the reason.
_SUSPECT_AFTER = 3


class Sender(WorkerThread):
    """Holds the outbox in memory and copies it to the registry, so it also sends on a full disk."""

    def __init__(self, target: Target, registry: Registry, saved: Outbox, language: str) -> None:
        super().__init__(f"sender-{target.number}.{target.recipient}", stop_timeout=5.0)
        self._target = target
        self._registry = registry
        self._language = language
        self._outbox = saved
        self._saved: Outbox | None = None
        self._changing, self._saving = threading.Lock(), threading.Lock()
        self._failed_at: datetime | None = None
        self._sending_since: float | None = None

    @property
    def route(self) -> Route:
        """The target, and whether deliveries fail. One failure that a retry cures is none."""
        target, since = self._target, self._sending_since
        hangs = since is not None and time.monotonic() - since > _HANG_SECONDS
        is_failing = hangs or self._outbox.failures > 1 or target.plugin is None
        return Route(target.id, target.number, target.recipient, target.service, is_failing)

    def retarget(self, target: Target, language: str) -> None:
        """Take over the same target's new number, and the language, after a change of settings."""
        self._target, self._language = target, language

    def queue(self, news: News) -> None:
        """Queue what is new to this target, except that it cannot be reached itself."""
        own = Finding(kind=notification_failing.kind, subject=self._target.id)
        omit = [alerts.id_of(alerts.key_of(own))]
        with self._changing:
            self._outbox = outbox.updated(self._outbox, news, self._language, omit=omit)

    def queue_text(self, key: str, text: str) -> None:
        """Queue a text once for its key, and store the outbox."""
        with self._changing:
            self._outbox = outbox.with_text(self._outbox, key, text, self._language)
        self.save()

    def save(self) -> bool:
        """Store the outbox if it has changed. Returns False if the registry cannot be written."""
        with self._saving:
            if (latest := self._outbox) != self._saved:
                try:
                    with self._registry.write() as session:
                        stored.put_outbox(session, self._target.id, latest)
                except SQLAlchemyError:
                    return False
                self._saved = latest
        return True

    def deliver(self, now: datetime) -> None:
        """Send all that waits, unless the backoff after a failure still lasts."""
        pause = timedelta(seconds=outbox.backoff(self._outbox.failures))
        if self._failed_at and abs(now - self._failed_at) < pause:
            return
        self._failed_at = None
        while self._outbox.waiting and not self._stopping.is_set():
            if not (self._send_next(self._outbox.waiting) or self._drop_rejected()):
                self._fail(now)
                return

    def _send_next(self, waiting: Sequence[Line], *, or_drop: bool = False) -> bool:
        """Send one message from `waiting`, which is the start of the queue."""
        message, rest = outbox.next_message(waiting, self._target.fits, self._language)
        is_sent = self._send(message)
        if is_sent or or_drop:
            with self._changing:
                left = (*rest, *self._outbox.waiting[len(waiting) :])
                self._outbox = self._outbox.model_copy(update={"waiting": left, "failures": 0})
            self.save()
        if is_sent:
            delivered.record(self._registry, [self._target])
        return is_sent

    def _drop_rejected(self) -> bool:
        """Drop a line that the service refuses although it accepts other text.

        Apprise reports no reason for a failure, so a plain message tells this from an outage.
        """
        plain = Message(title="Muster", body=translate("notify-rejected", self._language))
        if self._outbox.failures < _SUSPECT_AFTER or not self._send(plain):
            return False
        while self._outbox.waiting and not self._stopping.is_set():
            if not self._send_next(self._outbox.waiting[:1], or_drop=True):
                logger.warning("notification URL %d rejected a message", self._target.number)
                break
        return True

    def _send(self, message: Message) -> bool:
        self._sending_since = time.monotonic()
        try:
            return self._target.send(message)
        finally:
            self._sending_since = None

    def _fail(self, now: datetime) -> None:
        logger.warning(
            "notification URL %d (%s) failed; check it with `muster alert test`",
            self._target.number,
            self._target.service,
        )
        self._failed_at = now
        with self._changing:
            self._outbox = self._outbox.model_copy(update={"failures": self._outbox.failures + 1})
        self.save()

    def _run(self) -> None:
        while not self._stopping.wait(_POLL_SECONDS):
            try:
                self.deliver(datetime.now(UTC))
            except Exception:
                logger.exception("sending failed and will be retried")
                self._fail(datetime.now(UTC))
