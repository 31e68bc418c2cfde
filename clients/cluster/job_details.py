"""Read a job's source, versions, events and usage from Nomad. Blocking, like python-nomad."""

import json
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from typing import Any

from clients.cluster.job_diff import diff_lines
from clients.cluster.job_queries import JobQueries
from clients.cluster.job_status import Raw
from clients.cluster.nomad_responses import ON_PURPOSE, name_of, troubles_of
from clients.cluster.task_failures import time_of
from clients.errors import NotFound, Refused, ServiceUnreachable
from fleet.base.messages import localized
from fleet.cluster.jobs import variables as job_variables
from fleet.cluster.jobs.details import Source, TaskEvent, Usage, Version
from fleet.cluster.jobs.secrets import Hide
from standalone.base.errors import InvalidRequest
from standalone.base.remote_text import sanitize

_NEWEST_EVENTS = 200
_MEASURED_ALLOCATIONS = 48
_AT_ONCE = 8
_LONGEST_EVENT = 1000
# What Nomad records about a job, as opposed to what its owner has written.
_RECORDED = {
    *("Status", "StatusDescription", "Stable", "Version", "VersionTag", "SubmitTime", "Stop"),
    *("CreateIndex", "ModifyIndex", "JobModifyIndex", "NomadTokenID", "DispatchIdempotencyToken"),
}


class JobDetails(JobQueries):
    """Every method that takes a job's name raises NotFound."""

    def source(self, name: str, version: int | None = None) -> Source:
        """The source of a version, by default of the present one. It may hold secrets."""
        spec = self.find(name).spec
        if version not in {None, spec["Version"]}:
            older = (v for v in self._ask(spec, "versions")["Versions"] if v["Version"] == version)
            if (spec := next(older, None)) is None:
                raise localized(InvalidRequest, "job-no-such-version", job=name, number=version)
        known = {"job": name_of(spec), "version": spec["Version"]}
        with suppress(NotFound):
            sent = self._ask(spec, "submission", query={"version": spec["Version"]})
            if sent and sent["Source"]:
                declared = job_variables.declared(sent["Source"])
                flags, _ = job_variables.assignments(declared, sent.get("VariableFlags") or {})
                variables = f"{sent.get('Variables') or ''}\n{flags}"
                return Source(**known, text=sent["Source"], variables=variables)
        own = _without_nulls({key: value for key, value in spec.items() if key not in _RECORDED})
        text = json.dumps({"Job": own}, indent=2, ensure_ascii=False)
        return Source(**known, text=text, is_original=False)

    def versions(self, name: str, hide: Hide) -> list[Version]:
        """The versions that Nomad has kept, newest first."""
        spec, found = self.find(name).spec, dict[str, Any]()
        with suppress(NotFound):  # Nomad has deleted the stopped job
            found = self._ask(spec, "versions", query={"diffs": "true"})
        diffs = [*(found.get("Diffs") or ()), None]
        return [
            Version(
                number=each["Version"],
                at=time_of(each["SubmitTime"]),
                is_stable=each["Stable"],
                is_stopped=each["Stop"],
                diff=tuple(diff_lines(diff, hide)),
            )
            for each, diff in zip(found.get("Versions") or (), diffs, strict=False)
        ]

    def events(self, name: str) -> list[TaskEvent]:
        """The newest events of the job's tasks, newest first."""
        found = [event for each in self.find(name).allocations for event in self._events(each)]
        return sorted(found, key=lambda each: each.at)[: -_NEWEST_EVENTS - 1 : -1]

    def _events(self, allocation: Raw) -> Iterator[TaskEvent]:
        for task, state in (allocation.get("TaskStates") or {}).items():
            events = state.get("Events") or []
            for before, event in zip([{}, *events], events, strict=False):
                has_succeeded = (event.get("Details") or {}).get("exit_code") == "0"
                is_meant = event["Type"] == "Terminated" and (
                    has_succeeded or before.get("Type") in ON_PURPOSE
                )
                yield TaskEvent(
                    at=time_of(event["Time"]),
                    machine=sanitize(allocation["NodeName"]),
                    allocation=allocation["ID"],
                    task=sanitize(task),
                    kind=sanitize(event["Type"]),
                    message=sanitize(self._redact(event["DisplayMessage"]), _LONGEST_EVENT),
                    is_failure=event["FailsTask"] or (any(troubles_of([event])) and not is_meant),
                )

    def usage(self, name: str) -> list[Usage]:
        """The CPU and memory of each task of the job's running instances."""
        if (job := self.find(name)).state().is_application:
            return list(self.containers(job))
        running = [a for a in job.allocations if a["ClientStatus"] == "running"]
        with ThreadPoolExecutor(_AT_ONCE) as pool:
            found = pool.map(self._usage, running[:_MEASURED_ALLOCATIONS])
        return [task for tasks in found for task in tasks]

    def _usage(self, allocation: Raw) -> list[Usage]:
        measured: Raw = {}
        with suppress(ServiceUnreachable, Refused), self._nomad.errors():
            measured = self._api.client.allocation.read_allocation_stats(allocation["ID"])
        found = []
        for task, reserved in allocation["AllocatedResources"]["Tasks"].items():
            used = ((measured.get("Tasks") or {}).get(task) or {}).get("ResourceUsage")
            found.append(
                Usage(
                    machine=sanitize(allocation["NodeName"]),
                    allocation=allocation["ID"],
                    task=sanitize(task),
                    cpu_mhz=used and used["CpuStats"]["TotalTicks"],
                    cpu_reserved_mhz=reserved["Cpu"]["CpuShares"],
                    # With cgroups v2, some drivers measure no RSS.
                    memory_bytes=used
                    and (used["MemoryStats"]["RSS"] or used["MemoryStats"]["Usage"]),
                    memory_reserved_bytes=reserved["Memory"]["MemoryMB"] << 20,
                )
            )
        return found

    def volumes(self) -> dict[str, list[str]]:
        """The machines that offer each host volume, also those that are down."""
        found: dict[str, set[str]] = {}
        # A reinstalled machine has a second node, which is down.
        nodes = sorted(self._nomad.nodes(), key=lambda node: node.status == "ready")
        for node in {node.name: node for node in nodes}.values():
            for volume in node.volumes:
                found.setdefault(volume, set()).add(sanitize(node.name))
        return {volume: sorted(machines) for volume, machines in sorted(found.items())}


def _without_nulls(value: Any) -> Any:
    if isinstance(value, dict):
        return {key: _without_nulls(each) for key, each in value.items() if each is not None}
    return list(map(_without_nulls, value)) if isinstance(value, list) else value
