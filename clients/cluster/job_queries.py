"""Read Nomad's jobs, in all namespaces. Blocking, like python-nomad."""

from collections import Counter
from collections.abc import Collection, Iterable, Iterator, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any
from urllib.parse import quote

from clients.cluster.job_status import ON_EVERY_MACHINE, Observed, Raw
from clients.cluster.nomad import Nomad
from clients.cluster.nomad_responses import (
    accepts_jobs,
    allocation_of,
    capacity_of,
    causes_in,
    deployment_of,
    memory_of,
    models_of,
    name_of,
    printable,
    task_troubles,
    volumes_of,
)
from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.applications.job_history import History, Record
from fleet.applications.state import judged
from fleet.base.messages import localized
from fleet.base.names import near_names
from fleet.cluster.jobs import placement_failures
from fleet.cluster.jobs.deployments import (
    Allocation,
    Capacity,
    Deployment,
    JobReport,
    JobState,
    LastRun,
)
from fleet.cluster.jobs.details import Usage
from standalone.base.errors import InvalidRequest
from standalone.base.remote_text import sanitize

OUTPUT = " Output: "
_EVERYWHERE = {"namespace": "*"}
_OUTPUT_CHARACTERS = 400
# Read more than is shown, so that a secret is not cut in two before it is redacted.
_OUTPUT_BYTES = 8192
_MEMORY_STEP = 256 << 20
_AT_ONCE = 10  # the size of requests' connection pool


