"""A run's attempts, read from its states: who began each, who cancelled it, and its end. Pure."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from clients.prefect.responses import FINAL_STATES, RunState

THROUGH_MUSTER, BY_THE_AGENT = "through Muster", "by the agent"
_OURS = tuple(
    f"{verb} {who}" for verb in ("Retried", "Cancelled") for who in (THROUGH_MUSTER, BY_THE_AGENT)
)


@dataclass(frozen=True)
class Attempt:
    """`cancellation` is the first state that asked it to stop. `end` is None while it goes on."""

    start: RunState
    cancellation: RunState | None = None
    end: RunState | None = None
    has_run: bool = False


def attempts_of(history: Sequence[RunState]) -> list[Attempt]:
    """The attempts in a run's history, oldest first."""
    found: list[Attempt] = []
    for state in history:
        is_final = state.type in FINAL_STATES
        if not found or (found[-1].end and not is_final and not _restarts(found[-1], state)):
            found.append(Attempt(state))
        last = found[-1]
        is_request = state.is_cancellation and not last.end
        found[-1] = replace(
            last,
            cancellation=last.cancellation or (state if is_request else None),
            end=state if is_final else None,
            has_run=last.has_run or state.type == "RUNNING",
        )
    return found


def is_musters(state: RunState) -> bool:
    """Whether Muster has set this retry or cancellation, rather than someone in Prefect."""
    return (state.message or "").startswith(_OURS)


def _restarts(attempt: Attempt, state: RunState) -> bool:
    """Whether it is the reconciler that schedules a run again which a worker could not start."""
    has_crashed = attempt.end is not None and attempt.end.type == "CRASHED"
    return has_crashed and not attempt.has_run and is_musters(state)
