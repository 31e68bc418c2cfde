"""The failures of a Nomad job's tasks, from the events of its allocations. Pure."""

from collections.abc import Iterator, Mapping, Sequence
from datetime import UTC, datetime, timedelta
from typing import Any, Literal

from clients.cluster.nomad_responses import KILLED, ON_PURPOSE, troubles_of
from fleet.base.frozen import Frozen

_RECENT = timedelta(hours=24)


class TaskFailure(Frozen):
    """A task failure. `sigkill` usually means out of memory: some drivers never set `oom`."""

    at: datetime
    machine: str
    task: str
    kind: Literal["oom", "sigkill", "lost", "error"]
    message: str
    memory_mb: int = 0


def task_failures(own: Sequence[Mapping[str, Any]]) -> list[TaskFailure]:
    """List task failures of a job's latest version, newest first; recent only if it runs."""
    version = max((each["JobVersion"] for each in own), default=0)
    found = [f for each in own if each["JobVersion"] == version for f in failures_of(each)]
    if any(each["ClientStatus"] == "running" for each in own):
        found = [each for each in found if datetime.now(UTC) - each.at < _RECENT]
    return sorted(found, key=lambda each: each.at, reverse=True)


def failures_of(allocation: Mapping[str, Any]) -> Iterator[TaskFailure]:
    """The failures in one entry of Nomad's list of allocations. Pure."""
    machine = allocation["NodeName"]
    if allocation["ClientStatus"] == "lost":
        at, message = time_of(allocation["ModifyTime"]), allocation["DesiredDescription"]
        yield TaskFailure(
            at=at, machine=machine, task=allocation["TaskGroup"], kind="lost", message=message
        )
    for task, state in (allocation.get("TaskStates") or {}).items():
        events = state.get("Events") or []
        for before, event, after in zip([{}, *events], events, [*events[1:], {}], strict=False):
            details = event.get("Details") or {}
            # Nomad restarts a task that exits with 0 only if it is meant to keep running.
            has_finished = details.get("exit_code") == "0" and after.get("Type") != "Restarting"
            is_intended = before.get("Type") in ON_PURPOSE or has_finished
            if event["Type"] == "Alloc Unhealthy" or (
                event["Type"] == "Terminated" and is_intended
            ):
                continue
            kind = "sigkill" if details.get("exit_code") == KILLED else "error"
            for message, _ in troubles_of([event]):
                yield TaskFailure(
                    at=time_of(event["Time"]),
                    machine=machine,
                    task=task,
                    kind="oom" if details.get("oom_killed") == "true" else kind,
                    message=message,
                    memory_mb=allocation["AllocatedResources"]["Tasks"][task]["Memory"]["MemoryMB"],
                )


def time_of(nanoseconds: int) -> datetime:
    """Convert one of Nomad's timestamps."""
    return datetime.fromtimestamp(nanoseconds / 1e9, UTC)
