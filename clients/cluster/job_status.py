"""Judge a Nomad job of any type by its allocations. Pure.

Nomad's own status is "running" also while every task fails, and only some jobs have deployments.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Mapping, Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from itertools import takewhile
from typing import Any

from clients.cluster.nomad_responses import ALIVE, allocation_of, name_of, volumes_of
from clients.cluster.task_failures import failures_of, time_of
from fleet.base.messages import localized
from fleet.cluster.jobs.deployments import APPLICATION_META, CLOSED_META, Health, JobState, LastRun
from standalone.base.errors import InvalidRequest
from standalone.base.remote_text import sanitize

Raw = Mapping[str, Any]

ON_EVERY_MACHINE = ("system", "sysbatch")
FINITE = ("batch", "sysbatch")
# A task that has failed twice is in a crash loop until it has run this long.
_RECOVERED_AFTER = timedelta(minutes=1)
_CRASHES = 2
_CRASH_WINDOW = timedelta(minutes=30)


@dataclass(frozen=True)
class Observed:
    """A job's specification, its entry in Nomad's list, those of its runs, and all allocations.

    Runs and allocations are sorted, oldest first.
    """

    spec: Raw
    listed: Raw
    runs: Sequence[Raw]
    allocations: Sequence[Raw]
    now: datetime

    @property
    def has_runs(self) -> bool:
        is_parent = self.spec.get("Periodic") or self.spec.get("ParameterizedJob")
        return bool(is_parent) and not self.spec.get("ParentID")

    @property
    def revision(self) -> int | None:
        """The revision that an application was deployed with; None for another job."""
        tasks = (task for group in self.spec["TaskGroups"] for task in group["Tasks"])
        found = ((task.get("Env") or {}).get("MUSTER_REVISION", "") for task in tasks)
        is_application = APPLICATION_META in (self.spec.get("Meta") or {})
        return next((int(each) for each in found if is_application and each.isdecimal()), None)

    def state(self, kept: LastRun | None = None) -> JobState:
        """The job's state. `kept` is its last run, in case Nomad has deleted that."""
        alive = [each for each in self.allocations if each["ClientStatus"] in ALIVE]
        failing, last_run = self.failing(), self._last_run() or kept if self.has_runs else None
        down = set() if self.has_runs else set(map(self.instance, failing))
        running = sum(
            a["ClientStatus"] == "running" and self.instance(a) not in down for a in alive
        )
        waiting = sum(map(_queued, self.runs if self.has_runs else [self.listed]))
        wanted = 0
        if self.spec["Stop"]:
            health: Health = "dead"
        elif self.has_runs:
            health = "scheduled" if self.spec.get("Periodic") else "parameterized"
            health = "failed" if last_run and last_run.has_failed else health
        else:
            wanted = self._wanted(waiting)
            health = self._health(running, wanted, waiting, has_failed=bool(failing))
        is_scheduled = self.has_runs and self.spec.get("Periodic") and not self.spec["Stop"]
        failed_on = failing if health in {"failed", "degraded"} else ()
        url: Any = (self.spec.get("Meta") or {}).get(APPLICATION_META)
        return JobState(
            name=name_of(self.listed),
            status="scheduled" if is_scheduled else self.listed["Status"],
            running=running,
            waiting=waiting,
            allocations=tuple(map(allocation_of, alive)),
            type=self.spec["Type"],
            health=health,
            wanted=wanted,
            failed_on=tuple(sorted({sanitize(each["NodeName"]) for each in failed_on})),
            has_volume=bool(volumes_of(self.spec)),
            last_run=last_run,
            is_parameterized=self.has_runs and bool(self.spec.get("ParameterizedJob")),
            is_stopped=self.spec["Stop"],
            groups={group["Name"]: group["Count"] for group in self.spec["TaskGroups"]},
            is_application=url is not None,
            url=url if url == f"https://{self.listed['ID']}.local" else "",
            runs_closed=CLOSED_META in (self.spec.get("Meta") or {}),
        )

    @property
    def has_just_started(self) -> bool:
        return any(self.now - time_of(x["CreateTime"]) < _RECOVERED_AFTER for x in self.current())

    def check_dispatch(self, meta: Collection[str], payload: str) -> None:
        """Raise InvalidRequest unless a run can start now, with these meta keys and payload."""
        state = self.state()
        takes = (
            self.spec["ParameterizedJob"] if state.is_parameterized else {"Payload": "forbidden"}
        )
        required = {*(takes.get("MetaRequired") or ())}
        missing, unknown = (
            required - {*meta},
            {*meta} - required - {*(takes.get("MetaOptional") or ())},
        )
        problems = {
            "job-is-stopped": state.is_stopped,
            "job-not-batch": state.type not in FINITE,
            "job-missing-meta": missing,
            "job-unknown-meta": unknown,
            "job-needs-payload": takes["Payload"] == "required" and not payload,
            "job-takes-no-payload": takes["Payload"] == "forbidden" and payload,
            "job-still-runs": state.allocations and not self.has_runs,
        }
        if key := next((key for key, found in problems.items() if found), None):
            keys = sanitize(", ".join(sorted(missing or unknown)))
            raise localized(InvalidRequest, key, job=state.name, keys=keys)

    def failing(self) -> list[Raw]:
        """The allocations that have failed or keep crashing, and that no newer one replaces."""
        if self.has_runs:
            run = self._deciding_run()
            return self._failed_in(run) if run else []
        if self.spec["Stop"]:
            return []
        return [each for each in map(self._unproven, self.current()) if self._is_failing(each)]

    @property
    def is_retrying(self) -> bool:
        """Whether a service fails only in allocations that have a replacement on trial."""
        return self.spec["Type"] == "service" and not any(map(self._is_failing, self.current()))

    def _unproven(self, allocation: Raw) -> Raw:
        """The allocation or, while it is a retry that has not lasted, the failed one before it."""
        if self.spec["Type"] == "service":
            return self._crash_loop_before(allocation) or allocation
        is_new = self.now - time_of(allocation["CreateTime"]) < _RECOVERED_AFTER
        if self.spec["Type"] != "system" or allocation["ClientStatus"] not in ALIVE or not is_new:
            return allocation
        same = (self.instance(allocation), allocation["JobVersion"], "failed")
        failed = (
            each
            for each in reversed(self.allocations)
            if (self.instance(each), each["JobVersion"], each["ClientStatus"]) == same
        )
        return next(failed, allocation)

    def _crash_loop_before(self, allocation: Raw) -> Raw | None:
        """The failed allocation whose crash loop this replacement has not ended yet."""
        is_new = self.now - time_of(allocation["CreateTime"]) < _CRASH_WINDOW
        is_live = allocation["ClientStatus"] in ALIVE and allocation["DesiredStatus"] == "run"
        if not (is_new and is_live) or self._is_failing(allocation):
            return None
        states, later = allocation.get("TaskStates") or {}, self._poststop_tasks(allocation)
        tasks = [task for name, task in states.items() if name not in later]
        crashes = len(list(failures_of(allocation)))
        has_lasted = tasks and all(t["State"] == "dead" or self._has_lasted(t) for t in tasks)
        was_restarted_on_purpose = not crashes and any(task.get("Restarts") for task in tasks)
        if has_lasted or was_restarted_on_purpose:
            return None
        same = (self.instance(allocation), allocation["JobVersion"])
        earlier = (
            each
            for each in reversed(self.allocations)
            if each is not allocation and (self.instance(each), each["JobVersion"]) == same
        )
        failed = list(takewhile(lambda each: each["ClientStatus"] == "failed", earlier))
        crashes += sum(len(list(failures_of(each))) for each in failed)
        return failed[0] if failed and crashes >= _CRASHES else None

    def _poststop_tasks(self, allocation: Raw) -> set[str]:
        """They are pending for as long as the allocation works."""
        return {
            task["Name"]
            for group in self.spec["TaskGroups"]
            if group["Name"] == allocation["TaskGroup"]
            for task in group.get("Tasks") or ()
            if (task.get("Lifecycle") or {}).get("Hook") == "poststop"
        }

    def _has_lasted(self, task: Raw) -> bool:
        if task["State"] != "running":
            return False
        started = task.get("StartedAt")
        return not started or self.now - datetime.fromisoformat(started) >= _RECOVERED_AFTER

    def current(self) -> list[Raw]:
        """The newest allocation of each instance."""
        if self.spec["Type"] != "service":
            version = self.spec["Version"]
            return self._newest(
                each
                for each in self.allocations
                if each["ClientStatus"] in ALIVE or each["JobVersion"] == version
            )
        counts = {group["Name"]: group["Count"] for group in self.spec["TaskGroups"]}
        return self._newest(
            each for each in self.allocations if _index(each) < counts.get(each["TaskGroup"], 0)
        )

    def _newest(self, allocations: Iterable[Raw]) -> list[Raw]:
        return list({self.instance(each): each for each in allocations}.values())

    def instance(self, allocation: Raw) -> tuple[str, str]:
        """What an allocation has in common with its replacements."""
        is_per_node = self.spec["Type"] in ON_EVERY_MACHINE
        return allocation["Name"], allocation["NodeID"] if is_per_node else ""

    def _is_failing(self, allocation: Raw) -> bool:
        if allocation["ClientStatus"] not in ALIVE or self.spec["Type"] in FINITE:
            return allocation["ClientStatus"] == "failed"
        recent = [each for each in failures_of(allocation) if self.now - each.at < _CRASH_WINDOW]
        crashes = Counter(each.task for each in recent)
        is_unhealthy = (allocation.get("DeploymentStatus") or {}).get("Healthy") is False
        return allocation["DesiredStatus"] == "run" and any(
            not self._has_lasted(allocation["TaskStates"][each.task])
            or self.now - each.at < _RECOVERED_AFTER
            for each in recent
            if is_unhealthy or crashes[each.task] >= _CRASHES
        )

    def _wanted(self, waiting: int) -> int:
        if self.spec["Type"] == "service":
            return sum(group["Count"] for group in self.spec["TaskGroups"])
        unfinished = {*ALIVE, "failed"}
        return waiting + sum(each["ClientStatus"] in unfinished for each in self.current())

    def _health(self, running: int, wanted: int, waiting: int, *, has_failed: bool) -> Health:
        if has_failed and running < wanted:
            return "degraded" if running else "failed"
        current = self.current()
        if self.spec["Type"] in FINITE and not wanted:
            # Without any allocation, a sysbatch job has found no machine.
            is_over = self.listed["Status"] == "dead" and (current or self.spec["Type"] == "batch")
            return "complete" if is_over else "pending"
        if self.spec["Type"] == "service" and not wanted:
            return "dead"
        is_replaced = any(
            each["ClientStatus"] in ALIVE and each["JobVersion"] != self.spec["Version"]
            for each in current
        )
        is_up = running >= max(wanted, 1) and not waiting
        return (
            "pending"
            if not is_up or (is_replaced and self.spec["Type"] != "service")
            else "running"
        )

    def _failed_in(self, run: Raw) -> list[Raw]:
        newest = self._newest(each for each in self.allocations if each["JobID"] == run["ID"])
        return [each for each in newest if each["ClientStatus"] == "failed"]

    def _deciding_run(self) -> Raw | None:
        """The newest finished run. A dispatched run is work of its own: a later one that succeeds
        does not make up for it.
        """
        finished = [
            run
            for run in self.runs
            if self._failed_in(run)
            or (
                (run["Status"], run["Stop"]) == ("dead", False)
                and any(each["JobID"] == run["ID"] for each in self.allocations)
            )
        ]
        if self.spec.get("ParameterizedJob"):
            since = [run for run in finished if run["SubmitTime"] > self.spec["SubmitTime"]]
            finished = [run for run in since if self._failed_in(run)] or finished
        return finished[-1] if finished else None

    def _last_run(self) -> LastRun | None:
        if (run := self._deciding_run()) is None:
            return None
        return LastRun(at=time_of(run["SubmitTime"]), has_failed=bool(self._failed_in(run)))


def _queued(listed: Raw) -> int:
    groups = ((listed.get("JobSummary") or {}).get("Summary") or {}).values()
    return 0 if listed["Stop"] else sum(group["Queued"] for group in groups)


def _index(allocation: Raw) -> int:
    """The instance's number, from a name such as `web.main[2]`."""
    return int(allocation["Name"].rpartition("[")[2].rstrip("]"))
