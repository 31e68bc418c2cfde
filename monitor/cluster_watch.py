"""The watch "cluster": look at Consul, Nomad and the jobs, and record what the rules find."""

import asyncio
import logging
import time
from collections.abc import Sequence
from datetime import UTC, datetime
from itertools import product
from urllib.parse import urlsplit

import httpx

from clients.cluster import job_views
from clients.cluster.agents import Agents, Tunnels
from clients.cluster.job_monitor import JobMonitor
from clients.cluster.job_queries import JobQueries
from clients.cluster.survey import Survey, Surveyor
from fleet.applications.job_history import History, history_of
from fleet.applications.pauses import paused_jobs
from fleet.base.processes.worker_thread import WorkerThread
from fleet.cluster import credentials, drains, standby
from fleet.health import failed_repairs
from fleet.health.alerts import NOMAD_JOB
from fleet.health.cluster_view import CONSUL, DOWN, NOMAD, Answer, Job, Member, View
from fleet.health.rules.cluster import RULES
from fleet.health.rules.standby import without_former_agent
from fleet.health.stored import alerts, watches
from fleet.home import control_node, todo
from fleet.home.settings import Settings
from fleet.machines.cluster_label import LABEL, SERVER
from fleet.machines.readings.records import Watched
from fleet.machines.registry import health, machines
from fleet.machines.registry.database import Registry
from fleet.models import pool_pauses
from monitor import cluster_view
from standalone.base.errors import MusterError, SetupFailed

logger = logging.getLogger(__name__)

_EVERY_SECONDS = 10.0
_LATE_SECONDS = 60.0
_AFTER_ELECTION_SECONDS = 45.0
_MOST_CLIENTS = 8
_FORMER_ENTRIES = ("check-cluster+leader", "check-cluster+member", "check-cluster+model")