class JobQueries:
    """The jobs of one cluster. Every method raises ServiceUnreachable or Refused.

    `history` supplies what Nomad has deleted.
    """

    def __init__(self, nomad: Nomad, history: History | None = None) -> None:
        self._nomad = nomad
        self._api = nomad.api
        self._history = history

    def listing(self, *, stopped: bool = False, containers: bool = False) -> list[JobState]:
        """The jobs by name, and on request the stopped ones after them.

        Runs are part of their periodic job. A list that shows states needs `containers`, which
        asks each application's machine as `report` does.
        """
        jobs = [job for job in self.observe_all() if stopped or not job.spec["Stop"]]
        if containers:
            with ThreadPoolExecutor(_AT_ONCE) as pool:
                found = [state for state, _ in pool.map(self._with_containers, jobs)]
        else:
            found = list(map(self.state, jobs))
        known = {each.name for each in found}
        kept = [job for job in self._kept() if name_of(job) not in known] if stopped else []
        found += [_observed(job, job, (), ()).state() for job in kept]
        return sorted(found, key=lambda each: (each.is_stopped, each.name))

    def observe_all(self, specs: dict[str, Raw] | None = None) -> Iterator[Observed]:
        """Observe every job, also stopped ones. `specs` caches their specifications."""
        jobs, allocations = self._jobs(), self._allocations()
        known, specs = set(map(name_of, jobs)), {} if specs is None else specs
        for gone in specs.keys() - known:
            del specs[gone]
        for job in sorted(jobs, key=name_of):
            if name_of(job, "ParentID") not in known:
                with suppress(NotFound):  # it was deleted meanwhile
                    name = name_of(job)
                    if specs.get(name, {}).get("JobModifyIndex") != job["JobModifyIndex"]:
                        specs[name] = self._ask(job)
                    yield _observed(specs[name], job, jobs, allocations)

    def observe(self, name: str) -> Observed:
        """Observe one job. Raises NotFound."""
        jobs = self._jobs()
        job = _choose(jobs, name)
        return _observed(self._ask(job), job, jobs, self._allocations())

    def find(self, name: str) -> Observed:
        """Like `observe`, but also finds a stopped job that Nomad has deleted."""
        try:
            return self.observe(name)
        except NotFound:
            job = _choose([*self._jobs(), *self._kept()], name)
            return _observed(job, job, (), ())

    def _kept(self) -> list[Raw]:
        kept = self._history.stopped() if self._history else []
        return [{**spec, "Stop": True, "Status": "dead"} for spec in kept]

    def state(self, job: Observed) -> JobState:
        ended = self._record(name_of(job.listed)).ended if job.has_runs else ()
        return job.state(
            LastRun(at=ended[-1].at, has_failed=ended[-1].has_failed) if ended else None
        )

    def name(self, name: str) -> str:
        """A job's exact name. Raises NotFound, with similar names."""
        return name_of(self._listed(name))

    def allocations(self, name: str) -> list[Allocation]:
        """The allocations of a job and of its runs, oldest first. Raises NotFound."""
        return list(map(allocation_of, self.observe(name).allocations))

    def capacity(self) -> list[Capacity]:
        """The resources of the machines that accept jobs, by name."""
        allocations = self._allocations()
        return [capacity_of(node, allocations) for node in self.nodes() if accepts_jobs(node)]

    def report(self, name: str) -> JobReport:
        """A job's status, with the reasons if it is not running. Raises NotFound."""
        try:
            return self.explain(self.find(name))
        except NotFound:
            if not (record := self._record(name)).ended:
                raise
        last = record.ended[-1]
        state = JobState(
            name=record.job,
            status="dead",
            running=0,
            waiting=0,
            health="failed" if last.has_failed else "dead",
            failed_on=(last.machine,) if last.has_failed else (),
        )
        return JobReport(state=state, troubles=last.troubles)

    def explain(self, job: Observed) -> JobReport:
        """Add the placement failures, the failed deployment and the failed tasks to a state."""
        state = self.state(job)
        found = None if state.is_application else self._ask(job.listed, "deployment")
        failed = deployment_of(found) if found and deployment_of(found).has_failed else None
        starting = [each for each in job.allocations if each["ClientStatus"] == "pending"]
        troubles = self.troubles_in([*(job.failing() if state.is_failing else ()), *starting])
        if failed and not troubles:
            troubles = self.troubles(failed.id)
        if state.is_failing and not troubles:
            kept = [each for each in self._record(state.name).ended if each.has_failed]
            troubles = list(kept[-1].troubles) if kept else []
        causes = self._causes(job, state)
        state, containers = self._with_containers(job)
        troubles += [each.trouble for each in containers if each.trouble]
        return JobReport(
            state=state,
            obstacles=placement_failures.sentences(causes),
            causes=tuple(causes),
            failed=failed,
            troubles=tuple(troubles),
            containers=containers,
        )

    def _with_containers(self, job: Observed) -> tuple[JobState, tuple[Usage, ...]]:
        if not (state := self.state(job)).is_application:
            return state, ()
        found = tuple(self.containers(job))
        is_paused = bool(self._history and self._history.is_paused(state.name))
        return judged(state, found, is_new=job.has_just_started, is_paused=is_paused), found

    def containers(self, job: Observed) -> Iterator[Usage]:
        """An application's containers, as its task last reported them."""
        query = {"path": "alloc/containers.json"}
        wanted = (each for each in job.allocations if each["DesiredStatus"] == "run")
        for each in (each for each in wanted if each["ClientStatus"] == "running"):
            tasks = each["AllocatedResources"]["Tasks"].values()
            unreadable = suppress(ServiceUnreachable, Refused, ValueError, LookupError, TypeError)
            with unreadable, self._nomad.errors():
                rows = self._api.client.cat.request(each["ID"], method="get", params=query).json()
                for row in rows:
                    yield Usage(
                        machine=sanitize(each["NodeName"]),
                        allocation=each["ID"],
                        task=sanitize(row["task"]),
                        health=row["health"],
                        starting_minutes=row.get("starting_minutes", 0),
                        detour=row.get("detour"),
                        trouble=self._trouble_in(row),
                        has_failed=row.get("has_failed", False),
                        # A task keeps the runner that it was started with.
                        is_down=row.get("is_down", row["health"] in {"dead", "unhealthy"}),
                        cpu_mhz=None,
                        cpu_reserved_mhz=0,
                        memory_bytes=row.get("memory_bytes"),
                        memory_reserved_bytes=max(x["Memory"]["MemoryMB"] for x in tasks) << 20,
                    )

    def _trouble_in(self, row: Raw) -> str:
        problem, output = (
            " ".join(self._redact(str(row.get(key, ""))).split()).rstrip(".")[-_OUTPUT_CHARACTERS:]
            for key in ("problem", "output")
        )
        if problem in {"", "is starting"}:
            return ""
        text = f"{row['task']} {problem}."
        if output:
            text += f"{OUTPUT}{output}."
        return sanitize(text, 3 * _OUTPUT_CHARACTERS)

    def _causes(self, job: Observed, state: JobState) -> list[placement_failures.Cause]:
        is_nowhere = (
            state.type in ON_EVERY_MACHINE and state.health == "pending" and not state.wanted
        )
        if not (state.waiting or is_nowhere):
            return []
        waiting = [run for run in job.runs if run["Status"] != "dead"] or [job.listed]
        evaluations = [e for e in self._ask(waiting[-1], "evaluations") if e.get("FailedTGAllocs")]
        newest = max(evaluations, key=lambda each: each["CreateIndex"], default={})
        return causes_in(job.spec, newest.get("FailedTGAllocs") or {}, self.nodes())

    def hosts(self, name: str) -> set[str]:
        """The names of machines on which a job runs."""
        return {
            each["NodeName"]
            for each in self._allocations()
            if name_of(each, "JobID") == name
            and (each["ClientStatus"], each["DesiredStatus"]) == ("running", "run")
        }

    def using(self, volume: str) -> list[str]:
        """The jobs that are not stopped and ask for this host volume."""
        specs = (job.spec for job in self.observe_all())
        return [name_of(spec) for spec in specs if not spec["Stop"] and volume in volumes_of(spec)]

    def models(self, prefix: str) -> dict[str, set[str]]:
        """Return the language models served by each job with this prefix, even if stopped."""
        with self._nomad.errors():
            found = self._api.jobs.get_jobs(prefix=prefix)
        return {each["ID"]: models_of(self._ask(each)) for each in found}

    def memory(self, *, besides: Collection[str]) -> Counter[str]:
        """The bytes of memory allocated on each machine, excluding the named jobs."""
        return memory_of(self._allocations(), besides)

    def memory_in_use(self, *, besides: Collection[str]) -> Counter[str]:
        """Like `memory`, but an application counts with what it uses, if that is more."""
        return sum(self.memory_beyond().values(), self.memory(besides=besides))

    def memory_beyond(self) -> dict[str, Counter[str]]:
        """For each application and machine, the bytes that it uses beyond its reservation."""
        found = {x.name: job for job in self.observe_all() if (x := job.state()).is_application}
        with ThreadPoolExecutor(_AT_ONCE) as pool:
            used = pool.map(lambda job: beyond_reserved(list(self.containers(job))), found.values())
            return dict(zip(found, used, strict=True))

    def latest(self, name: str) -> Deployment | None:
        """The newest deployment of the job with exactly this name, if there is one."""
        job = next((each for each in self._jobs() if name_of(each) == name), None)
        found = job and self._ask(job, "deployment")
        return deployment_of(found) if found else None

    def troubles(self, deployment: str) -> list[str]:
        """The distinct task failures of a deployment."""
        with self._nomad.errors():
            listed = self._api.deployment.get_deployment_allocations(deployment)
        own = {each["ID"] for each in listed}
        return self.troubles_in(each for each in self._allocations() if each["ID"] in own)

    def troubles_in(self, allocations: Iterable[Raw]) -> list[str]:
        """The distinct failures of the allocations' tasks, each exit with the task's output."""
        found: dict[str, str] = {}
        for allocation in allocations:
            for task, message, has_exited in task_troubles(allocation):
                trouble = f"{task}: {message}."
                # Nomad may have deleted one allocation's log, but not yet the next one's.
                if OUTPUT not in found.get(trouble, ""):
                    output = self._output(allocation, task) if has_exited else ""
                    found[trouble] = f"{trouble}{OUTPUT}{output}." if output else trouble
        return list(found.values())

    def _output(self, allocation: Raw, task: str) -> str:
        """The end of a task's stderr or, if that is empty, of its stdout, on one line."""
        for stream in ("stderr", "stdout"):
            text = self._redact(self._tail(allocation, task, stream))
            if line := " ".join(text.split()).rstrip("."):
                return line[-_OUTPUT_CHARACTERS:]
        return ""

    def _redact(self, text: str) -> str:
        return self._history.redact(text) if self._history else text

    def _tail(self, allocation: Raw, task: str, stream: str) -> str:
        query = {"task": task, "type": stream, "origin": "end", "offset": _OUTPUT_BYTES}
        with suppress(ServiceUnreachable, Refused), self._nomad.errors():
            api, plain = self._api.client.stream_logs, query | {"plain": "true"}
            return printable(api.request(allocation["ID"], method="get", params=plain).content)
        name = name_of(allocation, "JobID").partition("/")[0]
        return "".join(
            log.text
            for ended in self._record(name).ended
            for log in ended.logs
            if (log.allocation, log.task, log.stream) == (allocation["ID"], task, stream)
        )

    def _record(self, name: str) -> Record:
        return self._history.read(name) if self._history else Record(job=name)

    def _listed(self, name: str) -> Raw:
        return _choose(self._jobs(), name)

    def _jobs(self) -> list[Raw]:
        with self._nomad.errors():
            found = self._api.jobs.request(method="get", params=dict(_EVERYWHERE)).json()
        return sorted(found, key=lambda each: each["SubmitTime"])

    def _allocations(self) -> list[Raw]:
        query = _EVERYWHERE | {"resources": "true"}
        with self._nomad.errors():
            found = self._api.allocations.request(method="get", params=query).json()
        return sorted(found, key=lambda each: (each["CreateIndex"], each["ID"]))

    def deregistered(self) -> set[str]:
        """The jobs that somebody has stopped or purged lately, unlike those that Nomad deleted."""
        query = _EVERYWHERE | {"filter": 'TriggeredBy == "job-deregister"'}
        with self._nomad.errors():
            found = self._api.evaluations.request(method="get", params=query).json()
        return {name_of(each, "JobID") for each in found}

    def nodes(self) -> list[Raw]:
        """All nodes, by name."""
        with self._nomad.errors():
            nodes = self._api.nodes.get_nodes(resources=True)
        return sorted(nodes, key=lambda node: node["Name"])

    def evaluate(self, job: Observed) -> None:
        """Have Nomad try to place the job again. This changes neither the job nor its instances."""
        self._ask(job.spec, "evaluate", method="post", body={"JobID": job.spec["ID"]})

    def _ask(
        self,
        job: Raw,
        *path: str,
        method: str = "get",
        body: Raw | None = None,
        query: Raw | None = None,
    ) -> Any:
        """Send a request below `/v1/job/ID`, in the job's namespace."""
        with self._nomad.errors(is_change=method != "get"):
            return self._api.job.request(
                quote(job["ID"], safe=""),
                *path,
                method=method,
                params={"namespace": job["Namespace"], **(query or {})},
                json=body,
            ).json()


