"""Watch the cluster's Nomad jobs, so that a failure reaches TODO.md and the notifications."""

import asyncio
import logging

from clients.cluster.job_monitor import JobMonitor
from clients.cluster.shared_connection import SharedConnection
from fleet.cluster import credentials, servers
from fleet.cluster.job_history import history_of
from fleet.errors import MusterError
from fleet.host.worker_thread import WorkerThread
from fleet.models import Machine
from fleet.registry import machines
from fleet.registry.database import Registry
from fleet.settings import Settings

logger = logging.getLogger(__name__)


class JobWatcher(WorkerThread):
    """A thread that polls Nomad every `settings.reconcile_every` seconds, over one connection."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("jobs", stop_timeout=5.0)
        self._settings = settings
        self._registry = registry

    def _run(self) -> None:
        asyncio.run(self._watch())

    async def _watch(self) -> None:
        settings, every = self._settings, self._settings.reconcile_every
        cluster = SharedConnection(settings, self._members, idle_seconds=3 * every)
        monitor = JobMonitor(settings.todo_file)
        try:
            while not await asyncio.to_thread(self._stopping.wait, every):
                try:
                    if await self._has_cluster():
                        await cluster.on_nomad(lambda n: monitor.check(n, history_of(settings)))
                except MusterError as error:  # the hourly check reports a cluster that is down
                    logger.debug("the jobs were not checked: %s", error.detail)
                except Exception:
                    logger.exception("checking the jobs failed and will retry")
        finally:
            await cluster.close()

    async def _has_cluster(self) -> bool:
        if self._settings.nomad_url:
            return True
        is_formed = credentials.is_formed(self._settings)
        return is_formed and not servers.is_shut_down(await self._members())

    async def _members(self) -> list[Machine]:
        with self._registry.read() as session:
            return servers.members(machines.listing(session))
