"""Every change that Muster makes to Prefect's code. Prefect has no setting for any of them.

Each reads what it replaces, so a name that has moved stops the start. Each has a test in
`test_prefect_patches.py` that fails once Prefect no longer needs it.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager
from datetime import timedelta
from functools import partial, wraps
from typing import Any

_BUNDLED_VIEW = "aggregate-worker-metadata"


def lock_sqlite_at_begin() -> None:
    """Make Prefect's SQLite transactions take the write lock when they begin.

    Most of them begin DEFERRED, read, and then write. If another connection has written in between,
    SQLite fails at once without using its busy timeout, and Prefect answers 503. BEGIN IMMEDIATE
    waits for the lock. Plain reads use no transaction and never wait.
    """
    from prefect.server.database.configurations import SQLITE_BEGIN_MODE, AioSqliteConfiguration

    begin = AioSqliteConfiguration.begin_transaction

    @asynccontextmanager
    async def immediate(
        self: Any, session: Any, with_for_update: bool = False
    ) -> AsyncIterator[Any]:
        async with begin(self, session, with_for_update) as transaction:
            # Only for this BEGIN: a nested reading session would wait for our own lock.
            token = SQLITE_BEGIN_MODE.set("IMMEDIATE")
            try:
                await session.connection()
            finally:
                SQLITE_BEGIN_MODE.reset(token)
            yield transaction

    AioSqliteConfiguration.begin_transaction = immediate


def poll_background_tasks_less_often() -> None:
    """Poll the queue of background tasks less often: an idle server needs a sixth less CPU time.

    Both intervals default to 0.25 s. A new task still wakes the worker at once. The scheduler of
    recently changed deployments tolerates a delay of one second.
    """
    from prefect.server.api import background_workers

    background_workers.Worker = partial(  # pyrefly: ignore[bad-assignment]
        background_workers.Worker,
        minimum_check_interval=timedelta(seconds=2),
        scheduling_resolution=timedelta(seconds=0.75),
    )


def use_bundled_collections() -> None:
    """Keep Prefect's server from fetching its catalogue from GitHub."""
    from prefect.server.api.collections import KNOWN_VIEWS

    if _BUNDLED_VIEW not in KNOWN_VIEWS:
        raise LookupError(f"Prefect no longer has the view {_BUNDLED_VIEW}.")
    # Without a URL, Prefect reads its bundled copy. It has none of the other views.
    KNOWN_VIEWS.clear()
    KNOWN_VIEWS[_BUNDLED_VIEW] = ""


def skip_worker_metadata() -> None:
    """Keep the worker from reading all installed packages, which only Prefect Cloud wants to know.

    That can outlast the worker's handshake, which a busy computer then repeats for ever.
    """
    from prefect.workers.base import BaseWorker

    @wraps(BaseWorker._worker_metadata)
    async def nothing(self: Any) -> None:  # noqa: ARG001
        return None

    BaseWorker._worker_metadata = nothing


def let_machines_finish() -> None:
    """Make every cancellation wait for apt and systemd, which go on when their run is killed.

    Prefect's pages force their state changes, and no setting adds a rule to that policy.
    """
    from prefect.server.orchestration.core_policy import CoreFlowPolicy, MinimalFlowPolicy

    from runtime.prefect.finishing import LetMachinesFinish

    for policy in (CoreFlowPolicy, MinimalFlowPolicy):
        rules = [LetMachinesFinish, *policy.priority()]
        policy.priority = staticmethod(rules.copy)  # pyrefly: ignore[bad-assignment]
