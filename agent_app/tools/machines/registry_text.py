"""Format machines, provisionings, events and model servers for the chat. Pure."""

from collections import Counter
from collections.abc import Mapping, Sequence
from datetime import UTC, datetime
from typing import Any

from agent_app.tools.query.attributes import ATTRIBUTES
from agent_app.tools.query.wording import describe, moment
from clients.cluster.consul import HealthCheck
from fleet.base.messages import join_and, translate
from fleet.base.plain_text import one_line
from fleet.home.todo import Listed
from fleet.machines.records import Event, Machine, Provisioning
from fleet.machines.states import MachineState, ProvisioningState

_SHOWN_MACHINES = 100


def machines_text(machines: Sequence[Machine]) -> str:
    """Format one line per machine."""
    lines = [
        f"- {machine.name}: {'; '.join(describe(machine, ('state', 'status', 'address')))}"
        for machine in machines[:_SHOWN_MACHINES]
    ]
    more = len(machines) - _SHOWN_MACHINES
    return "\n".join([*lines, *([f"… and {more} more"] if more > 0 else [])])


def machine_text(
    machine: Machine,
    provisionings: Sequence[Provisioning],
    events: Sequence[Event],
    entries: Sequence[Listed],
) -> str:
    """Format all that is known of a machine, with its provisionings, TODO.md entries and events."""
    lines = [f"{machine.name} is {machine.state.value} since {_at(machine.updated_at)}."]
    lines += [f"- {each}" for each in describe(machine, ATTRIBUTES)]
    if provisionings:
        lines += ["Last jobs:", *(f"- {_provisioning_line(each)}" for each in provisionings)]
    if entries:
        lines += ["TODO.md:", *(f"- {one_line(entry.title)}" for entry in entries[-3:])]
    if events:
        lines += ["Newest events:", *(f"- {_event_line(event)}" for event in events)]
    return "\n".join(lines)


def provisionings_text(
    provisionings: Sequence[Provisioning], language: str = "en", now: datetime | None = None
) -> str:
    """Format one line per provisioning, with times in the zone of `now`."""
    lines = []
    for provisioning in provisionings:
        at = moment(provisioning.created_at, now or datetime.now(UTC), language)
        line = translate(
            "job-line", language, machine=provisioning.machine_name, state=provisioning.state, at=at
        )
        lines.append(f"- {line} {one_line(provisioning.error or '')}".rstrip())
    return "\n".join(lines) or translate("jobs-none", language)


def events_text(events: Sequence[Event], language: str = "en", now: datetime | None = None) -> str:
    """Format one line per timeline event, with times in the zone of `now`."""
    now = now or datetime.now(UTC)
    lines = [f"- {one_line(each.message)} ({moment(each.at, now, language)})" for each in events]
    return "\n".join(lines) or translate("events-none", language)


def todo_text(entries: Sequence[Listed], language: str = "en") -> str:
    """Format one line per TODO.md entry, ticking those that a later run resolved."""
    if not entries:
        return translate("todo-none", language)
    return "\n".join(f"- [{' ' if e.open else 'x'}] {one_line(e.title)}" for e in entries)


def experts_text(experts: Sequence[Mapping[str, Any]], language: str = "en") -> str:
    """Format one line per model server: name, model, health and specialities."""
    lines = []
    for status in experts:
        expert = status.get("expert", status)
        name = f"{expert['name']} ({expert['model']})" if expert.get("model") else expert["name"]
        domains = join_and(expert.get("domains") or (), language) or "general"
        line = translate(
            "expert-line", language, name=name, seen=status.get("seen"), domains=domains
        )
        lines.append(f"- {line}")
    return "\n".join([*lines, translate("experts-end", language, count=len(lines))])


def health_text(checks: Sequence[HealthCheck], *, whole: bool) -> str:
    """Count Consul health checks by status, then list the non-passing checks (or all)."""
    counts = Counter(check.status for check in checks)
    lines = [", ".join(f"{n} {status}" for status, n in sorted(counts.items())) or "No checks."]
    for check in checks:
        if whole or check.status != "passing":
            what = f"{check.service}: {check.name}" if check.service else check.name
            lines.append(f"- {check.node} {what}: {check.status}: {one_line(check.output)}")
    return "\n".join(lines)


def why_failing(
    machine: Machine, provisionings: Sequence[Provisioning], entries: Sequence[Listed]
) -> str | None:
    """The first failure reason of: the machine, its newest provisioning, TODO.md."""
    if machine.reason:
        return one_line(machine.reason)
    is_failing = machine.state is MachineState.FAILED
    if (
        provisionings
        and provisionings[0].state is ProvisioningState.FAILED
        and provisionings[0].error
    ):
        return one_line(provisionings[0].error)
    return one_line(entries[-1].title) if is_failing and entries else None


def _provisioning_line(provisioning: Provisioning) -> str:
    error = f": {one_line(provisioning.error)}" if provisioning.error else ""
    what = f"{_at(provisioning.created_at)} {provisioning.kind} {provisioning.machine_name}"
    return f"{what}: {provisioning.state.value}{error}"


def _event_line(event: Event) -> str:
    return f"{_at(event.at)} {one_line(event.message)}"


def _at(at: datetime) -> str:
    return f"{at:%F %H:%M}Z"
