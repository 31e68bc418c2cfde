"""The jobs as every view shows them. Applications stay listed while the cluster is unreachable."""

import asyncio
from collections.abc import Awaitable, Callable, Sequence
from dataclasses import dataclass, field
from typing import Any

from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.errors import NotFound, ServiceUnreachable
from fleet.applications.job_history import History
from fleet.base.messages import Detail, Text
from fleet.cluster.jobs.deployments import JobReport, JobState
from fleet.health import application_overview
from fleet.home.settings import Settings
from fleet.machines.records import Machine
from standalone.base.errors import InvalidRequest, MusterError


@dataclass
class JobOverview:
    """`notes` says why a listing has only the applications."""

    settings: Settings
    fleet: Sequence[Machine]
    history: History
    on_nomad: Callable[[Callable[[Nomad], Any]], Awaitable[Any]]
    notes: list[Text] = field(default_factory=list)

    async def listing(self, *, stopped: bool = False) -> list[JobState]:
        try:
            found = await self._ask(lambda jobs: jobs.listing(stopped=stopped, containers=True))
        except (ServiceUnreachable, InvalidRequest) as error:
            if not (known := await self._from_home(error)):
                raise
            if all(each.health != "setting_up" for each in known):  # that may make the cluster
                self.notes.append(Text("applications-only", reason=Detail(error)))
            return [each for each in known if stopped or not each.is_stopped]
        return await asyncio.to_thread(
            application_overview.listed, self.settings, self.fleet, found
        )

    async def report(self, name: str) -> JobReport:
        try:
            found = await self._ask(lambda jobs: jobs.report(name))
        except (ServiceUnreachable, InvalidRequest, NotFound) as error:
            if not (state := await self._one_from_home(name, error)):
                raise
            return JobReport(
                state=state, obstacles=(str(error),) if state.health == "unknown" else ()
            )
        # Of a deleted job, only the history is left, which does not say that it was an application.
        is_deleted = not (found.state.is_application or found.state.groups)
        if is_deleted and (state := await self._one_from_home(name, None)):
            return JobReport(state=state)
        return await asyncio.to_thread(
            application_overview.reported, self.settings, self.fleet, found
        )

    async def _one_from_home(self, name: str, error: MusterError | None) -> JobState | None:
        known = (each for each in await self._from_home(error) if each.name == name.lower())
        return next(known, None) or await asyncio.to_thread(
            application_overview.removed, self.settings, self.fleet, name.lower()
        )

    async def _ask(self, work: Callable[[Jobs], Any]) -> Any:
        return await self.on_nomad(lambda nomad: work(Jobs(nomad, self.history)))

    async def _from_home(self, error: MusterError | None) -> list[JobState]:
        def read() -> list[JobState]:
            is_silent = isinstance(error, ServiceUnreachable)
            deployed = application_overview.deployed(self.settings) if is_silent else []
            return application_overview.listed(self.settings, self.fleet, deployed)

        return await asyncio.to_thread(read)
