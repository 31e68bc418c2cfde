"""How machines and runs are spoken of in a conversation, in English and in German. Pure."""

from collections import Counter
from collections.abc import Mapping, Sequence

from agent_app.plain_text import one_line
from clients.prefect.models import FINAL_STATES, FlowRun
from fleet.hardware import Hardware
from fleet.models import Machine
from fleet.states import MachineState

_GIB = 1024**3
_SHOWN = 30
_LONGEST = 300
_State = MachineState
# After a machine's name, in English and in German.
_STATES: Mapping[MachineState, tuple[str, str]] = {
    _State.DISCOVERED: ("waits for your decision", "wartet auf deine Entscheidung"),
    _State.APPROVED: ("has not joined yet", "ist noch nicht dabei"),
    _State.INSTALLING: ("is being installed", "wird gerade installiert"),
    _State.INSTALLED: ("is installed and starts", "ist installiert und startet"),
    _State.CALLED_HOME: (
        "has joined and is configured next",
        "ist da und wird gleich eingerichtet",
    ),
    _State.CONFIGURING: ("is being configured", "wird gerade eingerichtet"),
    _State.READY: ("is ready", "ist bereit"),
    _State.FAILED: ("needs help", "braucht Hilfe"),
    _State.RETIRED: ("is removed", "gehört nicht mehr dazu"),
}
# By deployment: what a run does. `{}` stands for the machines, which may be none.
_WORK: Mapping[str, tuple[str, str]] = {
    "provision-machine": ("configuring {}", "{} einrichten"),
    "handle-call-home": ("configuring {}", "{} einrichten"),
    "run-playbook": ("the playbook on {}", "das Playbook auf {}"),
    "build-cluster": ("making a cluster of {}", "aus {} einen Cluster machen"),
    "build-netboot-assets": ("fetching the files that PCs start from", "die Startdateien laden"),
}
_ENDS: Mapping[str, tuple[str, str]] = {
    "COMPLETED": ("done", "erledigt"),
    "FAILED": ("failed", "gescheitert"),
    "CRASHED": ("broken off", "abgebrochen"),
    "CANCELLED": ("cancelled", "abgebrochen"),
    "RUNNING": ("under way", "läuft"),
    "PENDING": ("about to begin", "beginnt gleich"),
    "SCHEDULED": ("waits", "wartet"),
    "CANCELLING": ("being cancelled", "wird abgebrochen"),
    "PAUSED": ("paused", "angehalten"),
}


def state_words(machine: Machine, language: str) -> str:
    """What follows a machine's name: "is ready"."""
    return _STATES[machine.state][language == "de"]


def machines_sentence(machines: Sequence[Machine], language: str = "en") -> str:
    """How all machines are: one sentence where they are alike, else a line for each."""
    german = language == "de"
    if not machines:
        return (
            "Es gibt noch keinen Computer. Sag „füge meinen neuen PC hinzu“."
            if german
            else "There is no computer yet. Say “add my new PC”."
        )
    if len(machines) == 1:
        return f"{machines[0].name} {state_words(machines[0], language)}."
    ready = Counter(machine.state for machine in machines)[MachineState.READY]
    if ready == len(machines):
        head = (
            f"Alle {ready} Computer sind bereit:" if german else f"All {ready} computers are ready:"
        )
    elif german:
        head = f"{ready} von {len(machines)} Computern sind bereit:"
    else:
        head = f"{ready} of {len(machines)} computers are ready:"
    lines = [f"- {m.name} {state_words(m, language)}" for m in machines[:_SHOWN]]
    more = len(machines) - _SHOWN
    rest = [f"… {'und' if german else 'and'} {more} {'weitere' if german else 'more'}"]
    return "\n".join([head, *lines, *(rest if more > 0 else [])])


def machine_sentence(machine: Machine, why: str | None, language: str = "en") -> str:
    """How one machine is, where it is reached, what it is, and what is wrong if something is."""
    german = language == "de"
    at = f" ({machine.address})" if machine.address else ""
    parts = [f"{machine.name} {state_words(machine, language)}{at}."]
    if made := _parts(machine, german=german):
        parts.append(f"Er hat {made}." if german else f"It has {made}.")
    if why:
        parts.append(f"{'Der Grund' if german else 'The reason'}: {_ended(why)}")
    if machine.state is MachineState.FAILED:
        parts.append(
            f"Sag „versuch es nochmal“ oder „was ist auf {machine.name} passiert“."
            if german
            else f"Say “try again”, or “what happened on {machine.name}”."
        )
    return " ".join(parts)


def runs_sentence(
    runs: Sequence[tuple[FlowRun, str | None]], state: str, language: str = "en"
) -> str:
    """What runs, failed or was done: a line for each run, with its machines."""
    german = language == "de"
    if not runs:
        nothing = {
            "live": ("Nothing is running right now.", "Gerade läuft nichts."),
            "failed": ("Nothing has failed.", "Nichts ist gescheitert."),
        }
        return nothing.get(state, ("Nothing was done yet.", "Bisher wurde nichts getan."))[german]
    if len(runs) == 1:
        return f"{_run_words(*runs[0], german=german)}."
    return "\n".join(f"- {_run_words(run, names, german=german)}" for run, names in runs)


def run_sentence(
    run: FlowRun, machines: str | None, why: str | None, step: str | None, language: str = "en"
) -> str:
    """What one run was about, how it ended, and where and why it failed if it did."""
    german = language == "de"
    parts = [f"{_run_words(run, machines, german=german)}."]
    if run.state_type != "COMPLETED":
        if step:
            shown = one_line(step, 120)
            parts.append(f"Offen blieb: {shown}." if german else f"It stopped at: {shown}.")
        if why:
            parts.append(f"{'Der Grund' if german else 'The reason'}: {_ended(why)}")
    return " ".join(parts)


def _run_words(run: FlowRun, machines: str | None, *, german: bool) -> str:
    names = one_line(machines or ("allem" if german else "everything"), 80)
    work = _WORK.get(run.deployment, ("{}: " + (run.deployment or run.name),) * 2)[german]
    check = (" (nur geprüft)" if german else " (only checked)") * bool(run.parameters.get("check"))
    end = _ENDS.get(run.state_type, (run.state_type.lower(),) * 2)[german]
    at = f", {run.created:%H:%M} UTC" if run.created and run.state_type not in FINAL_STATES else ""
    told = f"{work.format(names)}{check}: {end}{at}"
    return told[:1].upper() + told[1:] if not told.startswith(names) else told


def _ended(reason: str) -> str:
    """A reason in others' words, on one line that ends as a sentence does."""
    told = one_line(reason, _LONGEST)
    return told if told.endswith((".", "!", "?", "…")) else f"{told}."


def _parts(machine: Machine, *, german: bool) -> str:
    """Cores and memory, as the machine reported them."""
    reported = machine.hardware or Hardware()
    cores, memory = reported.cores, reported.memory_bytes
    parts = []
    if cores:
        noun = ("Kern", "Kerne") if german else ("core", "cores")
        parts.append(f"{cores} {noun[cores != 1]}")
    if memory:
        size = f"{memory / _GIB:.0f} GB" if memory >= _GIB else f"{memory / _GIB * 1024:.0f} MB"
        parts.append(f"{size} Speicher" if german else f"{size} of memory")
    return (" und " if german else " and ").join(parts)
