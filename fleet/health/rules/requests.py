"""Findings for failed requests, failed setups and waiting approvals. Pure."""

import re
from collections.abc import Iterable, Iterator, Sequence
from datetime import timedelta

from fleet.base.finding import Finding, id_of
from fleet.health.alerts import APPROVAL, Alert, is_own
from fleet.home import todo
from fleet.machines.readings.records import Watched
from fleet.machines.states import MachineState

TODO = "todo"
# These flows' failures are also found in the backup's own status.
_EXPLAINED_BY = {"backup-home": "backup_failed", "check-backup": "backup_unreadable"}
# These flows' entries have a Nomad job's name in place of a machine's.
_JOB_FLOWS = re.compile(r".*-(expert|job)")
_OF_JOBS = ("job_down", "job_failed", "model_down", "pooled_model_waits")


def failed_requests(entries: Iterable[todo.Listed]) -> list[Finding]:
    """One finding for each flow and machine with an open entry, however often it was retried.

    The same failure on several machines has the first of them as its cause.
    """
    newest = {(e.flow, _where(e)): e for e in entries if e.open and not is_own(e)}
    findings, first = list[Finding](), dict[tuple[str, str], str]()
    for (flow, where), entry in newest.items():
        machine = "" if entry.machine == todo.SEVERAL else entry.machine
        subject = flow if machine or entry.is_finding else f"{flow}:{where}"
        same = (flow, entry.summary.replace(machine, ""))
        causes = [
            first.get(same),
            _EXPLAINED_BY.get(flow),
            id_of("offline", machine) if entry.is_finding else None,
            *(id_of(kind, subject=machine) for kind in _OF_JOBS if _JOB_FLOWS.fullmatch(flow)),
        ]
        findings.append(
            Finding(
                kind=TODO,
                machine=machine,
                subject=subject,
                severity="warning" if entry.is_finding else "request",
                values={"summary": entry.detailed, "flow": flow, "run": entry.flow_run_id},
                causes=tuple(filter(None, causes)),
                since=entry.at,
                text=entry.detailed,
            )
        )
        first.setdefault(same, findings[-1].id)
    return findings


def _where(entry: todo.Listed) -> str:
    is_about_run = entry.machine == todo.SEVERAL and not entry.is_finding
    return entry.flow_run_id if is_about_run else entry.machine


def failed_setups(fleet: Iterable[Watched], requests: Sequence[Finding]) -> Iterator[Finding]:
    for machine in fleet:
        if machine.state is MachineState.FAILED:
            causes = tuple(each.id for each in requests if each.machine == machine.name)
            yield Finding(kind="failed", machine=machine.name, causes=causes)


def waiting_approvals(approvals: Iterable[Alert], delay: timedelta) -> Iterator[Finding]:
    for each in approvals:
        yield Finding(
            kind="approval",
            subject=each.topic.removeprefix(APPROVAL),
            severity="request",
            values={"title": each.text.partition(": ")[2]},
            since=each.opened_at,
            due=each.opened_at + delay,
        )
