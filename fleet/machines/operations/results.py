"""The result of an operation for each machine."""

from collections.abc import Sequence
from datetime import datetime
from typing import Any, Literal, Protocol

from pydantic import Field, TypeAdapter

from fleet.base.frozen import Frozen
from fleet.base.messages import translate
from fleet.home.audit import AuditReport

RESULTS = "results"
"""The key of the table artifact that holds a run's results."""

Status = Literal["ok", "failed", "skipped"]


class MachineResult(Frozen):
    """What an operation did on one machine. Treat its texts as untrusted.

    `detail` names the packages, the service or the error. `count` is a number of packages. `cut`
    means that a command printed more than `stdout` and `stderr` hold. The sentence is the message
    `result-OUTCOME`, and for each of the `notes` the message `result-note-KEY` with its detail.

    `undo` is None unless something changed that the operation's inverse can restore. It then holds
    the inverse's arguments, as far as they differ from the request's. `step` counts from 1 in a
    plan.
    """

    machine: str
    status: Status
    outcome: str
    detail: str = ""
    count: int = 0
    seconds: float = 0.0
    exit_code: int | None = None
    stdout: str = ""
    stderr: str = ""
    cut: bool = False
    notes: dict[str, str] = Field(default_factory=dict)
    undo: dict[str, Any] | None = None
    step: int = 0

    @property
    def ok(self) -> bool:
        return self.status == "ok"

    def sentence(self, language: str = "en") -> str:
        notes = [translate(f"result-note-{k}", language, detail=v) for k, v in self.notes.items()]
        said = translate(
            f"result-{self.outcome}",
            language,
            machine=self.machine,
            detail=self.detail,
            count=self.count,
            seconds=round(self.seconds),
        )
        return " ".join([said, *notes])


class _Artifact(Protocol):
    @property
    def key(self) -> str | None: ...
    @property
    def data(self) -> Any: ...


_RESULTS = TypeAdapter(list[MachineResult])


def read_results(artifacts: Sequence[_Artifact]) -> list[MachineResult]:
    """Return the newest results in `artifacts` (oldest first); for a plan, those of each step."""
    newest: dict[int, list[MachineResult]] = {}
    for data in (each.data for each in artifacts if each.key == RESULTS):
        rows = (_RESULTS.validate_json if isinstance(data, str) else _RESULTS.validate_python)(data)
        newest[rows[0].step if rows else 0] = rows
    return [row for _, rows in sorted(newest.items()) for row in rows]


class AuditEntry(AuditReport):
    """A change in the audit log. One that needed no flow run has its `results` here."""

    id: int
    at: datetime
    results: list[MachineResult]
