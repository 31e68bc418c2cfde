"""A task: what was diagnosed, which change was proposed, and what came of it. Pure."""

from collections.abc import Mapping, Sequence
from datetime import datetime, timedelta
from typing import Any, Literal

from pydantic import Field

from agent_app.approvals.policy import scope_of
from agent_app.records import Caller
from fleet.base.frozen import Frozen
from fleet.base.messages import translate

State = Literal[
    "diagnosed",
    "waits",
    "denied",
    "scheduled",
    "running",
    "cancelled",
    "failed",
    "unverified",
    "verified",
    "broken",
]
UNFINISHED = frozenset({"waits", "running"})
_DIAGNOSIS_LIFETIME = timedelta(hours=1)


class Fault(Frozen):
    """A finding of `troubleshoot`, `about` a machine or job.

    Unless it `is_measured`, it comes from the monitor, which lags. `at` dates a past event.
    """

    kind: str
    cause: str
    about: str = ""
    subject: str = ""
    is_measured: bool = True
    is_cause: bool = False
    at: datetime | None = None


class Diagnosis(Frozen):
    """The arguments of `troubleshoot`, and the finding that its answer put first."""

    arguments: dict[str, Any]
    fault: Fault | None = None


class Task(Frozen):
    """A diagnosis, or a change with the diagnosis that led to it. Its `id` is its approval's.

    `request` is the owner's turn, and `step` counts the model's continuations since then.
    `outcome` reports the change, and `verdict` the repeated diagnosis.
    """

    id: str
    at: datetime
    caller: Caller
    request: str
    state: State
    step: int = 0
    diagnosis: Diagnosis | None = None
    titles: dict[str, str] = Field(default_factory=dict)
    run: str | None = None
    outcome: str = ""
    details: str | None = None
    verdict: str = ""
    resumes_model: bool = False
    is_open: bool = False

    def having(self, **changes: Any) -> Task:
        return self.model_copy(update=changes)

    def text(self, language: str) -> str:
        if self.state == "diagnosed":
            fault = self.diagnosis and self.diagnosis.fault
            found = translate("task-found", language, fault=fault.cause) if fault else ""
            return f"{translate('task-diagnosed', language)} {found}".strip()
        state = "done" if self.verdict and self.state != "failed" else self.state
        head = translate("task-state", language, state=state, what=self.titles.get(language, ""))
        return "\n".join(filter(None, [head, self.outcome, self.verdict]))


def current(recent: Sequence[Task]) -> list[Task]:
    """What "did it work?" means, of tasks listed newest first: the last change, others that are
    unfinished or from the same turn, and a diagnosis that the owner asked for after its end.
    """
    changes = [each for each in recent if each.state != "diagnosed"]
    if not changes:
        return [*recent[:1]]
    last = changes[0]
    meant = [c for c in changes if c.caller.turn == last.caller.turn or c.state in UNFINISHED]
    is_new = recent[0].request != last.request and last.state not in UNFINISHED
    return [recent[0], *meant] if is_new else meant


def diagnosis_for(
    arguments: Mapping[str, Any], recent: Sequence[Task], now: datetime
) -> Diagnosis | None:
    """The latest unresolved diagnosis of a machine or job that a change touches."""
    calls = [arguments, *(step.get("arguments", {}) for step in arguments.get("steps", ()))]
    names = {name for each in calls for name in scope_of(each).names}
    names |= {value for each in calls for value in each.values() if isinstance(value, str)}
    for task in recent:
        found = task.diagnosis
        if found is None or now - task.at > _DIAGNOSIS_LIFETIME:
            continue
        if (found.fault.about if found.fault else found.arguments.get("target")) in names:
            return found if found.fault and task.state != "verified" else None
    return None
