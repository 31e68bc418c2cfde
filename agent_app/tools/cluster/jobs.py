"""Read-only tools for the cluster's Nomad jobs: where they run, their logs, and free capacity."""

import asyncio
from collections.abc import Callable, Sequence

from agent_app.approvals.tool import APPLICATION, MACHINE, Arguments, ToolSet, takes, tool
from agent_app.records import Caller, ToolResult
from agent_app.storage.secrets import AgentRedactor
from clients.cluster.connection import on_nomad
from clients.cluster.job_overview import JobOverview
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_jobs import Jobs
from clients.cluster.nomad_logs import LogReader
from clients.muster_api import MusterApi
from fleet.applications.job_history import History
from fleet.base.messages import translate
from fleet.cluster.jobs.deployments import EXPLAINED, Capacity, JobState
from fleet.home.settings import Settings

_SECONDS = 60.0
_LINES = 20
_COUNT = {"type": "integer", "minimum": 1, "maximum": 1000, "description": f"Default: {_LINES}"}


class JobTools(ToolSet):
    """Builds the read-only tools for Nomad jobs."""

    def __init__(self, api: MusterApi, settings: Settings) -> None:
        self._api = api
        self._settings = settings

    async def _history(self) -> History:
        return History(self._settings.home, await asyncio.to_thread(AgentRedactor, self._settings))

    async def _on_nomad[T](self, work: Callable[[Nomad], T]) -> T:
        return await on_nomad(self._settings, await self._api.machines(), work)

    @tool(takes({"job": APPLICATION, "machine": MACHINE}), timeout=_SECONDS)
    async def cluster_jobs(self, given: Arguments, caller: Caller) -> ToolResult:
        """What runs on the cluster or on one machine, and at which address; or one job, and why it
        does not run.
        """
        language, history = caller.language, await self._history()
        overview = JobOverview(self._settings, await self._api.machines(), history, self._on_nomad)
        if name := given.get("job"):
            jobs = [(report := await overview.report(name)).state]
            lines, data = report.describe(language), report.model_dump(mode="json")
        else:
            jobs = await overview.listing()
            nothing = translate("nomad-jobs-none", language)
            if "machine" in given:
                machine = (await self._api.machine(given["machine"])).name
                jobs = [job for job in jobs if machine in _machines_of(job)]
                nothing = translate("nomad-jobs-none-on", language, machine=machine)
            lines = [job.describe(language) for job in jobs] or [nothing]
            lines += [each.to(language) for each in overview.notes]
            data = {"jobs": [job.model_dump(mode="json") for job in jobs]}
        result = ToolResult(ok=True, text="\n".join(lines), data=data, untrusted=True)
        off = sorted({job.machine_to_wake for job in jobs} - {""})
        drained = sorted({job.machine_to_undrain for job in jobs} - {""})
        return result.suggesting(
            [
                *(("wake_machine", {"machine": each}) for each in off),
                *(("flow_drain_machine", {"machine": each, "back": True}) for each in drained),
            ]
        )

    @tool(takes({"job": APPLICATION, "lines": _COUNT}, "job"), timeout=_SECONDS)
    async def cluster_logs(self, given: Arguments, caller: Caller) -> ToolResult:
        """The last lines of a cluster job's log."""
        job, history = given["job"], await self._history()
        reader = LogReader(
            job, history.redact, lines=int(given.get("lines", _LINES)), history=history
        )
        logs = await self._on_nomad(reader.read)
        parts = [
            f"{log.source} {log.stream}\n{log.error or log.text.rstrip()}"
            for log in logs
            if log.error or log.text
        ]
        if not parts:
            return ToolResult(ok=True, text=translate("nomad-log-empty", caller.language, job=job))
        # The log must not close the code block.
        block = "\n\n".join(parts).replace("```", "´´´")
        text = f"{translate('nomad-log-tail', caller.language, job=job)}\n```\n{block}\n```"
        return ToolResult(ok=True, text=text, untrusted=True)

    @tool(timeout=_SECONDS)
    async def cluster_capacity(self, _: Arguments, caller: Caller) -> ToolResult:
        """How much memory and CPU the cluster has left for jobs."""
        machines = await self._on_nomad(lambda nomad: Jobs(nomad).capacity())
        return ToolResult(
            ok=True,
            text=_free(machines, caller.language),
            details="\n".join(f"{m.machine}: {_free([m], caller.language)}" for m in machines),
            data={"machines": [each.model_dump() for each in machines]},
        )


def _machines_of(job: JobState) -> set[str]:
    if job.application and job.health in EXPLAINED:
        return {job.application.machine}
    return {each.machine for each in job.allocations}


def _free(machines: Sequence[Capacity], language: str) -> str:
    return translate(
        "nomad-capacity",
        language,
        memory=sum(each.memory_bytes for each in machines) >> 20,
        memory_free=sum(each.memory_bytes - each.memory_used_bytes for each in machines) >> 20,
        cpu=sum(each.cpu_mhz for each in machines),
        cpu_free=sum(each.cpu_mhz - each.cpu_used_mhz for each in machines),
    )