class ClusterWatch(WorkerThread):
    """A thread that looks at the cluster every 10 s, or every `reconcile_every` if that is less."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        super().__init__("cluster", stop_timeout=5.0)
        self._settings, self._registry = settings, registry

    def _run(self) -> None:
        asyncio.run(self._until_stopped())

    async def _until_stopped(self) -> None:
        rounds = asyncio.create_task(self._repeat())
        await asyncio.to_thread(self._stopping.wait)
        rounds.cancel()
        await asyncio.gather(rounds, return_exceptions=True)

    async def _repeat(self) -> None:
        every = min(self._settings.reconcile_every, _EVERY_SECONDS)
        observer = Observer(self._settings, self._registry)
        try:
            while True:
                next_round = time.monotonic() + every
                try:
                    self.record(await observer.view())
                except Exception:
                    logger.exception("watching the cluster failed and will retry")
                await asyncio.sleep(max(every / 10, next_round - time.monotonic()))
        finally:
            await observer.close()

    def record(self, view: View) -> None:
        """Store the findings, and close the entries that earlier releases wrote in their place."""
        jobs = [job.name for job in view.jobs or ()]
        flows = {f"{prefix}{job}" for job in jobs for prefix in (NOMAD_JOB, "check-cluster+job:")}
        flows.update(_FORMER_ENTRIES)
        former = [e for e in todo.read(self._settings.todo_file) if e.open and e.flow in flows]
        if former:
            note = f"replaced {view.now:%F %T}Z by a condition in muster status, if it still holds"
            replaced = todo.Resolution(former.__contains__, view.now, note)
            todo.update(self._settings.todo_file, resolves=replaced)
        with self._registry.write() as session:
            valid_for = _EVERY_SECONDS + _LATE_SECONDS
            watches.record(session, "cluster", RULES, view, now=view.now, valid_for=valid_for)
            alerts.forget(session, {(each.flow, each.machine) for each in former})


class Observer:
    """Builds one view after another, on one event loop."""

    def __init__(self, settings: Settings, registry: Registry) -> None:
        self._settings, self._registry = settings, registry
        # A new connection each time, so that an agent's restart is no error.
        self._http = httpx.AsyncClient(trust_env=False, headers={"Connection": "close"})
        self._tunnels, self._surveyor = Tunnels(settings), Surveyor(settings, self._http)
        self._monitor = JobMonitor()
        self._monitoring: asyncio.Task[None] | None = None
        self._suspects: Sequence[str] = ()
        self._proven: set[job_views.Start] = set()
        self._leaderless_at: dict[str, float] = {}

    async def view(self) -> View:
        """Look at the cluster once. A server that hangs delays this by 20 s at most."""
        settings, members, unfinished = self._settings, list[Member](), {}
        if settings.nomad_url:
            found = await self._survey_directly(settings.nomad_url)
        elif not (fleet := self._fleet()):
            await self._tunnels.to([])
            return View(datetime.now(UTC))
        elif credentials.is_formed(settings):
            members = self._members(found := await self._survey(fleet))
        else:
            members = self._members(found := Survey())
            unfinished = await self._ask_each(fleet)
        jobs, models, now = None, None, datetime.now(UTC)
        try:
            history = history_of(settings)
        except SetupFailed as error:  # without the secrets, no output can be redacted
            found.errors["jobs"] = error.detail
        else:
            jobs = self._jobs(found, members, history)
            if jobs and standby.last_takeover(settings):
                jobs = without_former_agent(jobs, control_node.name())
            if found.checks is not None:
                models = list(cluster_view.other_models(found.checks, history.redact))
        is_led = all(found.leaders.values())
        troubled = {*self._suspects, *(m.name for m in members if m.is_server and not is_led)}
        with self._registry.read() as session:
            known = [machines.get(session, name) for name in sorted(troubled)]
        return View(
            now=now,
            members=members,
            leaders=found.leaders or dict.fromkeys((CONSUL, NOMAD)),
            errors=found.errors,
            jobs=jobs,
            models=models,
            purged=found.purged,
            voters=found.voters,
            paused=paused_jobs(settings),
            resting=pool_pauses.without_room(settings),
            expired=credentials.expired(settings, known, now),
            repairs=failed_repairs.read(settings),
            unfinished=unfinished,
        )

    async def close(self) -> None:
        await self._tunnels.to([])
        await self._http.aclose()

    async def _survey_directly(self, url: str) -> Survey:
        urls = {NOMAD: url} | ({CONSUL: consul} if (consul := self._settings.consul_url) else {})
        agents = Agents(str(urlsplit(url).hostname), urls)
        found = await self._surveyor.look([agents], (), sorted(urls))
        for (name, program), answer in found.answers.items():
            if answer in DOWN:
                found.leaders[program] = None
                found.errors[program] = f"{program.title()} on {name} does not answer."
        return found

    async def _survey(self, fleet: Sequence[Watched]) -> Survey:
        """Ask the servers, and the clients that the leader did not hear from in the last round."""
        on = [each for each in fleet if each.health.status not in {"off", "offline"}]
        names = [each.name for each in on if each.labels[LABEL] == SERVER]
        clients = [each for each in self._suspects if each not in names]
        with self._registry.read() as session:
            asked = [machines.get(session, name) for name in (*names, *clients)]
        agents = await self._tunnels.to(asked)
        programs = sorted({program for each in fleet for program in self._programs(each)})
        return await self._surveyor.look(agents[: len(names)], agents[len(names) :], programs)

    async def _ask_each(self, fleet: Sequence[Watched]) -> dict[tuple[str, str], Answer | None]:
        """Ask the agents themselves, servers first. That needs neither a leader nor a token."""
        first = sorted(fleet, key=lambda each: each.labels[LABEL] != SERVER)[:_MOST_CLIENTS]
        with self._registry.read() as session:
            known = [machines.get(session, each.id) for each in first]
        asked = list(product(await self._tunnels.to(known), (CONSUL, NOMAD)))
        answers = await asyncio.gather(*(a.ask(self._http, p, is_server=False) for a, p in asked))
        return {(a.name, p): answer for (a, p), answer in zip(asked, answers, strict=True)}

    def _members(self, found: Survey) -> list[Member]:
        settings, clock, now = self._settings, time.monotonic(), datetime.now(UTC)
        self._leaderless_at |= {each: clock for each, led in found.leaders.items() if not led}
        electing = {
            p for p, at in self._leaderless_at.items() if clock - at < _AFTER_ELECTION_SECONDS
        }
        members = list[Member]()
        for each in self._fleet():
            programs = self._programs(each)
            members.append(cluster_view.member_of(settings, each, found, programs, electing, now))
            if members[-1].is_drained is False:
                drains.forget_request(settings, each.id)
        self._suspects = [
            each.name
            for each in members
            if each.presence == "here"
            and any(s in DOWN or (s != "up" and p in found.heard) for p, s in each.agents.items())
        ][:_MOST_CLIENTS]
        return members

    def _jobs(self, found: Survey, members: Sequence[Member], history: History) -> list[Job] | None:
        if found.jobs is None or found.nomad is None:
            return [] if found.leaders and NOMAD not in found.leaders else None
        context = cluster_view.context_of(found, members, self._proven)
        queries = JobQueries(found.nomad, history)
        jobs = [(job, job_views.view_of(job, queries.state(job), context)) for job in found.jobs]
        self._proven = {s for job in found.jobs for s in job_views.passing_starts(job, context)}
        known = self._monitor.explanations
        # In the background: reading the logs of a dead machine takes long.
        if self._monitoring is None or self._monitoring.done():
            check = asyncio.to_thread(self._monitor.check, found.nomad, history, jobs)
            self._monitoring = asyncio.create_task(check)
            self._monitoring.add_done_callback(_log_failure)
        return [
            cluster_view.explained(view, job, context, known.get(view.name), history.redact)
            for job, view in jobs
        ]

    def _fleet(self) -> list[Watched]:
        with self._registry.read() as session:
            return [each for each in health.watched(session) if LABEL in each.labels]

    def _programs(self, machine: Watched) -> tuple[str, ...]:
        runs_nomad = self._surveyor.runs_nomad.get(machine.name)
        if runs_nomad is None:
            runs_nomad = NOMAD in credentials.versions(self._settings)
        return (CONSUL, NOMAD) if runs_nomad else (CONSUL,)


def _log_failure(task: asyncio.Task[None]) -> None:
    if not task.cancelled() and (error := task.exception()):
        level = logging.DEBUG if isinstance(error, MusterError) else logging.ERROR
        logger.log(level, "reading the jobs' logs failed and will retry", exc_info=error)
