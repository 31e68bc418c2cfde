"""The outbox submits queued provisionings to Prefect at a limited rate, until that succeeds.

A provisioning is queued in the same transaction as the call home that created it, so it survives
while Prefect is down. The provisioning's id is the idempotency key: submitting it twice creates one
flow run.
"""

import logging
import random
import threading
import time
from collections import deque
from collections.abc import Sequence
from datetime import UTC, datetime

from clients.errors import Refused, ServiceUnreachable
from clients.prefect.client import Prefect
from clients.prefect.responses import MACHINE_TAG, FlowRun
from fleet.base.processes.worker_thread import WorkerThread
from fleet.home.settings import Settings
from fleet.machines.records import Provisioning
from fleet.machines.registry import provisionings
from fleet.machines.registry.database import Registry
from fleet.machines.states import ProvisioningState
from netboot.dispatch import provisioning_control, unsubmitted

logger = logging.getLogger(__name__)

HANDLE_CALL_HOME = f"{unsubmitted.FLOW}/{unsubmitted.FLOW}"
# Poll even without a wake-up, since another process may have queued a provisioning.
_IDLE_SECONDS = 5.0
_FIRST_BACKOFF = 0.5
_LONGEST_BACKOFF = 20.0
_BATCH = 50
# When this many provisionings arrive within _SURGE_SECONDS, the calls home need every core.
# Submitting then pauses until the surge is over, for at most _LONGEST_HOLD_SECONDS.
_SURGE_PROVISIONINGS = 20
_SURGE_SECONDS = 0.5
_LONGEST_HOLD_SECONDS = 15.0
_HOLD_STEP_SECONDS = 0.1


def backoff(failures: int) -> float:
    """Seconds to wait after this many consecutive failures: exponential, capped, no jitter."""
    return min(_LONGEST_BACKOFF, _FIRST_BACKOFF * 2 ** max(0, failures - 1))


def run_name(provisioning: Provisioning) -> str:
    """The flow run's name: the machine's name and the first characters of its boot id."""
    return f"{provisioning.machine_name}-{(provisioning.boot_id or provisioning.id)[:8]}"


def is_surge(arrivals: Sequence[float], now: float) -> bool:
    """Whether provisionings arrive in a burst; `arrivals` are times in seconds, oldest first."""
    newest = arrivals[-_SURGE_PROVISIONINGS:]
    return len(newest) == _SURGE_PROVISIONINGS and now - newest[0] < _SURGE_SECONDS


class Outbox(WorkerThread):
    """A thread that submits queued provisionings. Call `wake` after queueing one."""

    def __init__(self, settings: Settings, registry: Registry, orchestrator: Prefect) -> None:
        super().__init__("outbox")
        self._settings = settings
        self._interval = 1.0 / settings.outbox_rate
        self._registry = registry
        self._orchestrator = orchestrator
        self._bell = threading.Event()
        self._failures = 0
        self._arrivals: deque[float] = deque(maxlen=_SURGE_PROVISIONINGS)

    def stop(self) -> None:
        """Stop the thread. Queued provisionings stay queued."""
        self._stopping.set()
        self._bell.set()
        super().stop()

    def wake(self) -> None:
        """Signal that a provisioning was queued, so that the thread submits it promptly."""
        self._arrivals.append(time.monotonic())
        self._bell.set()

    def _run(self) -> None:
        while not self._stopping.is_set():
            self._bell.clear()
            try:
                self._empty()
                wait = _IDLE_SECONDS
                self._failures = 0
            except ServiceUnreachable as error:
                wait = self._back_off(error.detail)
            except Exception:
                logger.exception("the outbox could not submit its provisionings")
                wait = self._back_off("see the log")
            # While Prefect is down, a new provisioning must not cut the back-off short.
            (self._stopping if self._failures else self._bell).wait(wait)

    def _back_off(self, reason: str) -> float:
        self._failures += 1
        wait = backoff(self._failures)
        logger.warning("Prefect is not available (%s); next attempt in %.1f s", reason, wait)
        return wait * random.uniform(0.8, 1.2)  # noqa: S311 - jitter, not a secret

    def _empty(self) -> None:
        while batch := self._queued():
            for provisioning in batch:
                self._wait_out_surge()
                if self._stopping.is_set():
                    return
                began = time.monotonic()
                self.hand_over(provisioning)
                self._stopping.wait(max(0.0, began + self._interval - time.monotonic()))

    def _wait_out_surge(self) -> None:
        deadline = time.monotonic() + _LONGEST_HOLD_SECONDS
        while is_surge(tuple(self._arrivals), now := time.monotonic()) and now < deadline:
            if self._stopping.wait(_HOLD_STEP_SECONDS):
                return

    def _queued(self) -> list[Provisioning]:
        with self._registry.read() as session:
            return provisionings.queued(session, limit=_BATCH)

    def hand_over(self, provisioning: Provisioning) -> None:
        """Create the flow run of a provisioning and record it. Raises ServiceUnreachable."""
        try:
            run = self._orchestrator.create_run(
                HANDLE_CALL_HOME,
                {"machine_id": provisioning.machine_id, "job_id": provisioning.id},
                idempotency_key=provisioning.id,
                name=run_name(provisioning),
                tags=[f"{MACHINE_TAG}{provisioning.machine_name}"],
            )
        except Refused as error:
            logger.error("provisioning %s: %s", provisioning.id, error)
            self._end(provisioning, str(error))
            return
        self._note(provisioning, run)

    def _note(self, provisioning: Provisioning, run: FlowRun) -> None:
        with self._registry.write() as session:
            is_cancelled = (
                provisionings.get(session, provisioning.id, lock=True).state
                is ProvisioningState.CANCELLED
            )
            if not is_cancelled:
                provisionings.submitted(session, provisioning.id, run.id, now=datetime.now(UTC))
        if is_cancelled:
            provisioning_control.cancel_late_runs(self._registry, self._orchestrator)
            return
        logger.info(
            "provisioning %s of %s is flow run %s",
            provisioning.id,
            provisioning.machine_name,
            run.id,
        )

    def _end(self, provisioning: Provisioning, reason: str) -> None:
        now = datetime.now(UTC)
        unsubmitted.record(self._settings, provisioning, reason, now=now)
        with self._registry.write() as session:
            provisionings.ended(
                session, provisioning.id, ProvisioningState.FAILED, now=now, reason=reason
            )
