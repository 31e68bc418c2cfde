"""Describes machines and flow runs in sentences for the chat. Pure."""

from collections.abc import Sequence
from datetime import UTC, datetime

from agent_app.plain_text import one_line
from agent_app.tools.machines.health_text import down_words, is_down, readings_sentence, warnings
from clients.prefect.models import FINAL_STATES, FlowRun
from fleet.hardware import Hardware
from fleet.messages import join_and, translate
from fleet.models import Machine
from fleet.states import MachineState

_GIB = 1024**3
_SHOWN = 30
_LONGEST = 300


def state_words(
    machine: Machine, language: str, note: str = "", *, with_updates: bool = False
) -> str:
    """A machine's name, state and warnings: "lab-1 is ready", "lab-2 is offline"."""
    parts = [down_words(machine, language, datetime.now(UTC))] if is_down(machine) else []
    if not parts or machine.state is not MachineState.READY:
        parts.append(
            translate("machine-state", language, machine=machine.name, state=machine.state)
        )
    if with_updates and (count := machine.health.readings.pending_updates):
        parts.append(translate("health-updates", language, count=count))
    return "; ".join([parts[0] + note, *parts[1:], *warnings(machine, language)])


def machines_sentence(machines: Sequence[Machine], language: str = "en") -> str:
    """Summarise the machines: one sentence if their states match, otherwise a line each."""
    if not machines:
        return translate("machines-none", language)
    if len(machines) == 1:
        return f"{state_words(machines[0], language)}."
    ready = sum(
        machine.state is MachineState.READY and not is_down(machine) for machine in machines
    )
    key = "machines-all-ready" if ready == len(machines) else "machines-some-ready"
    lines = [translate(key, language, ready=ready, count=len(machines))]
    if troubled := sum(bool(machine.health.problems) for machine in machines):
        lines.insert(0, translate("health-attention", language, count=troubled))
    machines = sorted(machines, key=lambda machine: not machine.health.problems)
    lines += [f"- {state_words(machine, language)}" for machine in machines[:_SHOWN]]
    if len(machines) > _SHOWN:
        lines.append(translate("list-more", language, count=len(machines) - _SHOWN))
    return "\n".join(lines)


def machine_sentence(machine: Machine, why: str | None, language: str = "en") -> str:
    """Describe a machine's state, address, hardware and any problem."""
    at = f" ({machine.address})" if machine.address else ""
    parts = [f"{state_words(machine, language, at)}."]
    if machine.health.status == "online":
        parts.append(readings_sentence(machine, language, datetime.now(UTC)))
    if hardware := _parts(machine, language):
        parts.append(translate("machine-hardware", language, parts=hardware))
    if why:
        parts.append(translate("reason", language, reason=_ended(why)))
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
            parts.append(translate("reason", language, reason=_ended(why)))
    return " ".join(parts)


def _run_words(run: FlowRun, machines: str | None, language: str) -> str:
    summary = translate(
        "run-summary",
        language,
        deployment=run.deployment or run.name,
        machines=one_line(machines or translate("run-everything", language), 80),
        check=bool(run.parameters.get("check")),
        state=run.state_type.lower(),
    )
    at = f", {run.created:%H:%M} UTC" if run.created and run.state_type not in FINAL_STATES else ""
    return summary + at


def _ended(reason: str) -> str:
    """Format an external error message as one line with closing punctuation."""
    told = one_line(reason, _LONGEST)
    return told if told.endswith((".", "!", "?", "…")) else f"{told}."


def _parts(machine: Machine, language: str) -> str:
    """Cores and memory, as the machine reported them."""
    reported = machine.hardware or Hardware()
    cores, memory = reported.cores, reported.memory_bytes
    parts = []
    if cores:
        parts.append(translate("machine-cores", language, count=cores))
    if memory:
        size = f"{memory / _GIB:.0f} GB" if memory >= _GIB else f"{memory / _GIB * 1024:.0f} MB"
        parts.append(translate("machine-memory", language, size=size))
    return join_and(parts, language)
