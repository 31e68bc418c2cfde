"""Prefect's queue of background tasks, with less work and fewer writes while nothing happens."""

import time
from collections.abc import Sequence
from datetime import timedelta
from typing import Any
from uuid import UUID

from docket import Docket, Worker
from prefect.server.database import provide_database_interface
from prefect.server.models.deployments import mark_deployments_ready
from prefect.server.models.work_queues import mark_work_queues_ready
from prefect.server.schemas.statuses import DeploymentStatus
from sqlalchemy import select

# Prefect shows a queue and its deployments as not ready after 60 s without a recorded poll.
_RECORD_POLL_SECONDS = 25.0


class QuietDocket(Docket):
    """Records only some of a pool's polls. Runs are handed out regardless of that record."""

    def __init__(self, **options: Any) -> None:
        # Nothing in Prefect reads these heartbeats.
        super().__init__(heartbeat_interval=timedelta(seconds=60), **options)
        self._recorded_at: dict[str, float] = {}

    def add(self, function: Any, when: Any = None, key: str | None = None) -> Any:
        is_poll = function in (mark_deployments_ready, mark_work_queues_ready)
        if not (is_poll and ":work_pool:" in (key or "")):
            return super().add(function, when, key)
        task = mark_unready_deployments if function is mark_deployments_ready else function
        schedule = super().add(task, when, key)

        async def record(**queues: Sequence[UUID]) -> None:
            last, now = self._recorded_at.get(str(queues)), time.monotonic()
            if last is None or now - last >= _RECORD_POLL_SECONDS:
                self._recorded_at[str(queues)] = now
                await schedule(**queues)

        return record


async def mark_unready_deployments(work_queue_ids: Sequence[UUID]) -> None:
    """Prefect would rewrite every deployment, although its queue's last poll keeps it ready."""
    database = provide_database_interface()
    row = database.Deployment
    query = select(row.id).where(
        row.work_queue_id.in_(work_queue_ids), row.status != DeploymentStatus.READY
    )
    async with database.session_context() as session:
        unready = list(await session.scalars(query))
    await mark_deployments_ready(db=database, deployment_ids=unready)


class QuietWorker(Worker):
    def __init__(self, docket: Docket) -> None:
        # Both default to 0.25 s. A new task still wakes the worker at once. The scheduler of
        # recently changed deployments tolerates a delay of one second.
        super().__init__(
            docket,
            minimum_check_interval=timedelta(seconds=2),
            scheduling_resolution=timedelta(seconds=0.75),
        )

    async def _cancellation_listener(self) -> None:
        """It would poll ten times a second, but Prefect never cancels a background task."""
        if session := self._processing_session:
            session.cancellation_ready.set()