def beyond_reserved(containers: Sequence[Usage]) -> Counter[str]:
    """By machine, the bytes that one application uses beyond its reservation. Pure.

    They are rounded up, so that a plan does not change with each measurement.
    """
    used, reserved = Counter[str](), {x.machine: x.memory_reserved_bytes for x in containers}
    for each in containers:
        used[each.machine] += each.memory_bytes or 0
    beyond = used - Counter(reserved)
    return Counter({name: -(-size // _MEMORY_STEP) * _MEMORY_STEP for name, size in beyond.items()})


def _observed(spec: Raw, job: Raw, jobs: Sequence[Raw], allocations: Sequence[Raw]) -> Observed:
    family = {name_of(job)}
    for each in jobs:  # oldest first; a dispatched job that is periodic has runs of its own
        if name_of(each, "ParentID") in family:
            family.add(name_of(each))
    runs = [each for each in jobs if each is not job and name_of(each) in family]
    own = [each for each in allocations if name_of(each, "JobID") in family]
    return Observed(spec, job, runs, own, datetime.now(UTC))


def _choose(jobs: Sequence[Raw], name: str) -> Raw:
    """Find a job by `ID@NAMESPACE`, else by its ID or its name in any letter case."""
    if exact := next((job for job in jobs if name_of(job) == name), None):
        return exact
    parents = [job for job in jobs if not job.get("ParentID")]
    for key in (name_of, lambda job: job["ID"], lambda job: job["Name"]):
        found = [job for job in parents if key(job).lower() == name.lower()]
        if len(found) == 1:
            return found[0]
        if found:
            raise InvalidRequest(
                f"The cluster has several jobs {name[:100]!r}.",
                remedy=f"Choose one of: {', '.join(map(name_of, found))}",
            )
    near = " or ".join(near_names(name.lower(), map(name_of, parents)))
    raise localized(NotFound, "job-unknown", job=repr(name[:100]), near=near or "none")
