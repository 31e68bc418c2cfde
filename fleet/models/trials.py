"""What Muster measured of the cluster's language models after their start, and its verdicts.

The agent uses a served model unless its newest trial is pending or has failed. So models that were
started before Muster had trials stay in use.
"""

from collections.abc import Iterable, Sequence
from datetime import datetime
from pathlib import Path
from typing import Literal

from pydantic import TypeAdapter, computed_field

from fleet.base.frozen import Frozen
from fleet.cluster import credentials
from fleet.home.settings import Settings
from fleet.home.state.reading import read_or_warn
from standalone.base.atomic_files import atomic_write

Verdict = Literal["pending", "untried", "timed", "passed", "failed", "broken"]
"""`untried` was in use before its trial. `timed` is a model that the agent asks for no calls.
`failed` made wrong calls, and `broken` gave no answer, which may not be the model's fault.
"""
CALL_TEMPERATURE = 0
"""For the tool calls of Muster's own models, so that a trial shows what the agent will get."""
_MOST_KEPT = 200


class Share(Frozen):
    """A machine's part of a pool: its layers, counted from 1, and its memory in bytes."""

    machine: str
    first_layer: int
    last_layer: int
    memory: int


class Trial(Frozen):
    """One model on the `machine` that answers for it, and on all `parts` if it is pooled.

    `setup` is a digest of how it was started. `reading` and `writing` are in tokens per second.
    `right` of the `asked` calls were right. `reason` says in English why it was not adopted.
    """

    job: str
    model: str
    sha256: str
    machine: str
    parts: tuple[Share, ...] = ()
    setup: str = ""
    verdict: Verdict
    reading: float | None = None
    writing: float | None = None
    right: int = 0
    asked: int = 0
    reason: str = ""
    at: datetime

    @computed_field
    @property
    def is_adopted(self) -> bool:
        """Whether the agent may use it."""
        return self.verdict in {"untried", "timed", "passed"}

    @property
    def machines(self) -> tuple[str, ...]:
        return tuple(part.machine for part in self.parts) or (self.machine,)

    @property
    def sentence(self) -> str:
        said = [f"{self.model} on {', '.join(self.machines)}"]
        if self.writing:
            said.append(f"reads {self.reading:.1f} and writes {self.writing:.1f} tokens/s")
        if not self.is_adopted:
            but = "but " if self.writing else ""
            said.append(f"{but}is not adopted: {self.reason}")
        elif self.verdict == "passed":
            said.append(f"and has passed with {self.right} of {self.asked} tool calls")
        return f"{said[0]} {', '.join(said[1:]) or 'is in use'}."


_TRIALS = TypeAdapter(list[Trial])


def read(settings: Settings) -> list[Trial]:
    """All trials, oldest first. A damaged file is logged, and counts as empty."""
    return read_or_warn(settings.home, path_of(settings), list[Trial]) or []


def record(settings: Settings, *trials: Trial) -> None:
    """Store each as the newest of its job on its machines. The caller holds the models' lock."""
    replaced = {(t.job, t.sha256, t.machines) for t in trials}
    others = [t for t in read(settings) if (t.job, t.sha256, t.machines) not in replaced]
    atomic_write(path_of(settings), _TRIALS.dump_json([*others, *trials][-_MOST_KEPT:]))


def current(trials: Sequence[Trial], job: str, machine: str) -> Trial | None:
    """The newest trial of a job's instance that answers on this machine. Pure."""
    return next((t for t in reversed(trials) if (t.job, t.machine) == (job, machine)), None)


def pending(trials: Sequence[Trial]) -> list[Trial]:
    """The instances that wait for their verdict. Pure."""
    return [t for t in trials if t.verdict == "pending" and t is current(trials, t.job, t.machine)]


def measured(trials: Sequence[Trial], sha256: str, machines: Iterable[str]) -> Trial | None:
    """The newest trial that timed this model file on exactly these machines. Pure."""
    wanted = set(machines)
    own = (each for each in reversed(trials) if each.sha256 == sha256 and each.writing)
    return next((each for each in own if set(each.machines) == wanted), None)


def rejected(trials: Sequence[Trial]) -> dict[str, Trial]:
    """The model files, by SHA-256, whose newest calls were wrong, on whatever machines. Pure."""
    judged = (each for each in trials if each.verdict in {"passed", "failed"})
    newest = {each.sha256: each for each in sorted(judged, key=lambda each: each.at)}
    return {sha256: each for sha256, each in newest.items() if each.verdict == "failed"}


def path_of(settings: Settings) -> Path:
    return credentials.folder_of(settings) / "model-trials.json"
