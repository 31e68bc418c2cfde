"""Describes machines and flow runs in sentences for the chat. Pure."""

from collections.abc import Collection, Sequence
from datetime import UTC, datetime

from agent_app.runs.run_endings import full_stop, subject
from agent_app.tools.query.attributes import ATTRIBUTES, Row
from agent_app.tools.query.predicates import Predicates
from agent_app.tools.query.wording import FRESH
from clients.prefect.responses import FINAL_STATES, FlowRun
from fleet.base.durations import ago
from fleet.base.messages import Text, translate
from fleet.base.plain_text import one_line
from fleet.machines.readings.table import READINGS
from fleet.machines.records import Machine
from fleet.machines.states import MachineState

_SUMMARY = [reading.name for reading in READINGS.values() if reading.column]
_SHOWN = 30
# The kind of condition that reports the same as a reading's warning.
_CONDITIONS = {
    "temperature": "overheating",
    "memory_used": "memory_full",
    "disk_used": "disk_full",
    "failed_units": "unit_failed",
}

Said = Collection[tuple[str | None, str]]
"""The machines and kinds of the conditions that the same answer lists."""


def state_words(machine: Machine, language: str, note: str = "", said: Said = frozenset()) -> str:
    """A machine's name, state and warnings: "lab-1 is ready", "lab-2 is offline"."""
    health, parts = machine.health, list[Text]()
    if _is_down(machine):
        planned = health.downtime.kind if health.status == "off" and health.downtime else None
        key = "health-down-since" if health.last_seen else "health-down"
        status = Text(f"health-status-{planned or health.status}")
        ago = health.last_seen and _ago(health.last_seen, language)
        parts.append(Text(key, machine=machine.name, status=status, ago=ago))
    if not parts or machine.state is not MachineState.READY:
        parts.append(Text("machine-state", machine=machine.name, state=machine.state))
    if health.status == "unknown" and machine.ready_at:
        parts.append(Text("health-status-unknown"))
    if health.status == "online":
        parts += [
            Text("health-warning", reading=reading.name, amount=round(amount))
            for reading, amount in health.readings.warnings(health.limits).items()
            if reading.threshold and (machine.name, _CONDITIONS.get(reading.name)) not in said
        ]
    first, *others = (each.to(language) for each in parts)
    return "; ".join([first + note, *others])


def machines_sentence(
    machines: Sequence[Machine], language: str = "en", said: Said = frozenset()
) -> str:
    """Summarise the machines: one sentence if their states match, otherwise a line each."""
    if not machines:
        return translate("machines-none", language)
    if len(machines) == 1:
        return f"{state_words(machines[0], language, said=said)}."
    ready = sum(
        machine.state is MachineState.READY and not _is_down(machine) for machine in machines
    )
    key = "machines-all-ready" if ready == len(machines) else "machines-some-ready"
    lines = [translate(key, language, ready=ready, count=len(machines))]
    machines = sorted(machines, key=lambda machine: not machine.health.problems)
    lines += [f"- {state_words(machine, language, said=said)}" for machine in machines[:_SHOWN]]
    if len(machines) > _SHOWN:
        lines.append(translate("list-more", language, count=len(machines) - _SHOWN))
    return "\n".join(lines)


def machine_sentence(
    machine: Machine, why: str | None, language: str = "en", said: Said = frozenset()
) -> str:
    """Describe a machine's state, address, hardware and any problem."""
    at = f" ({machine.address})" if machine.address else ""
    parts, health = [f"{state_words(machine, language, at, said)}."], machine.health
    words, row = Predicates(datetime.now(UTC), language), Row(machine)
    if hardware := words.facts({n: ATTRIBUTES[n].read(row) for n in ("cores", "memory")}):
        parts.append(translate("machine-facts", language, facts=hardware))
    if health.status == "online":
        # A warning or a condition has given these values already.
        given = {each.name for each in health.readings.warnings(health.limits) if each.threshold}
        given |= {name for name, kind in _CONDITIONS.items() if (machine.name, kind) in said}
        names = [name for name in ("status", *_SUMMARY) if name not in given]
        facts = words.facts({name: ATTRIBUTES[name].read(row) for name in names})
        taken = health.readings.at
        parts.append(
            translate("machine-facts" if taken else "health-no-readings", language, facts=facts)
        )
        if taken and datetime.now(UTC) - taken > FRESH:
            parts.append(translate("health-readings", language, ago=_ago(taken, language)))
    if why:
        parts.append(translate("reason", language, reason=full_stop(why)))
    if machine.state is MachineState.FAILED:
        parts.append(translate("machine-failed-hint", language, machine=machine.name))
    return " ".join(parts)


def runs_sentence(
    runs: Sequence[tuple[FlowRun, str | None]], state: str, language: str = "en"
) -> str:
    """List running, failed or finished runs, one per line, with their machines."""
    if not runs:
        return translate("runs-none", language, state=state)
    if len(runs) == 1:
        return f"{_run_words(*runs[0], language)}."
    return "\n".join(f"- {_run_words(run, names, language)}" for run, names in runs)


def run_sentence(
    run: FlowRun, machines: str | None, why: str | None, step: str | None, language: str = "en"
) -> str:
    """Describe a run's purpose and outcome, including where and why it failed."""
    parts = [f"{_run_words(run, machines, language)}."]
    if run.state_type != "COMPLETED":
        if step:
            parts.append(translate("run-stopped-at", language, step=one_line(step, 120)))
        if why:
            parts.append(translate("reason", language, reason=full_stop(why)))
    return " ".join(parts)


def _run_words(run: FlowRun, machines: str | None, language: str) -> str:
    summary = translate(
        "run-summary",
        language,
        check=bool(run.parameters.get("check")),
        state=run.shown_state.lower(),
        **subject(run, language, machines),
    )
    is_live = run.state_type not in FINAL_STATES
    return f"{summary} ({_ago(run.created, language)})" if run.created and is_live else summary


def _is_down(machine: Machine) -> bool:
    return machine.health.status in {"offline", "off"}


def _ago(moment: datetime, language: str) -> str:
    return ago((datetime.now(UTC) - moment).total_seconds(), language)
